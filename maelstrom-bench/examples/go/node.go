// A node for echo and unique-ids that handles each request in its own goroutine. Its argument
// selects a behavior:
//
//	split     reads and increments its counter under two separate locks
//	map       writes to a map without a lock
//	counter   increments its counter without a lock
//	spin      waits for another goroutine in a loop without system calls
//	gosched   the same, yielding in each iteration
//	signal    sends itself a signal for each request, and waits for it
//	counting  waits in a loop that changes a variable
//
// Without an argument it is correct.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"syscall"
	"time"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

var (
	mode    string
	lock    sync.Mutex
	counter int
	issued  = map[int]bool{}
	signals = make(chan os.Signal, 1)
)

func nextID() int {
	switch mode {
	case "split":
		lock.Lock()
		id := counter
		lock.Unlock()
		lock.Lock()
		counter = id + 1
		lock.Unlock()
		return id
	case "counter":
		id := counter
		counter = id + 1
		return id
	}
	lock.Lock()
	id := counter
	counter++
	if mode == "map" {
		lock.Unlock()
		issued[id%64] = true
		return id
	}
	issued[id%64] = true
	lock.Unlock()
	return id
}

func wait() {
	done := make(chan bool, 1)
	go func() { time.Sleep(5 * time.Millisecond); done <- true }()
	for turns := 0; ; {
		select {
		case <-done:
			fmt.Fprintln(os.Stderr, "waited for", turns, "turns")
			return
		default:
			if mode == "counting" {
				turns++
			} else if mode == "gosched" {
				runtime.Gosched()
			}
		}
	}
}

func handle(request message) {
	kind := request.Body["type"].(string)
	reply := map[string]any{"type": kind + "_ok", "in_reply_to": request.Body["msg_id"]}
	switch mode {
	case "spin", "gosched", "counting":
		wait()
	case "signal":
		lock.Lock() // signals that are pending together arrive only once
		process, _ := os.FindProcess(os.Getpid())
		if runtime.GOOS == "linux" && process.Signal(syscall.SIGTERM) == nil {
			<-signals
		}
		lock.Unlock()
	}
	switch kind {
	case "echo":
		reply["echo"] = request.Body["echo"]
	case "generate":
		reply["id"] = fmt.Sprint(request.Dest, "-", nextID())
	}
	line, _ := json.Marshal(message{request.Dest, request.Src, reply})
	lock.Lock()
	os.Stdout.Write(line)
	os.Stdout.WriteString("\n")
	lock.Unlock()
}

func main() {
	if len(os.Args) > 1 {
		mode = os.Args[1]
	}
	if mode == "signal" {
		signal.Notify(signals, syscall.SIGTERM)
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request message
		json.Unmarshal(lines.Bytes(), &request)
		go handle(request)
	}
}
