package maps

import _ "unsafe" // for go:linkname

//go:linkname lockstepYieldInUpdate runtime.lockstepYieldInUpdate
func lockstepYieldInUpdate()
