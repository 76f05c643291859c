// The connection to the bench. The package glomers.bench.lockstep documents the protocol.
//
// The sending functions also run during a panic and in a signal handler, so they neither allocate
// nor store pointers.

package runtime

import "unsafe"

// The descriptor on which the supervisor passes the connection.
const lockstepSocket = 3

var lockstepOutbox, lockstepInbox struct {
	data       [32 << 10]byte
	start, end int
}

// lockstepBeginFrame sends a frame's header. The caller then sends the payload.
func lockstepBeginFrame(kind byte, payloadBytes int) {
	lockstepSendNumber(int64(kind), 1)
	lockstepSendNumber(int64(payloadBytes), 4)
}

// lockstepSendParts sends a frame whose payload is the concatenation of some strings.
func lockstepSendParts(kind byte, parts []string) {
	size := 0
	for _, part := range parts {
		size += len(part)
	}
	lockstepBeginFrame(kind, size)
	for _, part := range parts {
		lockstepSend(part)
	}
}

func lockstepSendNumber(number int64, bytes int) {
	var encoded [8]byte
	for i := range encoded {
		encoded[i] = byte(number >> (56 - 8*i))
	}
	lockstepSend(slicebytetostringtmp(&encoded[8-bytes], bytes))
}

func lockstepSend(data string) {
	outbox := &lockstepOutbox
	for len(data) > 0 {
		if outbox.end == len(outbox.data) {
			lockstepFlush()
		}
		copied := copy(outbox.data[outbox.end:], data)
		outbox.end += copied
		data = data[copied:]
	}
}

func lockstepFlush() {
	outbox := &lockstepOutbox
	wasWaiting := lockstepMonitor.isWaiting.Load()
	lockstepMonitor.isWaiting.Store(true)
	for outbox.start < outbox.end {
		next := unsafe.Pointer(&outbox.data[outbox.start])
		outbox.start += lockstepTransferred(write1(lockstepSocket, next, int32(outbox.end-outbox.start)))
	}
	lockstepMonitor.isWaiting.Store(wasWaiting)
	outbox.start, outbox.end = 0, 0
}

// lockstepTransferred returns how many bytes a read or a write has transferred. It ends the process if
// the bench has closed the connection, which is how the bench kills a node.
func lockstepTransferred(result int32) int {
	if result <= 0 && result != -_EINTR {
		exit(0)
	}
	return int(max(result, 0))
}

// lockstepReceive sends all pending frames, and fills the target with data from the bench.
func lockstepReceive(target []byte) {
	lockstepFlush()
	inbox := &lockstepInbox
	for len(target) > 0 {
		if inbox.start == inbox.end {
			lockstepMonitor.isWaiting.Store(true)
			result := read(lockstepSocket, unsafe.Pointer(&inbox.data), int32(len(inbox.data)))
			lockstepMonitor.isWaiting.Store(false)
			inbox.start, inbox.end = 0, lockstepTransferred(result)
		}
		copied := copy(target, inbox.data[inbox.start:inbox.end])
		inbox.start += copied
		target = target[copied:]
	}
}

func lockstepReceiveNumber(bytes int) int64 {
	var encoded [8]byte
	lockstepReceive(encoded[:bytes])
	number := int64(int8(encoded[0]))
	for _, digit := range encoded[1:bytes] {
		number = number<<8 | int64(digit)
	}
	return number
}

// lockstepRequest sends a frame, and returns the number with which the bench responds.
//
//go:linkname lockstepRequest
func lockstepRequest(kind byte, payload string) int64 {
	lockstepBeginFrame(kind, len(payload))
	lockstepSend(payload)
	return lockstepReceiveNumber(8)
}

// lockstepOutput sends what the program writes to STDOUT (1) or STDERR (2).
func lockstepOutput(descriptor int, data []byte) {
	kind := byte('o')
	if descriptor == 2 {
		kind = 'e'
	}
	lockstepBeginFrame(kind, len(data))
	lockstepSend(slicebytetostringtmp(unsafe.SliceData(data), len(data)))
}

// write prints panics and the output of println. It does not buffer, because an exit may follow.
//
//lockstep:replace
//go:nosplit
func write(descriptor uintptr, data unsafe.Pointer, size int32) int32 {
	if descriptor != 1 && descriptor != 2 {
		return write1(descriptor, data, size)
	}
	systemstack(func() {
		lockstepOutput(int(descriptor), unsafe.Slice((*byte)(data), size))
		lockstepFlush()
	})
	return size
}
