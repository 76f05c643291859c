// This file's name sorts after rand_unix.go, whose init function also sets the Reader.

package rand

import _ "unsafe" // for go:linkname

//go:linkname lockstepReadRandom runtime.lockstepReadRandom
func lockstepReadRandom(target []byte)

type lockstepReader struct{}

func (lockstepReader) Read(target []byte) (int, error) {
	lockstepReadRandom(target)
	return len(target), nil
}

func init() { Reader = lockstepReader{} }
