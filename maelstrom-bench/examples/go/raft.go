// A Raft node for lin-kv (Ongaro and Ousterhout, 2014) that stores its state in a file. It is
// correct unless "--bug NAME" plants one of these bugs:
//
//	old-term-commit  commits an entry of an earlier term by counting replicas (Figure 8)
//	ack-before-sync  acknowledges entries before it has stored them
//	truncate         truncates its log after every AppendEntries, even a late one
//	length-only      votes for the longer log, whatever its last term
//	lease            serves reads from a leader lease, which is safe only if clocks do not drift
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"flag"
	"log"
	"math/rand"
	"os"
	"sync"
	"time"
)

const (
	electionTimeout = 300 * time.Millisecond // at least; up to twice as long
	heartbeatPeriod = 100 * time.Millisecond
	leaseDuration   = 250 * time.Millisecond
	maxBatch        = 8
)

type role int

const (
	follower role = iota
	candidate
	leader
)

type command struct {
	Client string `json:"client"`
	ID     int    `json:"id"`
	Op     string `json:"op"`
	Key    int    `json:"key"`
	From   any    `json:"from,omitempty"`
	To     any    `json:"to,omitempty"`
}

type entry struct {
	Term    int     `json:"term"`
	Command command `json:"command"`
}

// body has the fields of all message types.
type body struct {
	Type      string   `json:"type"`
	MsgID     int      `json:"msg_id,omitempty"`
	InReplyTo *int     `json:"in_reply_to,omitempty"`
	NodeID    string   `json:"node_id,omitempty"`
	NodeIDs   []string `json:"node_ids,omitempty"`
	Key       int      `json:"key,omitempty"`
	Value     any      `json:"value,omitempty"`
	From      any      `json:"from,omitempty"`
	To        any      `json:"to,omitempty"`
	Code      int      `json:"code,omitempty"`
	Term      int      `json:"term,omitempty"`
	Index     int      `json:"index,omitempty"`
	IndexTerm int      `json:"index_term,omitempty"`
	Commit    int      `json:"commit,omitempty"`
	Sent      int64    `json:"sent,omitempty"`
	Ok        bool     `json:"ok,omitempty"`
	Entries   []entry  `json:"entries,omitempty"`
	Command   *command `json:"command,omitempty"`
}

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

// record is a line of the state file: the term, the vote, and the log from an index on.
type record struct {
	Term     int
	VotedFor string
	From     int
	Entries  []entry
}

