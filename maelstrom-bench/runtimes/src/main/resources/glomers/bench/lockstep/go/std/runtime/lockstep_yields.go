// Pauses goroutines at yield points, which are the operations that GoOverlay instruments: locks,
// channel operations, go statements, clock readings, output, map writes and the growth of slices.
//
// A pause has one of two reasons. The bench preempts goroutines at some source lines, to expose
// races. And a goroutine pauses after it has done much work in one turn, because virtual time could
// otherwise never pass during a busy loop.

package runtime

import "unsafe"

const (
	// The estimated processor time of an operation and of the code around it.
	lockstepOperationNanos = 1_000
	lockstepWriteNanos     = 5_000
	lockstepPollNanos      = 10_000

	// After this much work in one turn, the running goroutine pauses for equally long.
	lockstepMaxWorkNanos = 2_000_000

	// A preemption point fires at growing intervals, and only a few times, as under tracing.
	lockstepMaxPreemptions = 6
)

// The kinds of preemption point. A plan stores them as the number of the decision.
const (
	lockstepAtOperation = iota // a library call that the line makes, directly or not
	lockstepInUpdate           // a map write or an append of the line itself
)

var lockstepWorkNanos int64

var lockstepYields struct {
	isEnabled bool
	calls     map[uintptr]*lockstepCall // by return address, relative to the start of the code
	points    map[string]*lockstepPoint // by the payload of their l frame
}

// A cache in front of the map of calls, which every yield point searches for each of its callers.
var lockstepRecentCalls [4096]*lockstepCall

// A lockstepCall is a return address on a goroutine's stack.
type lockstepCall struct {
	offset      uintptr
	isInRuntime bool
	line        string // empty outside the program's own source
	points      [2]*lockstepPoint
}

type lockstepPoint struct {
	pauseNanos, intervalNanos, dueNanos int64
	preemptions                         int
}

func lockstepStartYielding() {
	lockstepYields.calls = map[uintptr]*lockstepCall{}
	lockstepYields.points = map[string]*lockstepPoint{}
	lockstepYields.isEnabled = true
}

// lockstepCanYield returns whether the caller is an ordinary goroutine that may block.
func lockstepCanYield() bool {
	current := getg()
	thread := current.m
	return lockstepYields.isEnabled && current == thread.curg && current != lockstepPacer.goroutine.ptr() &&
		thread.locks == 0 && thread.mallocing == 0 && thread.preemptoff == ""
}

//go:linkname lockstepYield
func lockstepYield() { lockstepYieldAfter(lockstepOperationNanos) }

// lockstepPoll is the yield point of an operation that tests a condition without waiting for it.
// The runtime calls Gosched where write barriers are forbidden, but only when it has a processor.
//
//go:linkname lockstepPoll
//go:yeswritebarrierrec
func lockstepPoll() { lockstepYieldAfter(lockstepPollNanos) }

func lockstepYieldAfter(workNanos int64) {
	if !lockstepCanYield() {
		return
	}
	if lockstepWorkNanos += workNanos; lockstepWorkNanos > lockstepMaxWorkNanos {
		lockstepWorkNanos = 0
		lockstepPause(lockstepMaxWorkNanos)
	}
	lockstepPreempt(lockstepAtOperation)
}

// lockstepYieldInUpdate is the yield point in the middle of a map write or an append. If another
// goroutine uses the map during the pause, Go's own check ends the program.
//
//go:linkname lockstepYieldInUpdate
func lockstepYieldInUpdate() {
	if lockstepCanYield() {
		lockstepPreempt(lockstepInUpdate)
	}
}

// lockstepPreempt pauses the goroutine if the innermost line of its own source is due for that.
func lockstepPreempt(kind int) {
	lockstepYields.isEnabled = false // the search itself writes to maps
	raceContext := lockstepEnterOverlay()
	point := lockstepCurrentPoint(kind)
	getg().racectx = raceContext
	lockstepRecordReach(point)
	lockstepYields.isEnabled = true
	if point != nil && point.pauseNanos > 0 &&
		point.preemptions < lockstepMaxPreemptions && point.dueNanos <= faketime {
		point.preemptions++
		point.intervalNanos = point.intervalNanos * 5 / 2
		point.dueNanos = faketime + point.intervalNanos
		lockstepPause(point.pauseNanos)
	}
}

func lockstepCurrentPoint(kind int) *lockstepPoint {
	var addresses [16]uintptr
	depth := fpTracebackPCs(unsafe.Pointer(getfp()), addresses[:])
	for _, address := range addresses[:depth] {
		call := lockstepCallAt(address)
		if call.line != "" {
			if call.points[kind] == nil {
				call.points[kind] = lockstepPointNamed(string(rune('0'+kind)) + call.line)
			}
			return call.points[kind]
		}
		if kind == lockstepInUpdate && !call.isInRuntime {
			break
		}
	}
	return nil
}

func lockstepCallAt(address uintptr) *lockstepCall {
	offset := address - firstmoduledata.text
	recent := &lockstepRecentCalls[offset%uintptr(len(lockstepRecentCalls))]
	if *recent != nil && (*recent).offset == offset {
		return *recent
	}
	call := lockstepYields.calls[offset]
	if call == nil {
		call = &lockstepCall{offset: offset}
		if function := findfunc(address); function.valid() {
			call.isInRuntime = lockstepIsInRuntime(function)
			call.line = lockstepOwnLine(function, address-1).String()
		}
		lockstepYields.calls[offset] = call
	}
	*recent = call
	return call
}

func lockstepPointNamed(name string) *lockstepPoint {
	point := lockstepYields.points[name]
	if point == nil {
		point = new(lockstepPoint)
		point.pauseNanos = lockstepRequest('l', name)
		point.intervalNanos = point.pauseNanos
		lockstepYields.points[name] = point
	}
	return point
}
