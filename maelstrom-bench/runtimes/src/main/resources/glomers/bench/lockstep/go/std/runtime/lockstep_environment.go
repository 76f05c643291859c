// Keeps the environment off the heap. Its size would otherwise shift the addresses of all objects,
// and with them the order of every map whose keys are pointers.

package runtime

var lockstepEnvironment [4096]string

//lockstep:replace
func goenvs_unix() {
	envs = lockstepEnvironment[:0]
	for index := argc + 1; argv_index(argv, index) != nil; index++ {
		envs = append(envs, gostringnocopy(argv_index(argv, index)))
	}
}

//lockstep:replace
func syscall_runtime_envs() []string { return envs }
