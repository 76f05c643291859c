// Gives the node a private view of the file system. It can read the host's files, but each file
// that it changes is a copy at the same path below the node's folder.

package syscall

import _ "unsafe" // for go:linkname

//go:linkname lockstepFolder runtime.lockstepFolder
var lockstepFolder string

// The node's working directory starts empty, as under tracing.
const lockstepStartDirectory = "/tmp/maelstrom-node"

var (
	lockstepDirectory     = lockstepStartDirectory
	lockstepHasMadeFolder bool

	// The paths that the node has changed. If the node has deleted one, the host's file stays hidden.
	lockstepChanged = map[string]bool{}

	// The directories that the node has deleted with all their content.
	lockstepRemovedTrees = map[string]bool{}
)

// lockstepAbsolute returns a path without the elements "." and "..". The root is an empty string.
func lockstepAbsolute(path string) string {
	if path[0] != '/' {
		path = lockstepDirectory + "/" + path
	}
	absolute := ""
	for start, end := 0, 0; end <= len(path); end++ {
		if end < len(path) && path[end] != '/' {
			continue
		}
		if name := path[start:end]; name == ".." {
			absolute = lockstepParent(absolute)
		} else if name != "" && name != "." {
			absolute += "/" + name
		}
		start = end + 1
	}
	return absolute
}

func lockstepParent(absolute string) string {
	end := max(len(absolute)-1, 0)
	for end > 0 && absolute[end] != '/' {
		end--
	}
	return absolute[:end]
}

// lockstepOwnPath returns where the node's own version of a file is, whether or not it exists.
func lockstepOwnPath(path string) string {
	if !lockstepHasMadeFolder {
		lockstepHasMadeFolder = true
		lockstepMakeDirectories(lockstepFolder + lockstepStartDirectory)
	}
	if len(path) >= len(lockstepFolder) && path[:len(lockstepFolder)] == lockstepFolder {
		path = "/" + path[len(lockstepFolder):]
	}
	return lockstepFolder + lockstepAbsolute(path)
}

func lockstepMakeDirectories(absolute string) {
	if original_Mkdir(absolute, 0o777) == ENOENT {
		lockstepMakeDirectories(lockstepParent(absolute))
		original_Mkdir(absolute, 0o777)
	}
}

// lockstepFileType returns S_IFDIR, S_IFREG and so on, or 0 if the file does not exist.
func lockstepFileType(path string) uint32 {
	var status Stat_t
	if original_Stat(path, &status) != nil {
		return 0
	}
	return uint32(status.Mode) & S_IFMT
}

func lockstepPathToRead(path string) string {
	if path == "" {
		return path
	}
	own := lockstepOwnPath(path)
	if lockstepChanged[own] || lockstepFileType(own) != 0 {
		return own
	}
	for parent := own; len(parent) > len(lockstepFolder); parent = lockstepParent(parent) {
		if lockstepRemovedTrees[parent] {
			return own
		}
	}
	return own[len(lockstepFolder):]
}

// lockstepTreeToRemove hides the host's files below a path, and returns the node's own version.
//
//go:linkname lockstepTreeToRemove
//go:noinline
func lockstepTreeToRemove(path string) string {
	own := lockstepOwnCopy(path, false)
	lockstepRemovedTrees[own] = true
	return own
}

// lockstepPathToChange returns the node's own version of a file, after copying the host's.
//
//go:linkname lockstepPathToChange
func lockstepPathToChange(path string) string { return lockstepOwnCopy(path, true) }

// lockstepOwnCopy must not be inlined, or its map write could become a preemption point.
//
//go:noinline
func lockstepOwnCopy(path string, needsContent bool) string {
	if path == "" {
		return path
	}
	own := lockstepOwnPath(path)
	if host := lockstepPathToRead(path); host != own {
		if lockstepFileType(lockstepParent(host)+"/") == S_IFDIR {
			lockstepMakeDirectories(lockstepParent(own))
		}
		switch lockstepFileType(host) {
		case S_IFDIR:
			lockstepMakeDirectories(own)
		case S_IFREG:
			lockstepCopyFile(host, own, needsContent)
		}
	}
	lockstepChanged[own] = true
	return own
}

func lockstepCopyFile(from, to string, needsContent bool) {
	target, _ := original_Open(to, O_WRONLY|O_CREAT, 0o666)
	source, _ := original_Open(from, O_RDONLY, 0)
	var buffer [4096]byte
	for needsContent {
		count, _ := read(source, buffer[:])
		if needsContent = count > 0; needsContent {
			write(target, buffer[:count])
		}
	}
	original_Close(source)
	original_Close(target)
}

// lockstepChange applies a change to the node's own version of a file, unless the disk rejects it.
func lockstepChange(path string, change func(own string) error) error {
	if err := lockstepDiskError(); err != nil {
		return err
	}
	return change(lockstepPathToChange(path))
}

//lockstep:replace
func Getwd() (string, error) { return lockstepDirectory, nil }

//lockstep:replace
func Chdir(path string) error {
	if lockstepFileType(lockstepPathToRead(path)) != S_IFDIR {
		return ENOENT
	}
	if lockstepDirectory = lockstepAbsolute(path); lockstepDirectory == "" {
		lockstepDirectory = "/"
	}
	return nil
}

//lockstep:replace
func Stat(path string, status *Stat_t) error { return original_Stat(lockstepPathToRead(path), status) }

//lockstep:replace
func Lstat(path string, status *Stat_t) error {
	return original_Lstat(lockstepPathToRead(path), status)
}

//lockstep:replace
func Mkdir(path string, mode uint32) error {
	return lockstepChange(path, func(own string) error { return original_Mkdir(own, mode) })
}

//lockstep:replace
func Rmdir(path string) error { return lockstepChange(path, original_Rmdir) }

//lockstep:replace
func Unlink(path string) error { return lockstepChange(path, original_Unlink) }

//lockstep:replace
func Rename(from, to string) error {
	return lockstepChange(from, func(own string) error { return original_Rename(own, lockstepPathToChange(to)) })
}

//lockstep:replace
func Link(from, to string) error {
	return lockstepChange(from, func(own string) error { return original_Link(own, lockstepPathToChange(to)) })
}

// Symlink is refused, because a link could lead a later write to one of the host's files.
//
//lockstep:replace
func Symlink(string, string) error {
	lockstepRefuse("creates a symbolic link")
	return nil
}

//lockstep:replace
func Truncate(path string, length int64) error {
	return lockstepChange(path, func(own string) error { return original_Truncate(own, length) })
}

//lockstep:replace
func Chmod(path string, mode uint32) error {
	return lockstepChange(path, func(own string) error { return original_Chmod(own, mode) })
}

//lockstep:replace
func Chown(path string, user, group int) error {
	return lockstepChange(path, func(own string) error { return original_Chown(own, user, group) })
}

//lockstep:replace
func Lchown(path string, user, group int) error { return Chown(path, user, group) }

//lockstep:replace
func UtimesNano(path string, times []Timespec) error {
	return lockstepChange(path, func(own string) error { return original_UtimesNano(own, times) })
}
