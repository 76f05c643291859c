// A broadcast node whose handlers return their replies. Its argument selects a bug; see SourceLinesTest.
package main

import (
	"encoding/json"
	"log"
	"os"
	"sync"
)

type fields = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body fields `json:"body"`
}

var (
	lock          sync.Mutex
	nodes, values []any
)

func send(src, dest string, body fields) {
	json.NewEncoder(os.Stdout).Encode(message{src, dest, body})
}

func onBroadcast(request message) fields {
	copies := 1
	switch os.Args[1] {
	case "crash":
		values[0] = request.Body["message"] // crash
	case "exit":
		log.Fatal("giving up") // exit
	case "repeat":
		copies = 4
	}
	for i := 0; i < copies*len(nodes); i++ {
		send(request.Dest, nodes[i/copies].(string), fields{"type": "gossip", "values": []any{request.Body["message"]}}) // gossip
	}
	return fields{}
}

func onGossip(update message) fields {
	received := update.Body["values"].([]any)
	if os.Args[1] == "overwrite" {
		values = append([]any{}, received...) // overwrite
		return nil
	}
	for _, value := range values {
		if value == received[0] {
			return nil
		}
	}
	values = append(values, received...)
	return nil
}

var handlers = map[any]func(message) fields{
	"init":      func(request message) fields { nodes = request.Body["node_ids"].([]any); return fields{} },
	"topology":  func(message) fields { return fields{} },
	"read":      func(message) fields { return fields{"messages": values} },
	"broadcast": onBroadcast,
	"gossip":    onGossip,
}

func dispatch(input message) {
	lock.Lock()
	defer lock.Unlock()
	if reply := handlers[input.Body["type"]](input); reply != nil {
		reply["type"], reply["in_reply_to"] = input.Body["type"].(string)+"_ok", input.Body["msg_id"]
		send(input.Dest, input.Src, reply)
	}
}

func main() {
	for decoder := json.NewDecoder(os.Stdin); ; {
		var input message
		if decoder.Decode(&input) != nil {
			return
		}
		go dispatch(input)
	}
}
