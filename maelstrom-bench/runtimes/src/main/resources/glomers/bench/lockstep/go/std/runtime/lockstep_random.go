// Derives all randomness from the node's seed: math/rand, the iteration order of maps, and the case
// that a select statement takes.

package runtime

import _ "unsafe" // for go:linkname

// Real processes start at different times, and programs seed generators with that time.
const lockstepMaxStartLeadNanos = 500_000

// The runtime's own needs have a separate generator, because they vary with garbage collection.
var lockstepRandomState, lockstepSystemRandomState uint64

func lockstepSeed(seed uint64) {
	lockstepRandomState = seed
	faketime += int64(rand() % lockstepMaxStartLeadNanos)
}

// lockstepNextRandom advances a SplitMix64 generator.
//
//go:nosplit
func lockstepNextRandom(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	mixed := (*state ^ *state>>30) * 0xbf58476d1ce4e5b9
	mixed = (mixed ^ mixed>>27) * 0x94d049bb133111eb
	return mixed ^ mixed>>31
}

//lockstep:replace
//go:nosplit
func rand() uint64 {
	if current := getg(); current == current.m.curg {
		return lockstepNextRandom(&lockstepRandomState)
	}
	return bootstrapRand()
}

//lockstep:replace
//go:nosplit
func bootstrapRand() uint64 {
	return lockstepNextRandom(&lockstepSystemRandomState)
}

// lockstepReadRandom serves crypto/rand and the random devices.
//
//go:linkname lockstepReadRandom
func lockstepReadRandom(target []byte) {
	for i := range target {
		target[i] = byte(rand())
	}
}
