// These functions read the clock through Now, so that a loop which calls them lets time pass.

package time

//lockstep:replace
func Since(t Time) Duration { return Now().Sub(t) }

//lockstep:replace
func Until(t Time) Duration { return t.Sub(Now()) }
