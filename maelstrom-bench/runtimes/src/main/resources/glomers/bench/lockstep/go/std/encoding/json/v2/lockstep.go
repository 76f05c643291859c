package json

import (
	"bytes"
	"encoding/json/jsontext"
	_ "unsafe" // for go:linkname
)

//go:linkname lockstepRecordParse runtime.lockstepRecordParse
func lockstepRecordParse(data []byte)

// lockstepRecordNext records the message that a stream is about to decode. The decoder discards its input as it goes,
// so this function first makes it buffer the whole value.
func lockstepRecordNext(in *jsontext.Decoder, state any) {
	if in.StackDepth() > 0 || in.PeekKind() != '{' {
		return
	}
	switch checker := state.(type) { // the decoding reports any error again
	case interface{ CheckNextValue(bool) error }:
		_ = checker.CheckNextValue(false)
	case interface{ CheckNextValue() error }:
		_ = checker.CheckNextValue()
	}
	line, _, _ := bytes.Cut(bytes.TrimSpace(in.UnreadBuffer()), []byte{'\n'})
	lockstepRecordParse(line)
}
