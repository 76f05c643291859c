// The network interfaces, from which ID libraries derive a machine's identity. All nodes have the
// same interfaces, because Maelstrom runs them on one machine.

package net

import _ "unsafe" // for go:linkname

//go:linkname lockstepHasInterfaces runtime.lockstepHasInterfaces
var lockstepHasInterfaces bool

//lockstep:replace
func interfaceTable(index int) ([]Interface, error) {
	if !lockstepHasInterfaces {
		return original_interfaceTable(index)
	}
	const up = FlagUp | FlagRunning
	return []Interface{ // the caller selects by index
		{Index: 1, MTU: 65536, Name: "lo", Flags: up | FlagLoopback},
		{Index: 2, MTU: 1500, Name: "eth0", Flags: up | FlagBroadcast, HardwareAddr: HardwareAddr{0, 0, 0x5e, 0, 0x53, 1}},
	}, nil
}

//lockstep:replace
func interfaceAddrTable(only *Interface) ([]Addr, error) {
	if !lockstepHasInterfaces {
		return original_interfaceAddrTable(only)
	}
	all := []Addr{
		&IPNet{IP: IPv4(127, 0, 0, 1), Mask: CIDRMask(8, 32)},
		&IPNet{IP: IPv4(192, 168, 0, 2), Mask: CIDRMask(24, 32)},
	}
	if only == nil {
		return all, nil
	}
	if only.Index < 1 || only.Index > len(all) {
		return nil, errNoSuchInterface
	}
	return all[only.Index-1 : only.Index], nil
}
