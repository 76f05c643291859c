// The turns that the node takes with the bench.
//
// All goroutines run on one thread. When none is runnable, the scheduler runs the pacer, a
// goroutine that ends the turn, waits for the next one, and sets the clock.

package runtime

import _ "unsafe" // for go:linkname

const (
	// Timers fire at least this long after a turn, so that short sleeps cannot cause many turns.
	lockstepMinSleepNanos = 500_000

	// The heap may grow by its live size and this much more between two garbage collections.
	lockstepGarbageBytes = 4 << 20

	lockstepNever = 1<<63 - 1
)

var lockstepPacer struct {
	goroutine      guintptr
	parked         guintptr // nil while the pacer is running
	nextTimerNanos int64    // 0 if no timer is set
}

var lockstepStdin struct {
	data    []byte
	unread  int // the index of the first unread byte
	readers gList
}

// The node's process ID, its files and its machine, as the bench describes them in the first turn.
var (
	//go:linkname lockstepProcess
	lockstepProcess int

	//go:linkname lockstepKeepsFiles
	lockstepKeepsFiles bool

	//go:linkname lockstepFolder
	lockstepFolder string
	//go:linkname lockstepHasInterfaces
	lockstepHasInterfaces bool
)

// The first input is not on the heap, where its varying length would shift all other objects.
var lockstepFirstInput [4096]byte

// init begins the first turn, before any other package is initialized.
func init() {
	lockstepStdin.data = lockstepFirstInput[:0]
	lockstepBeginTurn()
	rest := slicebytetostringtmp(&lockstepStdin.data[0], len(lockstepStdin.data))
	lockstepStdin.data = nil
	field := func() string {
		end := 0
		for rest[end] != ' ' {
			end++
		}
		word := rest[:end]
		rest = rest[end+1:]
		return word
	}
	field() // every turn has the wall clock's offset
	lockstepSeed(lockstepDecimal(field()))
	lockstepProcess = int(lockstepDecimal(field()))
	lockstepKeepsFiles = field() == "true"
	field() // Go nodes send no i frames
	lockstepRecordsOrigins = field() == "true"
	lockstepWallTickNanos = int64(lockstepDecimal(field()))
	lockstepHasInterfaces = field() == "true"
	field() // only Python nodes begin after the program has started
	lockstepFolder = rest

	lockstepOrderState = uint64(lockstepRequest('t', ""))
	lockstepBeginFrame('b', 0)
	lockstepStartYielding()
	go lockstepPace()
}

func lockstepDecimal(digits string) (number uint64) {
	for _, digit := range digits {
		number = 10*number + uint64(digit-'0')
	}
	return number
}

// lockstepBeginTurn waits for the next turn, and applies its time and its input.
func lockstepBeginTurn() {
	for {
		nowNanos := lockstepReceiveNumber(8)
		inputBytes := int(lockstepReceiveNumber(4))
		wallOffsetNanos := lockstepReceiveNumber(8)
		if inputBytes < 0 {
			lockstepUnobserved(lockstepSendStacks)
			continue
		}
		lockstepSetClock(nowNanos, wallOffsetNanos)
		lockstepMonitor.turns.Add(1)
		lockstepWorkNanos = 0

		stdin := &lockstepStdin
		if stdin.unread == len(stdin.data) {
			stdin.data, stdin.unread = stdin.data[:0], 0
		}
		oldBytes := len(stdin.data)
		stdin.data = append(stdin.data, make([]byte, inputBytes)...)
		lockstepReceive(stdin.data[oldBytes:])
		for inputBytes > 0 && !stdin.readers.empty() {
			goready(stdin.readers.pop(), 0)
		}
		return
	}
}

func lockstepPace() {
	lockstepPacer.goroutine.set(getg())
	for {
		lockstepAwaitIdle()
		wakeUpNanos := int64(lockstepNever)
		if timerNanos := lockstepPacer.nextTimerNanos; timerNanos != 0 && timerNanos != maxWhen {
			wakeUpNanos = max(timerNanos, faketime+lockstepMinSleepNanos) - lockstepClockOrigin
		}
		if gcController.heapLive.Load() > 2*gcController.heapMarked+lockstepGarbageBytes {
			lockstepUnobserved(lockstepCollectGarbage)
		}
		lockstepBeginFrame('w', 9)
		lockstepSendNumber(wakeUpNanos, 8)
		lockstepSendNumber(int64(bool2int(!lockstepStdin.readers.empty())), 1)
		lockstepBeginTurn()
	}
}

// lockstepAwaitIdle blocks the pacer until no other goroutine is runnable.
func lockstepAwaitIdle() {
	lockstepPacer.parked.set(getg())
	gopark(nil, nil, waitReasonSleep, traceBlockGeneric, 1)
}

// lockstepBeforeIdle replaces the scheduler's call of beforeIdle. It returns the goroutine to run
// next, or true to make the scheduler search again. The thread therefore never goes to sleep.
func lockstepBeforeIdle(nextTimerNanos int64) (*g, bool) {
	pacer := lockstepPacer.parked.ptr()
	lockstepPacer.parked, lockstepPacer.nextTimerNanos = 0, nextTimerNanos
	return pacer, pacer == nil
}

// lockstepUnobserved runs an action between two turns, and hides it from the program: the clock,
// the random numbers and the order of goroutines continue as if the action had not run.
func lockstepUnobserved(action func()) {
	processor := getg().m.p.ptr()
	nanos, random, order, tick := faketime, lockstepRandomState, lockstepOrderState, processor.schedtick
	wasYielding := lockstepYields.isEnabled
	lockstepYields.isEnabled = false
	lockstepMonitor.isWaiting.Store(true)
	action()
	lockstepMonitor.isWaiting.Store(false)
	lockstepYields.isEnabled = wasYielding
	faketime, lockstepRandomState, lockstepOrderState, processor.schedtick = nanos, random, order, tick
}

// lockstepCollectGarbage does the work of the automatic collector, which GOGC=off disables. When a
// collection is due depends even on the length of temporary paths, so the program must not notice it.
func lockstepCollectGarbage() {
	poolcleanup = nil // refilling a sync.Pool could consume random numbers
	GC()
	lockstepAwaitIdle() // lets the sweeper and the finalizers finish
}

// bgscavenge does not return memory to the operating system, because its timer would cause turns.
//
//lockstep:replace
func bgscavenge(started chan int) {
	started <- 1
}

// lockstepReadStdin blocks until STDIN has data, and reads it.
//
//go:linkname lockstepReadStdin
func lockstepReadStdin(target []byte) int {
	lockstepRecord("reset")
	stdin := &lockstepStdin
	for len(target) > 0 && stdin.unread == len(stdin.data) {
		stdin.readers.push(getg())
		gopark(nil, nil, waitReasonIOWait, traceBlockGeneric, 1)
	}
	copied := copy(target, stdin.data[stdin.unread:])
	stdin.unread += copied
	return copied
}

// lockstepWriteStream writes to STDOUT (1) or STDERR (2).
//
//go:linkname lockstepWriteStream
func lockstepWriteStream(descriptor int, data []byte) {
	lockstepYieldAfter(lockstepWriteNanos)
	if descriptor == 1 {
		lockstepRecordWrite(data)
	}
	lockstepOutput(descriptor, data)
}
