// Cooperates with Go's race detector. Without -race, these functions have no effect.

package runtime

import "internal/abi"

var lockstepRaceContext uintptr

// lockstepEnterOverlay attributes the caller's memory accesses to one imaginary goroutine, and
// returns the context to restore. The detector sees the overlay's maps even inside the runtime. A
// lock around them would order all goroutines, and so hide the program's races.
func lockstepEnterOverlay() uintptr {
	if raceenabled && lockstepRaceContext == 0 {
		systemstack(func() { lockstepRaceContext = racegostart(0) })
	}
	own := getg().racectx
	getg().racectx = lockstepRaceContext
	return own
}

// The ID of the goroutine that parsed the latest message, if that was init or topology; otherwise 0.
var lockstepSetupReader uint64

func lockstepNoteSetup(message string) {
	lockstepSetupReader = 0
	if lockstepContains(message, `"type":"init"`) || lockstepContains(message, `"type":"topology"`) {
		lockstepSetupReader = getg().goid
	}
}

// lockstepCreationSite returns the address at which a race report says that a goroutine was created.
func lockstepCreationSite(parent *g, goStatement uintptr) uintptr {
	if lockstepSetupReader != 0 && parent.goid == lockstepSetupReader {
		return abi.FuncPCABIInternal(lockstepSetupHandler) + 1
	}
	return goStatement
}

// lockstepSetupHandler is never called. Its name marks the handlers of init and topology in a report.
func lockstepSetupHandler() { throw("unreachable") }
