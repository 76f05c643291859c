// The node's process, and the calls that would reach outside the simulation.

package syscall

import _ "unsafe" // for go:linkname

//go:linkname lockstepProcess runtime.lockstepProcess
var lockstepProcess int

//go:linkname lockstepRefuse runtime.lockstepRefuse
func lockstepRefuse(reason string)

//lockstep:replace
func Getpid() int { return lockstepProcess }

// Getenv searches the environment, because an index of it would be on the heap.
//
//lockstep:replace
func Getenv(name string) (string, bool) {
	for _, variable := range envs {
		if end := len(name); end > 0 && len(variable) > end && variable[end] == '=' && variable[:end] == name {
			return variable[end+1:], true
		}
	}
	return "", false
}

//lockstep:replace
func Getppid() int { return 1 }

//lockstep:replace
func Kill(process int, signal Signal) error {
	lockstepRefuse("sends a signal")
	return nil
}

//lockstep:replace
func forkExec(program string, _ []string, _ *ProcAttr) (int, error) {
	if program == "/usr/sbin/ioreg" {
		return 0, ENOENT // an ID library that cannot get a Mac's UUID uses the host name instead
	}
	lockstepRefuse("starts another process")
	return 0, nil
}

//lockstep:replace
func Exec(string, []string, []string) error {
	lockstepRefuse("starts another program")
	return nil
}

// Socket fails for the sockets with which a library queries the kernel's network configuration.
//
//lockstep:replace
func Socket(domain, kind, protocol int) (int, error) {
	if domain == AF_INET || domain == AF_INET6 || domain == AF_UNIX {
		lockstepRefuse("opens a socket")
	}
	return -1, EAFNOSUPPORT
}
