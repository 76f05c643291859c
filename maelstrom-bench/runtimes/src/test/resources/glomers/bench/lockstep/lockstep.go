// A node for echo and unique-ids that runs the experiment which its first argument names.
package main

import (
	"bufio"
	crypto "crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

var (
	// These capture the streams before any init function runs.
	input  = bufio.NewReader(os.Stdin)
	output = json.NewEncoder(os.Stdout)

	outputLock, stuck sync.Mutex
	issued            []int
	garbage           []byte
	name              string
)

// Each experiment runs for each request after init, and returns the ID for the reply.
var experiments = map[string]func() any{
	"random":    random,
	"clock":     func() any { return time.Now().UnixNano() },
	"append":    func() any { issued = append(issued, 1); return len(issued) },
	"panic":     func() any { return issued[7] },         // PANIC
	"deadlock":  func() any { stuck.Lock(); return nil }, // DEADLOCK
	"polls":     polls,
	"allocates": allocates,
	"files":     files,
	"redirects": redirects,
	"persists":  persists,
	"signals":   signals,
	"socket":    func() any { _, err := net.Listen("tcp", "127.0.0.1:0"); return err }, // SOCKET
	"child":     func() any { return exec.Command("/bin/sh", "-c", ":").Run() },        // CHILD
	"spins":     spins,
	"bypasses":  bypasses,
}

// random uses every source of randomness, with enough garbage between them for several collections.
func random() any {
	garbage = make([]byte, 1<<19)
	byAddress := map[*[4]string]int{}
	for number := 0; number < 20; number++ {
		byAddress[new([4]string)] = number
	}
	var order []int
	for _, number := range byAddress {
		order = append(order, number)
	}
	closed := make(chan bool)
	close(closed)
	var cases string
	for len(cases) < 8 {
		select {
		case <-closed:
			cases += "a"
		case <-closed:
			cases += "b"
		}
	}
	secret := make([]byte, 8)
	crypto.Read(secret[:4])
	device, _ := os.Open("/dev/urandom")
	io.ReadFull(device, secret[4:])
	device.Close()
	return fmt.Sprint(order, cases, secret, rand.Int63(), os.Getpid(), time.Now().UnixNano())
}

// polls waits in each kind of busy loop that has a yield point.
func polls() any {
	for start := time.Now(); time.Since(start) < 3*time.Millisecond; {
	}
	var lock sync.Mutex
	var isDone atomic.Bool
	for _, poll := range []func(){runtime.Gosched, func() { lock.Lock(); defer lock.Unlock() }} {
		isDone.Store(false)
		time.AfterFunc(3*time.Millisecond, func() { isDone.Store(true) })
		for !isDone.Load() {
			poll()
		}
	}
	for done := time.After(3 * time.Millisecond); ; {
		select {
		case <-done:
			return rand.Int63()
		default:
		}
	}
}

// allocates exits if the heap is not collected.
func allocates() any {
	garbage = make([]byte, 1<<20)
	var memory runtime.MemStats
	if runtime.ReadMemStats(&memory); memory.HeapSys > 64<<20 {
		log.Fatal("the heap has grown to ", memory.HeapSys)
	}
	return rand.Int63()
}

// files changes the folder of the second argument, logs what it then sees, and exits.
func files() any {
	folder := os.Args[2]
	file, _ := os.OpenFile(folder+"/changed", os.O_RDWR|os.O_APPEND, 0)
	file.WriteString("+node")
	file.Sync()
	os.Remove(folder + "/removed")
	os.RemoveAll(folder + "/tree")
	os.MkdirAll(folder+"/a/b", 0o755)
	os.Chdir(folder + "/a")
	os.WriteFile("b/draft", []byte("new"), 0o644)
	os.Rename("b/draft", "../renamed")
	var seen []string
	for _, name := range []string{"changed", "removed", "tree/leaf", "renamed", "kept"} {
		content, err := os.ReadFile(filepath.Join(folder, name))
		seen = append(seen, fmt.Sprintf("%s=%s,%t", name, content, err == nil))
	}
	log.Fatal(strings.Join(seen, " "))
	return nil
}

// redirects prints a line that is not a message to a copy of STDERR.
func redirects() any {
	descriptor, _ := syscall.Open("/dev/stdout", syscall.O_WRONLY, 0)
	os.NewFile(uintptr(descriptor), "stdout").Close()
	descriptor, _ = syscall.Dup(2)
	syscall.Write(descriptor, []byte("not a message\n"))
	syscall.Close(descriptor)
	return rand.Int63()
}

// persists returns the size of a file that grows with each request, and the node's name.
func persists() any {
	stuck.Lock()
	defer stuck.Unlock()
	file, _ := os.OpenFile("counter", os.O_CREATE|os.O_WRONLY|os.O_APPEND|syscall.O_DSYNC, 0o644)
	defer file.Close()
	file.WriteString(".")
	status, _ := file.Stat()
	return fmt.Sprint(name, "-", status.Size())
}

func signals() any {
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	signal.Stop(interrupts)
	runtime.LockOSThread()
	runtime.GOMAXPROCS(4)
	time.Sleep(time.Millisecond)
	return rand.Int63()
}

func spins() any {
	var isDone atomic.Bool
	go isDone.Store(true)
	for !isDone.Load() { // SPIN
	}
	return rand.Int63()
}

func bypasses() any {
	duplicate, _, _ := syscall.Syscall(syscall.SYS_DUP, 1, 0, 0)
	syscall.Write(int(duplicate), []byte("\n")) // BYPASS
	return nil
}

func handle(request message) {
	kind := request.Body["type"].(string)
	reply := map[string]any{"type": kind + "_ok", "in_reply_to": request.Body["msg_id"]}
	switch kind {
	case "init":
		name = request.Dest
	case "echo":
		reply["echo"] = request.Body["echo"]
	case "generate":
		reply["id"] = experiments[os.Args[1]]()
	}
	outputLock.Lock()
	defer outputLock.Unlock()
	output.Encode(message{request.Dest, request.Src, reply})
}

func main() {
	for requests := json.NewDecoder(input); ; {
		var request message
		if requests.Decode(&request) != nil {
			return
		}
		go handle(request)
	}
}
