// A node for unique-ids. Its argument selects a data race, or another source of IDs.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"sync"
	"time"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

var (
	lock    sync.Mutex
	counter int
	name    string
	mode    = os.Args[len(os.Args)-1]
)

func nextID() string {
	lock.Lock()
	counter++ // WRITE
	own := counter
	lock.Unlock()
	switch mode {
	case "late-read":
		return fmt.Sprint(name, "-", counter) // READ
	case "clock":
		return fmt.Sprint(time.Now().UnixNano())
	case "files":
		os.WriteFile(fmt.Sprint(own), nil, 0o666)
	case "interfaces":
		interfaces, _ := net.Interfaces()
		addresses, _ := interfaces[1].Addrs()
		return fmt.Sprint(interfaces[1].HardwareAddr[5], addresses[0], name, "-", own)
	}
	return fmt.Sprint(name, "-", own)
}

func handle(request message) {
	kind := request.Body["type"].(string)
	body := map[string]any{"type": kind + "_ok", "in_reply_to": request.Body["msg_id"]}
	if kind == "init" {
		name = request.Dest // INIT
	} else {
		body["id"] = nextID()
	}
	json.NewEncoder(os.Stdout).Encode(message{request.Dest, request.Src, body})
}

func main() {
	if mode == "setup" || mode == "late-read" {
		go func() {
			time.Sleep(20 * time.Millisecond)
			println(name) // BACKGROUND
		}()
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request message
		json.Unmarshal(lines.Bytes(), &request)
		go handle(request)
	}
}
