// Virtual time. The build tag faketime makes the runtime read its monotonic clock from the variable
// faketime, as in the Go playground.

package runtime

import _ "unsafe" // for go:linkname

const (
	// The value of faketime when the bench's clock for this node reads 0.
	lockstepClockOrigin = 1257894000_000000000

	// Each reading advances the clock by this much, because real programs never see it stand still.
	lockstepClockReadNanos = 1_000
)

var lockstepWallOffsetNanos int64

// The wall clock shows multiples of this duration.
var lockstepWallTickNanos int64 = 1

func lockstepSetClock(nowNanos, wallOffsetNanos int64) {
	faketime = max(faketime, lockstepClockOrigin+nowNanos)
	lockstepWallOffsetNanos = wallOffsetNanos
}

//lockstep:replace
func time_now() (seconds int64, nanos int32, monotonicNanos int64) {
	lockstepYieldAfter(lockstepClockReadNanos)
	faketime += lockstepClockReadNanos
	wallNanos := faketime - lockstepClockOrigin + lockstepWallOffsetNanos
	wallNanos -= wallNanos % lockstepWallTickNanos
	return wallNanos / 1e9, int32(wallNanos % 1e9), faketime
}

// lockstepSleepUntil blocks the calling goroutine until the bench's clock reaches the given time.
//
//go:linkname lockstepSleepUntil
func lockstepSleepUntil(nanos int64) {
	lockstepPause(lockstepClockOrigin + nanos - faketime)
}
