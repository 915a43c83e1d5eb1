// A node for broadcast and kafka, which tests/bench/programs_bench.sh measures. It works like a
// typical Go solution: it handles each message in a goroutine, logs every message, and blocks in
// its calls to other nodes.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sort"
	"sync"
	"time"
)

const keyDoesNotExist, preconditionFailed = 20, 22

type fields = map[string]any

type message struct {
	Src  string `json:"src"`
	Body body   `json:"body"`
}

type body struct {
	Type      string              `json:"type"`
	ID        int                 `json:"msg_id"`
	InReplyTo int                 `json:"in_reply_to"`
	Code      int                 `json:"code"`
	NodeID    string              `json:"node_id"`
	Topology  map[string][]string `json:"topology"`
	Message   int                 `json:"message"`
	Key       string              `json:"key"`
	Keys      []string            `json:"keys"`
	Msg       int                 `json:"msg"`
	Offsets   map[string]int      `json:"offsets"`
	Value     int                 `json:"value"`
}

var (
	output sync.Mutex

	state      sync.Mutex // guards the variables below
	self       string
	lastID     int
	callers    = map[int]chan body{}
	neighbours []string
	values     = map[int]bool{}
	logs       = map[string][]int{} // the known prefix of each log
)

func locked(action func()) {
	state.Lock()
	defer state.Unlock()
	action()
}

func send(to string, content fields) {
	line, err := json.Marshal(fields{"src": self, "dest": to, "body": content})
	if err != nil {
		log.Fatal(err)
	}
	output.Lock()
	defer output.Unlock()
	log.Printf("Sent %s", line)
	// Maelstrom's library also writes the newline separately.
	os.Stdout.Write(line)
	os.Stdout.Write([]byte{'\n'})
}

// call repeats a request until a response arrives in time.
func call(to string, request fields) body {
	for {
		if response, ok := callOnce(to, request); ok {
			return response
		}
	}
}

func callOnce(to string, request fields) (body, bool) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	responses := make(chan body, 1)
	var id int
	locked(func() {
		lastID++
		id = lastID
		callers[id] = responses
	})
	defer locked(func() { delete(callers, id) })
	request["msg_id"] = id
	send(to, request)
	select {
	case response := <-responses:
		return response, true
	case <-ctx.Done():
		return body{}, false
	}
}

func broadcast(from string, value int) {
	state.Lock()
	defer state.Unlock()
	if values[value] {
		return
	}
	values[value] = true
	for _, peer := range neighbours {
		if peer != from {
			go call(peer, fields{"type": "broadcast", "message": value})
		}
	}
}

func entryKey(key string, offset int) string { return fmt.Sprintf("log/%s/%d", key, offset) }

func remember(key string, offset, value int) {
	locked(func() {
		if len(logs[key]) == offset {
			logs[key] = append(logs[key], value)
		}
	})
}

// fetch returns a whole log. Each entry is a key in lin-kv, and never changes.
func fetch(key string) []int {
	for {
		var known []int
		locked(func() { known = logs[key] })
		response := call("lin-kv", fields{"type": "read", "key": entryKey(key, len(known))})
		if response.Code == keyDoesNotExist {
			return known
		}
		remember(key, len(known), response.Value)
	}
}

func appendTo(key string, value int) int {
	for {
		offset := len(fetch(key))
		response := call("lin-kv", fields{"type": "cas", "key": entryKey(key, offset),
			"from": value, "to": value, "create_if_not_exists": true})
		if response.Code != preconditionFailed {
			remember(key, offset, value)
			return offset
		}
	}
}

func committed(key string) (int, bool) {
	response := call("lin-kv", fields{"type": "read", "key": "committed/" + key})
	return response.Value, response.Code != keyDoesNotExist
}

func commit(key string, offset int) {
	for {
		old, exists := committed(key)
		if exists && old >= offset {
			return
		}
		response := call("lin-kv", fields{"type": "cas", "key": "committed/" + key,
			"from": old, "to": offset, "create_if_not_exists": true})
		if response.Code != preconditionFailed {
			return
		}
	}
}

// handle returns the fields of the response.
func handle(from string, request body) fields {
	switch request.Type {
	case "init":
		locked(func() { self = request.NodeID })
	case "topology":
		locked(func() { neighbours = request.Topology[self] })
	case "broadcast":
		broadcast(from, request.Message)
	case "read":
		all := []int{}
		locked(func() {
			for value := range values {
				all = append(all, value)
			}
		})
		sort.Ints(all)
		return fields{"messages": all}
	case "send":
		return fields{"offset": appendTo(request.Key, request.Msg)}
	case "poll":
		found := map[string][][2]int{}
		for key, start := range request.Offsets {
			entries := fetch(key)
			for offset := start; offset < len(entries); offset++ {
				found[key] = append(found[key], [2]int{offset, entries[offset]})
			}
		}
		return fields{"msgs": found}
	case "commit_offsets":
		for key, offset := range request.Offsets {
			commit(key, offset)
		}
	case "list_committed_offsets":
		offsets := map[string]int{}
		for _, key := range request.Keys {
			if offset, exists := committed(key); exists {
				offsets[key] = offset
			}
		}
		return fields{"offsets": offsets}
	}
	return fields{}
}

func receive(received message) {
	request := received.Body
	if request.InReplyTo != 0 {
		locked(func() {
			if responses, waits := callers[request.InReplyTo]; waits {
				delete(callers, request.InReplyTo)
				responses <- request
			}
		})
		return
	}
	response := handle(received.Src, request)
	response["type"] = request.Type + "_ok"
	response["in_reply_to"] = request.ID
	send(received.Src, response)
}

func main() {
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		log.Printf("Received %s", lines.Bytes())
		var received message
		if err := json.Unmarshal(lines.Bytes(), &received); err != nil {
			log.Fatal(err)
		}
		go receive(received)
	}
}
