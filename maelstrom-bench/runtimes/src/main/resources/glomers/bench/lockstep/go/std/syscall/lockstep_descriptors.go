// Reads and writes: the standard streams, the random devices, and the simulated disk.

package syscall

import (
	"internal/race"
	"unsafe"
)

//go:linkname lockstepKeepsFiles runtime.lockstepKeepsFiles
var lockstepKeepsFiles bool

//go:linkname lockstepReadStdin runtime.lockstepReadStdin
func lockstepReadStdin(target []byte) int

//go:linkname lockstepWriteStream runtime.lockstepWriteStream
func lockstepWriteStream(descriptor int, data []byte)

//go:linkname lockstepReadRandom runtime.lockstepReadRandom
func lockstepReadRandom(target []byte)

//go:linkname lockstepRequest runtime.lockstepRequest
func lockstepRequest(kind byte, payload string) int64

//go:linkname lockstepSleepUntil runtime.lockstepSleepUntil
func lockstepSleepUntil(nanos int64)

// What a descriptor refers to.
type lockstepTarget int

const (
	lockstepOther lockstepTarget = iota
	lockstepStdin
	lockstepStdout
	lockstepStderr
	lockstepRandomDevice
	lockstepOwnFile
	lockstepSynchronousFile // an own file that was opened with O_SYNC or O_DSYNC
)

var lockstepTargets = map[int]lockstepTarget{0: lockstepStdin, 1: lockstepStdout, 2: lockstepStderr}

var lockstepDevices = map[string]lockstepTarget{
	"/dev/stdin":   lockstepStdin,
	"/dev/stdout":  lockstepStdout,
	"/dev/stderr":  lockstepStderr,
	"/dev/random":  lockstepRandomDevice,
	"/dev/urandom": lockstepRandomDevice,
}

// lockstepSetTarget must not be inlined, or its map write could become a preemption point.
//
//go:noinline
func lockstepSetTarget(descriptor int, target lockstepTarget) { lockstepTargets[descriptor] = target }

func lockstepCopyTarget(from, to int) { lockstepSetTarget(to, lockstepTargets[from]) }

//lockstep:replace
func Open(path string, flags int, permissions uint32) (descriptor int, err error) {
	target := lockstepDevices[path]
	if target != lockstepOther {
		path, flags = "/dev/null", O_RDWR
	} else if flags&(O_WRONLY|O_RDWR|O_CREAT|O_TRUNC) == 0 || path == "/dev/null" {
		path = lockstepPathToRead(path)
	} else {
		if err := lockstepDiskError(); err != nil {
			return -1, err
		}
		// A log that earlier runs left on the host can be large, and the node does not read it.
		isLog := flags&(O_WRONLY|O_APPEND) == O_WRONLY|O_APPEND
		path, target = lockstepOwnCopy(path, flags&O_TRUNC == 0 && !isLog), lockstepOwnFile
		if flags&(O_SYNC|O_DSYNC) != 0 {
			flags, target = flags&^(O_SYNC|O_DSYNC), lockstepSynchronousFile
		}
	}
	if descriptor, err = original_Open(path, flags, permissions); err == nil {
		lockstepSetTarget(descriptor, target)
	}
	return descriptor, err
}

//lockstep:replace
func Dup(descriptor int) (duplicate int, err error) {
	if duplicate, err = original_Dup(descriptor); err == nil {
		lockstepCopyTarget(descriptor, duplicate)
	}
	return duplicate, err
}

//lockstep:replace
func Close(descriptor int) error {
	lockstepSetTarget(descriptor, lockstepOther)
	return original_Close(descriptor)
}

//lockstep:replace
func SetNonblock(descriptor int, isNonblocking bool) error {
	if descriptor == 0 && isNonblocking {
		lockstepRefuse("makes STDIN non-blocking")
	}
	return original_SetNonblock(descriptor, isNonblocking)
}

//lockstep:replace
func Read(descriptor int, data []byte) (int, error) {
	switch lockstepTargets[descriptor] {
	case lockstepStdin:
		count := lockstepReadStdin(data)
		// As in Go's own Read, the race detector must know that input can result from earlier output.
		race.Acquire(unsafe.Pointer(&ioSync))
		return count, nil
	case lockstepRandomDevice:
		lockstepReadRandom(data)
		return len(data), nil
	}
	return original_Read(descriptor, data)
}

//lockstep:replace
func Write(descriptor int, data []byte) (int, error) {
	switch lockstepTargets[descriptor] {
	case lockstepStdout:
		lockstepWriteStream(1, data)
		race.ReleaseMerge(unsafe.Pointer(&ioSync))
	case lockstepStderr:
		lockstepWriteStream(2, data)
	default:
		return lockstepWriteFile(descriptor, func() (int, error) { return write(descriptor, data) })
	}
	return len(data), nil
}

//lockstep:replace
func Pwrite(descriptor int, data []byte, offset int64) (int, error) {
	return lockstepWriteFile(descriptor, func() (int, error) { return pwrite(descriptor, data, offset) })
}

func lockstepWriteFile(descriptor int, write func() (int, error)) (int, error) {
	target := lockstepTargets[descriptor]
	if target == lockstepOwnFile || target == lockstepSynchronousFile {
		if err := lockstepDiskError(); err != nil {
			return -1, err
		}
	}
	written, err := write()
	if err == nil && target == lockstepSynchronousFile {
		err = Fsync(descriptor)
	}
	return written, err
}

// Fsync waits for the simulated disk instead of the real one.
//
//lockstep:replace
func Fsync(descriptor int) error {
	var status Stat_t
	if err := Fstat(descriptor, &status); err != nil || !lockstepKeepsFiles {
		return err
	}
	var inode [8]byte
	for i := range inode {
		inode[i] = byte(status.Ino >> (56 - 8*i))
	}
	lockstepSleepUntil(lockstepRequest('s', string(inode[:])))
	return nil
}

// lockstepDiskError returns the error with which the simulated disk rejects a change, if any.
func lockstepDiskError() error {
	if lockstepKeepsFiles {
		if number := lockstepRequest('c', ""); number != 0 {
			return Errno(number)
		}
	}
	return nil
}

// The descriptor may refer to one of the host's files.

//lockstep:replace
func Fchmod(int, uint32) error { return nil }

//lockstep:replace
func Fchown(int, int, int) error { return nil }
