package sync

import _ "unsafe" // for go:linkname

//go:linkname lockstepYield runtime.lockstepYield
func lockstepYield()

//go:linkname lockstepPoll runtime.lockstepPoll
func lockstepPoll()
