# Lists the targets, and rejects an unknown one.

.DEFAULT_GOAL := help

.PHONY: help
help:
	@echo "Gossip Glomers in Java. Scenarios run on $(HARNESS_NAME)."
	@echo
	@echo "Run our solutions:"
	@echo "  make 3b         Run one challenge (see the list below)"
	@echo "  make all        Run all 15 scenarios and print a summary (up to 15 minutes)"
	@echo "  make simulate   Simulate all scenarios on virtual time, with $(SEEDS) seeds each"
	@echo "  make swarm      Search for failures in random configurations for $(TIME) s"
	@echo "  make play       Open the playground, where you drop messages and crash nodes yourself"
	@echo "  make serve      Browse past runs at http://localhost:$(PORT)/"
	@echo "  make perf       Measure the echo node's startup time, memory and throughput"
	@echo "  make maelstrom  Download Maelstrom $(RELEASE) into ./maelstrom"
	@echo
	@echo "Write and check your own solutions:"
	@echo "  make practice   Copy a Java starter for each challenge to ./practice; then run make 3b FILE=practice/MyBroadcast.java"
	@echo "  make install    Put maelstrom-bench on your PATH; then run maelstrom-bench 3c in your repository"
	@echo "  make uninstall  Remove it again"
	@echo
	@echo "Build and test:"
	@echo "  make build      Build all programs (scenarios build what they need automatically)"
	@echo "  make test       Run the unit tests, and check the formatting and the compiler warnings"
	@echo "  make format     Format the source code"
	@echo "  make site       Build the lessons and the playground as a static website in $(SITE)"
	@echo "  make bundle     Build a standalone archive of the bench that needs no installed Java"
	@echo "  make artifacts  Build the libraries for use in your own projects, in target/artifacts"
	@echo "  make javadoc    Generate the API documentation in target/reports/apidocs"
	@echo "  make sbom       Generate the bench's software bill of materials (CycloneDX)"
	@echo "  make clean      Delete the build output, but keep the saved runs in ./store"
	@echo
	@echo "Scenarios and their flags. Select one by number (make 3b) or name (make mnb), or run a whole module (make broadcast):"
	@$(foreach s,$(SCENARIOS),printf '  %-2s  %-15s %s\n' '$(call challenge-of,$(s))' '$(s)' \
		'$(call with-time-limit,$(call flags-of,$(s)))';)
	@echo
	@echo "Variables:"
	@echo "  STEP=<solution>       Run or play an earlier solution, such as STEP=flood"
	@echo "  FILE=<file>           Check your own node instead of our solution, on the test bench unless MAELSTROM is set"
	@echo "  DISK=1                Enable persistence and crash nodes (challenges 3 to 6)"
	@echo "  MAELSTROM=<program>   Run scenarios on this copy of Maelstrom"
	@echo "  TIME_LIMIT=<seconds>  Change how long a scenario runs"
	@echo "  ARGS='<flags>'        Add flags to a scenario, such as ARGS='--simulate --runs 100'"
	@echo "  SEEDS=<number>        Set the number of seeds for make simulate"
	@echo "  TIME=<seconds>        Set the search time for make swarm"
	@echo "  PORT=<number>         Set the port for make play and make serve"
	@echo "  PREFIX=<directory>    Install into this directory instead of ~/.local"
	@echo "  MODULE=<directory>    Limit make test to one module, such as MODULE=kafka-log"

# `make --always-make` also applies this rule to every source file, so it rejects only the targets that the user named.
.DEFAULT:
	$(if $(filter $@,$(MAKECMDGOALS)),@echo "There is no target '$@'. Run make without arguments to list the targets." >&2; exit 2)
