// Finds the lines of the program's own source on goroutine stacks.

package runtime

import (
	"internal/abi"
	"internal/bytealg"
)

// A lockstepLine is a line of the program's own source. The zero value stands for any other code.
type lockstepLine struct {
	file   string // without its directory
	number int
}

// String returns a line as in "main.go:42", or an empty string for the zero value.
func (line lockstepLine) String() string {
	if line.file == "" {
		return ""
	}
	var digits [20]byte
	return line.file + ":" + string(itoa(digits[:], uint64(line.number)))
}

// lockstepOwnLine returns the innermost own line among the calls that are inlined at an address.
func lockstepOwnLine(function funcInfo, address uintptr) lockstepLine {
	unwinder, frame := newInlineUnwinder(function, address)
	for ; frame.valid(); frame = unwinder.next(frame) {
		if file, number := unwinder.fileLine(frame); lockstepIsOwn(unwinder.srcFunc(frame).name(), file) {
			return lockstepLine{file[bytealg.LastIndexByteString(file, '/')+1:], number}
		}
	}
	return lockstepLine{}
}

// lockstepIsOwn excludes the standard library, generated wrappers and dependencies.
func lockstepIsOwn(function, file string) bool {
	thisFile := lockstepFileAt(abi.FuncPCABIInternal(lockstepIsOwn))
	standardLibrary := thisFile[:len(thisFile)-len("runtime/lockstep_stacks.go")]
	// A folder that also contains the main function is above the project, and marks no dependency.
	below, mainFile := file, lockstepFileAt(abi.FuncPCABIInternal(main_main))
	for end := 0; end < len(file) && end < len(mainFile) && file[end] == mainFile[end]; end++ {
		if file[end] == '/' {
			below = file[end:]
		}
	}
	return lockstepHasPrefix(file, "/") && !lockstepHasPrefix(file, standardLibrary) &&
		!lockstepIsInModuleCache(below) && !lockstepContains(below, "/vendor/") &&
		!lockstepHasPrefix(function, "github.com/jepsen-io/maelstrom/")
}

func lockstepFileAt(address uintptr) string {
	file, _ := funcline1(findfunc(address), address, false)
	return file
}

// lockstepIsInModuleCache returns whether a path has a module's version, as in "uuid@v1.6.0/".
func lockstepIsInModuleCache(file string) bool {
	for start := range len(file) - len("@v1") {
		if lockstepHasPrefix(file[start:], "@v") && '0' <= file[start+2] && file[start+2] <= '9' {
			return true
		}
	}
	return false
}

func lockstepIsInRuntime(function funcInfo) bool {
	name := funcname(function)
	return lockstepHasPrefix(name, "runtime.") || lockstepHasPrefix(name, "internal/runtime/")
}

func lockstepHasPrefix(text, prefix string) bool {
	return len(text) >= len(prefix) && text[:len(prefix)] == prefix
}

func lockstepContains(text, part string) bool {
	for start := range len(text) {
		if lockstepHasPrefix(text[start:], part) {
			return true
		}
	}
	return false
}

// lockstepFirstOwnLine returns the innermost own line of a stack.
func lockstepFirstOwnLine(stack *unwinder) lockstepLine {
	for ; stack.valid(); stack.next() {
		if line := lockstepOwnLine(stack.frame.fn, stack.symPC()); line.file != "" {
			return line
		}
	}
	return lockstepLine{}
}

// The buffer for a stack. On a goroutine's own stack, it could make that stack grow.
var lockstepAddresses [48]uintptr

// lockstepSendCalls sends a call event for each return address. Each inlined call has an address of
// its own.
func lockstepSendCalls(addresses []uintptr, includesLibraries bool) {
	for _, address := range addresses {
		if !findfunc(address).valid() {
			continue
		}
		unwinder, frame := newInlineUnwinder(findfunc(address), address-1)
		function := unwinder.srcFunc(frame).name()
		if file, line := unwinder.fileLine(frame); lockstepIsOwn(function, file) {
			lockstepSendEvent("call", uint64(line), function, file)
		} else if includesLibraries {
			lockstepSendEvent("call", 0, function, "")
		}
	}
}

// lockstepSendStacks replies to the bench's query for the blocked goroutines.
func lockstepSendStacks() {
	for _, goroutine := range allgs {
		if readgstatus(goroutine) == _Gwaiting && !isSystemGoroutine(goroutine, false) {
			lockstepSendCalls(lockstepAddresses[:gcallers(goroutine, 0, lockstepAddresses[:])], true)
			lockstepSendEvent("wait", goroutine.goid, "", "")
		}
	}
	lockstepBeginFrame('b', 0)
}
