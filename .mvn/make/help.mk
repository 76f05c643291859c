# Lists the targets, and rejects an unknown one.

.DEFAULT_GOAL := help

.PHONY: help
help:
	@echo "Gossip Glomers in Java. Scenarios run on $(HARNESS_NAME)."
	@echo
	@echo "Run our solutions:"
	@echo "  make 3b         Run one scenario (see below); make broadcast runs a module"
	@echo "  make all        Run all 15 scenarios and print a summary (up to 15 minutes)"
	@echo "  make simulate   Simulate all scenarios on virtual time, with $(SEEDS) seeds each"
	@echo "  make swarm      Search for failures in random configurations for $(TIME) s"
	@echo "  make play       Drop messages and crash nodes yourself, in the playground"
	@echo "  make serve      Browse past runs at http://localhost:$(PORT)/"
	@echo "  make perf       Measure the echo node's startup time, memory and throughput"
	@echo "  make maelstrom  Download Maelstrom $(RELEASE) into ./maelstrom"
	@echo
	@echo "Write and check your own solutions:"
	@echo "  make practice   Copy a Java starter for each challenge to ./practice; then run"
	@echo "                  make 3b FILE=practice/MyBroadcast.java"
	@echo "  make install    Put maelstrom-bench on your PATH; in your repository, run"
	@echo "                  maelstrom-bench 3c"
	@echo "  make uninstall  Remove it again"
	@echo
	@echo "Build and test:"
	@echo "  make build      Build all programs (scenarios build what they need)"
	@echo "  make test       Run the unit tests, and check formatting and warnings"
	@echo "  make format     Format the source code"
	@echo "  make site       Build the website in $(SITE)"
	@echo "  make bundle     Build an archive of the bench that needs no installed Java"
	@echo "  make artifacts  Build the libraries for your projects, in target/artifacts"
	@echo "  make javadoc    Generate the API documentation in target/reports/apidocs"
	@echo "  make sbom       Generate the bench's software bill of materials (CycloneDX)"
	@echo "  make clean      Delete the build output, but keep the saved runs in ./store"
	@echo
	@echo "Scenarios, by number or name (the Makefile has their flags):"
	@$(foreach s,$(SCENARIOS),printf '  %-2s  %-15s %s\n' '$(call challenge-of,$(s))' '$(s)' \
		'$(call title-of,$(s))$(if $(findstring --nemesis,$(call flags-of,$(s))),$(comma) with partitions)';)
	@echo
	@echo "Variables:"
	@echo "  STEP=<solution>       Run or play an earlier solution, such as STEP=flood"
	@echo "  FILE=<file>           Check your own node instead of our solution"
	@echo "  DISK=1                Enable persistence and crash nodes (challenges 3 to 6)"
	@echo "  MAELSTROM=<program>   Run scenarios on this copy of Maelstrom"
	@echo "  TIME_LIMIT=<seconds>  Change how long a scenario runs"
	@echo "  ARGS='<flags>'        Add flags, such as ARGS='--simulate --runs 100'"
	@echo "  SEEDS=<number>        Set the number of seeds for make simulate"
	@echo "  TIME=<seconds>        Set the search time for make swarm"
	@echo "  PORT=<number>         Set the port for make play and make serve"
	@echo "  PREFIX=<directory>    Install into this directory instead of ~/.local"
	@echo "  MODULE=<directory>    Limit make test to one module: MODULE=kafka-log"

# `make --always-make` also applies this rule to every source file, so it rejects only the targets that the user named.
.DEFAULT:
	$(if $(filter $@,$(MAKECMDGOALS)),@echo "There is no target '$@'. Run make without arguments to list the targets." >&2; exit 2)
