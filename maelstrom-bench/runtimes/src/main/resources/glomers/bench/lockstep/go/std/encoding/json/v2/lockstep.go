package json

import _ "unsafe" // for go:linkname

//go:linkname lockstepRecordParse runtime.lockstepRecordParse
func lockstepRecordParse(data []byte)
