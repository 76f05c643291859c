// The functions that reach the file system without the calls that package syscall redirects.

package os

import (
	"syscall"
	_ "unsafe" // for go:linkname
)

//go:linkname lockstepPathToChange syscall.lockstepPathToChange
func lockstepPathToChange(path string) string

//go:linkname lockstepTreeToRemove syscall.lockstepTreeToRemove
func lockstepTreeToRemove(path string) string

//lockstep:replace
func RemoveAll(path string) error {
	if endsWithDot(path) {
		return original_RemoveAll(path) // rejects the path
	}
	return original_RemoveAll(lockstepTreeToRemove(path))
}

// lockstepSync replaces File.Sync, which on macOS does not call fsync.
func lockstepSync(file *File) error {
	if err := file.checkValid("sync"); err != nil {
		return err
	}
	return file.wrapErr("sync", syscall.Fsync(file.pfd.Sysfd))
}
