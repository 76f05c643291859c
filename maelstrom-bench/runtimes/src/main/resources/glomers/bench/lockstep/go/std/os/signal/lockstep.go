package signal

import "os"

// Notify does nothing, because a simulated node receives no signals. Waiting for one would need a
// second thread.
//
//lockstep:replace
func Notify(chan<- os.Signal, ...os.Signal) {}
