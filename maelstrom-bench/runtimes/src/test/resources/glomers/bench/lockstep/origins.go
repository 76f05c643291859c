// An echo node that sends messages in every way whose origin the bench records. See OriginsTest.
package main

import (
	"encoding/json"
	"os"
	"sync"
	"time"
)

type fields = map[string]any

type message struct {
	ID   float64 `json:"id,omitempty"`
	Src  string  `json:"src"`
	Dest string  `json:"dest"`
	Body fields  `json:"body"`
}

var (
	results sync.Map
	jobs    = make(chan float64, 1000)
)

func emit(dest string, body fields) {
	json.NewEncoder(os.Stdout).Encode(message{Src: "n0", Dest: dest, Body: body})
}

func work() {
	for range jobs {
		emit("n0", fields{"type": "job"}) // job
	}
}

func handle(input message) {
	switch input.Body["type"] {
	case "init":
		go work()
		emit(input.Src, fields{"type": "init_ok", "in_reply_to": input.Body["msg_id"]})
	case "error":
		result, _ := results.Load(input.Body["in_reply_to"])
		result.(chan float64) <- input.ID
	case "echo":
		result := make(chan float64)
		results.Store(input.ID, result)
		emit("lin-kv", fields{"type": "read", "key": 0, "msg_id": input.ID, "input": input.ID}) // read
		received := <-result
		emit("n0", fields{"type": "resumed", "input": received}) // resumed
		jobs <- input.ID
		<-time.After(time.Millisecond)
		emit("n0", fields{"type": "late", "input": received}) // late

		select { // wait
		case <-result:
		case <-make(chan bool):
		}
	}
}

func main() {
	for decoder := json.NewDecoder(os.Stdin); ; {
		var input message
		if decoder.Decode(&input) != nil {
			return
		}
		go handle(input)
	}
}
