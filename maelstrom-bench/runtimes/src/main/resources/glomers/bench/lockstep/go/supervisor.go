// The supervisor starts a process of a Go program for each connection from the bench, and reports
// its exit status. It is built with the unmodified standard library.
//
// Usage: supervisor PROGRAM [ARGUMENT...]
package main

import (
	"os"
	"syscall"
)

// The size of the writes that fill a pipe. No system's pipes hold more by default.
const pipeBytes = 1 << 16

func main() {
	listener, err := syscall.Socket(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	check(err)
	syscall.CloseOnExec(listener)
	check(syscall.Bind(listener, &syscall.SockaddrUnix{Name: os.Getenv("LOCKSTEP")}))
	check(syscall.Listen(listener, syscall.SOMAXCONN))

	control := accept(listener)
	// In a process group of their own, the nodes do not receive the terminal's Ctrl-C, which would
	// look like a crash. They end when the bench closes the control connection.
	check(syscall.Setpgid(0, 0))
	go func() {
		control.Read(make([]byte, 1))
		syscall.Kill(-os.Getpid(), syscall.SIGKILL)
	}()
	// Only this goroutine opens descriptors and starts processes, so that no node can inherit
	// another node's connection.
	for {
		start(accept(listener))
	}
}

func accept(listener int) *os.File {
	for {
		connection, _, err := syscall.Accept(listener)
		if err != syscall.EINTR && err != syscall.ECONNABORTED {
			check(err)
			syscall.CloseOnExec(connection)
			return os.NewFile(uintptr(connection), "connection")
		}
	}
}

// start starts a node with the connection as descriptor 3.
//
// The node's real STDIN is an empty pipe, and its real STDOUT is a full pipe. A program that
// bypasses the simulated streams therefore blocks and is refused, instead of losing messages.
func start(connection *os.File) {
	input, output := pipe(), pipe()
	fill(output[1])
	process, err := syscall.ForkExec(os.Args[1], os.Args[1:], &syscall.ProcAttr{
		Env:   os.Environ(),
		Files: []uintptr{uintptr(input[0]), uintptr(output[1]), os.Stderr.Fd(), connection.Fd()},
	})
	syscall.Close(input[0])
	syscall.Close(output[1])
	go func() {
		if err == nil {
			sendFrame(connection, 'x', bigEndian(awaitExit(process)))
		} else {
			sendFrame(connection, 'r', []byte("could not be started ("+err.Error()+")"))
		}
		syscall.Close(input[1])
		syscall.Close(output[0])
		// Closing a connection with unread input could discard the frame.
		syscall.Shutdown(int(connection.Fd()), syscall.SHUT_WR)
		for buffer := make([]byte, 512); ; {
			if _, err := connection.Read(buffer); err != nil {
				break
			}
		}
		connection.Close()
	}()
}

func pipe() [2]int {
	var ends [2]int
	check(syscall.Pipe(ends[:]))
	syscall.CloseOnExec(ends[0])
	syscall.CloseOnExec(ends[1])
	return ends
}

var filling [pipeBytes]byte

func fill(descriptor int) {
	check(syscall.SetNonblock(descriptor, true))
	for {
		if _, err := syscall.Write(descriptor, filling[:]); err != nil && err != syscall.EINTR {
			break
		}
	}
	check(syscall.SetNonblock(descriptor, false))
}

// awaitExit returns a process's exit status, or the negated number of the signal that killed it.
func awaitExit(process int) int {
	var status syscall.WaitStatus
	for {
		if _, err := syscall.Wait4(process, &status, 0, nil); err != syscall.EINTR {
			break
		}
	}
	if status.Signaled() {
		return -int(status.Signal())
	}
	return status.ExitStatus()
}

// sendFrame ignores errors, because the bench has closed the connection of a node that it killed.
func sendFrame(connection *os.File, kind byte, payload []byte) {
	connection.Write(append(append([]byte{kind}, bigEndian(len(payload))...), payload...))
}

func bigEndian(number int) []byte {
	return []byte{byte(number >> 24), byte(number >> 16), byte(number >> 8), byte(number)}
}

func check(err error) {
	if err != nil {
		os.Stderr.WriteString("The supervisor of the Go nodes failed: " + err.Error() + "\n")
		os.Exit(1)
	}
}
