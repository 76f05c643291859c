// Keeps all goroutines on one thread, and chooses the order in which they run.

package runtime

// The number of processors that the program sees, as under tracing.
const lockstepProcessors = 2

// The state of the generator that orders the goroutines; 0 for the order of Go's own scheduler.
var lockstepOrderState uint64

// runqget takes the next goroutine from the run queue.
//
//lockstep:replace
func runqget(processor *p) (*g, bool) {
	if queued := processor.runqtail - processor.runqhead; lockstepOrderState != 0 && queued > 0 {
		slot := func(index uint32) *guintptr {
			return &processor.runq[(processor.runqhead+index)%uint32(len(processor.runq))]
		}
		first, candidates := slot(0), queued
		if processor.runnext != 0 {
			first, candidates = &processor.runnext, queued+1
		}
		if index := uint32(lockstepNextRandom(&lockstepOrderState) % uint64(candidates)); index < queued {
			*first, *slot(index) = *slot(index), *first
		}
	}
	return original_runqget(processor)
}

//lockstep:replace
func GOMAXPROCS(int) int { return lockstepProcessors }

//lockstep:replace
func NumCPU() int { return lockstepProcessors }

// A goroutine that is locked to its thread would make the scheduler start a second thread.

//lockstep:replace
func LockOSThread() {}

//lockstep:replace
func UnlockOSThread() {}

//lockstep:replace
//go:nosplit
func lockOSThread() {}

//lockstep:replace
//go:nosplit
func unlockOSThread() {}
