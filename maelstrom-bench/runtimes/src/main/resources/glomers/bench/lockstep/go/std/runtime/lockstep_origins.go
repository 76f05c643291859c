// Reports the events from which the bench derives the origin of each message. A task is a goroutine.
//
// Nothing here allocates, yields, or uses the clock or a random number, so the run stays the same.

package runtime

import "unsafe"

var lockstepRecordsOrigins bool

// Whether the next sleep is the bench's own, and therefore not one of the program's timers.
var lockstepIsPausing bool

// lockstepSendEvent sends an a frame. The event has a number, and two more fields that may be empty.
func lockstepSendEvent(name string, number uint64, second, third string) {
	var buffer [20]byte
	fields := [...]string{name, "\t", lockstepText(itoa(buffer[:], number)), "\t", second, "\t", third}
	lockstepSendParts('a', fields[:])
}

func lockstepText(data []byte) string { return slicebytetostringtmp(unsafe.SliceData(data), len(data)) }

func lockstepRecord(name string) {
	if lockstepRecordsOrigins {
		lockstepSendEvent(name, getg().goid, "", "")
	}
}

// lockstepRecordCause reports that one goroutine has started or woken another. Timers run outside
// any goroutine.
func lockstepRecordCause(name string, goroutine, cause *g) {
	if !lockstepRecordsOrigins {
		return
	}
	if cause == nil || cause.goid == 0 {
		lockstepSendEvent("timer", goroutine.goid, "", "")
		return
	}
	var buffer [20]byte
	lockstepSendEvent(name, goroutine.goid, lockstepText(itoa(buffer[:], cause.goid)), "")
}

// lockstepRecordReady ignores locks and wait groups, which hand no work to a goroutine.
func lockstepRecordReady(goroutine *g) {
	switch goroutine.waitreason {
	case waitReasonChanReceive, waitReasonSelect, waitReasonSyncCondWait:
		lockstepRecordCause("wake", goroutine, getg().m.curg)
	}
}

// lockstepRecordDequeue reports a receive from a channel's buffer, whose sender is not known. An
// empty element, such as a semaphore's, carries no work.
func lockstepRecordDequeue(channel *hchan) {
	if !lockstepRecordsOrigins {
		return
	}
	if toRType(channel.elemtype).string() == "time.Time" {
		lockstepRecord("timer") // it has fired before the goroutine began to wait
	} else if channel.elemsize > 0 {
		lockstepRecord("reset")
	}
}

// lockstepRecordReceive reports a receive from a channel on which a sender is blocked.
func lockstepRecordReceive(channel *hchan, sender *g) {
	if channel.dataqsiz == 0 {
		lockstepRecordCause("wake", getg(), sender)
	} else {
		lockstepRecordDequeue(channel)
	}
}

func lockstepRecordSleep() {
	if !lockstepIsPausing {
		lockstepRecord("timer")
	}
	lockstepIsPausing = false
}

// lockstepPause blocks the calling goroutine on behalf of the bench.
func lockstepPause(nanos int64) {
	lockstepIsPausing = true
	timeSleep(nanos)
}

// lockstepRecordParse recognizes a message by the ID with which the bench starts each line of input.
//
//go:linkname lockstepRecordParse
func lockstepRecordParse(data []byte) {
	if !lockstepRecordsOrigins && !raceenabled {
		return
	}
	const prefix = `{"id":`
	text := lockstepText(data)
	if lockstepHasPrefix(text, "\n") {
		text = text[1:] // a Decoder keeps the end of the previous line
	}
	if !lockstepHasPrefix(text, prefix) || !lockstepContains(text, `"dest"`) {
		if lockstepRecordsOrigins {
			lockstepRecordStack("reach")
		}
		return
	}
	end := len(prefix)
	for '0' <= text[end] && text[end] <= '9' {
		end++
	}
	if raceenabled {
		lockstepNoteSetup(text)
	}
	if lockstepRecordsOrigins {
		lockstepParseCount++
		lockstepSendEvent("parse", getg().goid, text[len(prefix):end], "")
	}
}

// lockstepRecordWrite skips a lone newline, which the course's library writes separately.
func lockstepRecordWrite(data []byte) {
	if !lockstepRecordsOrigins || len(data) <= 1 {
		return
	}
	// The go statement counts as the outermost call, as in "go node.Send(peer, body)".
	depth := callers(0, lockstepAddresses[:len(lockstepAddresses)-1])
	lockstepAddresses[depth] = getg().gopc
	systemstack(func() { lockstepSendCalls(lockstepAddresses[:depth+1], false) })
	lockstepRecord("write")
}

func lockstepRecordStack(name string) {
	depth := callers(0, lockstepAddresses[:])
	systemstack(func() { lockstepSendCalls(lockstepAddresses[:depth], false) })
	lockstepRecord(name)
}

// The number of messages that the program has parsed.
var lockstepParseCount uint64

// The yield points that were reported last, so that a loop reports each only once.
var lockstepReached [61]lockstepReach

type lockstepReach struct {
	point                 *lockstepPoint
	goroutine, parseCount uint64
}

func lockstepRecordReach(point *lockstepPoint) {
	if !lockstepRecordsOrigins || point == nil {
		return
	}
	reach := lockstepReach{point, getg().goid, lockstepParseCount}
	if last := &lockstepReached[uintptr(unsafe.Pointer(point))%uintptr(len(lockstepReached))]; *last != reach {
		*last = reach
		lockstepRecordStack("reach")
	}
}

// lockstepRecordExit skips the main goroutine, which usually only passes on the library's error.
func lockstepRecordExit() {
	if lockstepRecordsOrigins && getg().goid != 1 {
		lockstepRecordStack("exit")
	}
}
