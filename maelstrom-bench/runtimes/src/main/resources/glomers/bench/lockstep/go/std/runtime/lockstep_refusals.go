// Ends a node that cannot be simulated, and tells the bench why and where.

package runtime

import (
	"internal/runtime/atomic"
	"unsafe"
)

const (
	lockstepCheckMicros = 250_000

	// A turn may last for this many checks, which is five seconds.
	lockstepMaxChecks = 20
)

// What the monitor thread knows about the thread that runs the goroutines.
var lockstepMonitor struct {
	turns      atomic.Uint32
	isWaiting  atomic.Bool // whether the node is waiting for the bench
	isOvertime atomic.Bool
}

// lockstepRefuse ends the node. The reason completes a sentence whose subject is the node.
//
//go:linkname lockstepRefuse
func lockstepRefuse(reason string) {
	var addresses [64]uintptr
	for _, address := range addresses[:callers(0, addresses[:])] {
		if line := lockstepOwnLine(findfunc(address), address-1); line.file != "" {
			lockstepRefuseAt(reason, line)
		}
	}
	lockstepRefuseAt(reason, lockstepLine{})
}

func lockstepRefuseAt(reason string, line lockstepLine) {
	var buffer [20]byte
	digits := itoa(buffer[:], uint64(line.number))
	parts := []string{reason, " at ", line.file, ":", slicebytetostringtmp(&digits[0], len(digits))}
	if line.file == "" {
		parts = parts[:1]
	}
	lockstepSendParts('r', parts)
	lockstepFlush()
	exit(0)
}

// sysmon interrupts a turn that does not end. Go's own monitor would preempt goroutines by real
// time, which is not reproducible.
//
//lockstep:replace
//go:nowritebarrierrec
func sysmon() {
	var turn uint32
	for checks := 0; checks < lockstepMaxChecks; checks++ {
		usleep(lockstepCheckMicros)
		if now := lockstepMonitor.turns.Load(); now != turn || lockstepMonitor.isWaiting.Load() {
			turn, checks = now, -1
		}
	}
	lockstepMonitor.isOvertime.Store(true)
	for {
		signalM(&m0, _SIGQUIT)
		usleep(lockstepCheckMicros)
	}
}

// sighandler handles the monitor's interrupt.
//
//lockstep:replace
//go:nowritebarrierrec
func sighandler(signal uint32, info *siginfo, context unsafe.Pointer, interrupted *g) {
	if signal != _SIGQUIT || !lockstepMonitor.isOvertime.Load() {
		original_sighandler(signal, info, context, interrupted)
		return
	}
	var stack unwinder
	if current := m0.curg; current != nil && current.syscallsp != 0 {
		stack.init(current, unwindSilentErrors)
		lockstepRefuseAt("blocks in a system call", lockstepFirstOwnLine(&stack))
	}
	registers := &sigctxt{info, context}
	const flags = unwindSilentErrors | unwindTrap | unwindJumpStack
	stack.initAt(registers.sigpc(), registers.sigsp(), registers.siglr(), interrupted, flags)
	lockstepRefuseAt("computes for 5 s without letting another goroutine run", lockstepFirstOwnLine(&stack))
}