type node struct {
	sync.Mutex
	bug     string
	id      string
	peers   []string
	file    *os.File
	timer   *time.Timer
	started time.Time

	term     int
	votedFor string
	log      []entry // the entry at index 0 is a placeholder

	role        role
	leader      string
	lastContact time.Time
	commitIndex int
	lastApplied int
	votes       map[string]bool
	nextIndex   map[string]int
	matchIndex  map[string]int
	confirmed   map[string]time.Duration // when the last AppendEntries that a peer accepted was sent

	waiting  map[int]command
	values   map[int]any
	sessions map[string]int
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func (n *node) send(dest string, content body) {
	must(json.NewEncoder(os.Stdout).Encode(message{n.id, dest, content}))
}

func (n *node) reply(to command, content body) {
	content.InReplyTo = &to.ID
	n.send(to.Client, content)
}

func (n *node) lastIndex() int { return len(n.log) - 1 }

func (n *node) termAt(index int) int {
	if index > n.lastIndex() {
		return -1
	}
	return n.log[index].Term
}

// isMajority reports whether this node and the peers that satisfy a condition form a majority.
func (n *node) isMajority(counts func(peer string) bool) bool {
	count := 1
	for _, peer := range n.peers {
		if counts(peer) {
			count++
		}
	}
	return 2*count > len(n.peers)+1
}

func (n *node) persist(from int) {
	state := record{n.term, n.votedFor, from, n.log[from:]}
	must(json.NewEncoder(n.file).Encode(state))
	must(n.file.Sync())
}

// recover replays the state file, and removes a last line that a crash left incomplete.
func (n *node) recover() {
	name := n.id + ".raft"
	content, _ := os.ReadFile(name) // there is no file at the first start
	length := 0
	for _, line := range bytes.SplitAfter(content, []byte("\n")) {
		var state record
		if !bytes.HasSuffix(line, []byte("\n")) || json.Unmarshal(line, &state) != nil {
			break
		}
		n.term, n.votedFor = state.Term, state.VotedFor
		n.log = append(n.log[:state.From], state.Entries...)
		length += len(line)
	}
	var err error
	n.file, err = os.OpenFile(name, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	must(err)
	must(n.file.Truncate(int64(length)))
	must(n.file.Sync())
}

// schedule replaces the node's only timer: the election timeout, or a leader's next heartbeat.
func (n *node) schedule(delay time.Duration, action func()) {
	if n.timer != nil {
		n.timer.Stop()
	}
	var timer *time.Timer
	timer = time.AfterFunc(delay, func() {
		n.Lock()
		defer n.Unlock()
		if n.timer == timer {
			action()
		}
	})
	n.timer = timer
}

func (n *node) resetElectionTimer() {
	n.schedule(electionTimeout+time.Duration(rand.Int63n(int64(electionTimeout))), n.startElection)
}

func (n *node) startElection() {
	n.role, n.leader, n.votedFor, n.votes = candidate, "", n.id, map[string]bool{}
	n.term++
	n.persist(len(n.log))
	n.resetElectionTimer()
	last := n.lastIndex()
	for _, peer := range n.peers {
		n.send(peer, body{Type: "request_vote", Term: n.term, Index: last, IndexTerm: n.termAt(last)})
	}
	n.countVotes()
}

func (n *node) observeTerm(term int) {
	if term > n.term {
		n.term, n.votedFor, n.leader = term, "", ""
		n.persist(len(n.log))
		if n.role == leader {
			n.resetElectionTimer()
		}
		n.role = follower
	}
}

func (n *node) onRequestVote(src string, request body) {
	if n.bug == "lease" && time.Since(n.lastContact) < electionTimeout {
		return // the leader's lease may still be valid
	}
	n.observeTerm(request.Term)
	lastTerm := n.termAt(n.lastIndex())
	isUpToDate := request.IndexTerm > lastTerm ||
		request.IndexTerm == lastTerm && request.Index >= n.lastIndex()
	if n.bug == "length-only" {
		isUpToDate = request.Index >= n.lastIndex()
	}
	granted := request.Term == n.term && isUpToDate && (n.votedFor == "" || n.votedFor == src)
	if granted {
		n.votedFor = src
		n.persist(len(n.log))
		n.resetElectionTimer()
	}
	n.send(src, body{Type: "vote", Term: n.term, Ok: granted})
}

func (n *node) onVote(src string, vote body) {
	n.observeTerm(vote.Term)
	if n.role == candidate && vote.Ok && vote.Term == n.term {
		n.votes[src] = true
		n.countVotes()
	}
}

func (n *node) countVotes() {
	if n.isMajority(func(peer string) bool { return n.votes[peer] }) {
		n.role, n.leader = leader, n.id
		n.nextIndex, n.matchIndex = map[string]int{}, map[string]int{}
		n.confirmed = map[string]time.Duration{}
		for _, peer := range n.peers {
			n.nextIndex[peer] = len(n.log)
		}
		n.heartbeat()
	}
}

func (n *node) heartbeat() {
	n.schedule(heartbeatPeriod, n.heartbeat)
	for _, peer := range n.peers {
		n.replicate(peer)
	}
}

func (n *node) replicate(peer string) {
	next := n.nextIndex[peer]
	n.send(peer, body{
		Type: "append_entries", Term: n.term, Index: next - 1, IndexTerm: n.termAt(next - 1),
		Entries: n.log[next:min(len(n.log), next+maxBatch)], Commit: n.commitIndex,
		Sent: int64(time.Since(n.started)),
	})
}

func (n *node) onAppendEntries(src string, request body) {
	n.observeTerm(request.Term)
	result := body{Type: "append_result", Term: n.term, Index: min(request.Index, len(n.log))}
	if request.Term == n.term {
		n.role, n.leader, n.lastContact = follower, src, time.Now()
		n.resetElectionTimer()
		if n.termAt(request.Index) == request.IndexTerm {
			result.Ok, result.Index, result.Sent = true, n.accept(request), request.Sent
		}
	}
	n.send(src, result)
}

// accept stores the entries of a matching AppendEntries, and returns the index of the last one.
func (n *node) accept(request body) int {
	first, last := request.Index+1, request.Index+len(request.Entries)
	differs := first
	for differs <= last && n.termAt(differs) == request.Entries[differs-first].Term {
		differs++
	}
	if differs <= last || n.bug == "truncate" && last < n.lastIndex() {
		n.log = append(n.log[:differs], request.Entries[differs-first:]...)
		if n.bug == "ack-before-sync" {
			n.send(n.leader, body{Type: "append_result", Term: n.term, Ok: true, Index: last})
		}
		n.persist(differs)
	}
	n.commitIndex = max(n.commitIndex, min(request.Commit, last))
	n.apply()
	return last
}

func (n *node) onAppendResult(src string, result body) {
	n.observeTerm(result.Term)
	if n.role != leader || result.Term != n.term {
		return
	}
	next := n.nextIndex[src]
	if result.Ok {
		n.matchIndex[src] = max(n.matchIndex[src], result.Index)
		n.nextIndex[src] = max(next, result.Index+1)
		n.confirmed[src] = max(n.confirmed[src], time.Duration(result.Sent))
	} else {
		n.nextIndex[src] = max(n.matchIndex[src]+1, min(next, result.Index))
	}
	if n.nextIndex[src] != next && n.nextIndex[src] < len(n.log) {
		n.replicate(src)
	}
	n.commit()
}

func (n *node) commit() {
	for index := n.lastIndex(); index > n.commitIndex; index-- {
		isReplicated := n.isMajority(func(peer string) bool { return n.matchIndex[peer] >= index })
		if isReplicated && (n.termAt(index) == n.term || n.bug == "old-term-commit") {
			n.commitIndex = index
		}
	}
	n.apply()
}

func (n *node) apply() {
	for n.lastApplied < min(n.commitIndex, n.lastIndex()) {
		n.lastApplied++
		applied := n.log[n.lastApplied].Command
		proposed := n.waiting[n.lastApplied]
		delete(n.waiting, n.lastApplied)
		if latest, ok := n.sessions[applied.Client]; ok && applied.ID <= latest {
			continue // the network duplicated a forwarded request
		}
		n.sessions[applied.Client] = applied.ID
		result := n.execute(applied)
		if proposed.Client == applied.Client && proposed.ID == applied.ID {
			n.reply(applied, result)
		}
	}
}

func (n *node) execute(request command) body {
	value, exists := n.values[request.Key]
	switch {
	case request.Op != "write" && !exists:
		return body{Type: "error", Code: 20}
	case request.Op == "read":
		return body{Type: "read_ok", Value: value}
	case request.Op == "cas" && value != request.From:
		return body{Type: "error", Code: 22}
	}
	n.values[request.Key] = request.To
	return body{Type: request.Op + "_ok"}
}

// hasLease reports whether no other leader can exist yet, provided that clocks do not drift.
func (n *node) hasLease() bool {
	return n.termAt(n.commitIndex) == n.term && n.isMajority(func(peer string) bool {
		sent, ok := n.confirmed[peer]
		return ok && time.Since(n.started) < sent+leaseDuration
	})
}

func (n *node) propose(request command) {
	if n.bug == "lease" && request.Op == "read" && n.hasLease() {
		n.reply(request, n.execute(request))
		return
	}
	n.log = append(n.log, entry{n.term, request})
	n.persist(n.lastIndex())
	n.waiting[n.lastIndex()] = request
	n.heartbeat()
	n.commit()
}

func (n *node) onRequest(src string, request body) {
	proposal := command{src, request.MsgID, request.Type, request.Key, request.From, request.To}
	if request.Type == "write" {
		proposal.To = request.Value
	}
	switch {
	case n.role == leader:
		n.propose(proposal)
	case n.leader != "":
		n.send(n.leader, body{Type: "forward", Command: &proposal})
	default:
		n.reply(proposal, body{Type: "error", Code: 11})
	}
}

func (n *node) onInit(src string, request body) {
	n.id = request.NodeID
	for _, id := range request.NodeIDs {
		if id != n.id {
			n.peers = append(n.peers, id)
		}
	}
	n.recover()
	n.resetElectionTimer()
	n.reply(command{Client: src, ID: request.MsgID}, body{Type: "init_ok"})
}

func (n *node) handle(received message) {
	n.Lock()
	defer n.Unlock()
	src, content := received.Src, received.Body
	if n.id == "" && content.Type != "init" {
		return // a peer was faster than this node's init
	}
	switch content.Type {
	case "init":
		n.onInit(src, content)
	case "request_vote":
		n.onRequestVote(src, content)
	case "vote":
		n.onVote(src, content)
	case "append_entries":
		n.onAppendEntries(src, content)
	case "append_result":
		n.onAppendResult(src, content)
	case "forward":
		if n.role == leader {
			n.propose(*content.Command)
		}
	default:
		n.onRequest(src, content)
	}
}

func main() {
	bug := flag.String("bug", "none", "the bug to plant")
	flag.Parse()
	n := &node{
		bug: *bug, started: time.Now(), lastContact: time.Now(), log: make([]entry, 1),
		waiting: map[int]command{}, values: map[int]any{}, sessions: map[string]int{},
	}
	for input := json.NewDecoder(bufio.NewReader(os.Stdin)); input.More(); {
		var received message
		must(input.Decode(&received))
		n.handle(received)
	}
}
