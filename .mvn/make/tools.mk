# Runs the bench's other commands on our solutions, and downloads Maelstrom.

.PHONY: swarm serve play perf maelstrom

# Tests each program under the faults that it claims to tolerate. The search takes TIME seconds in total, or tries RUNS
# seeds per program. SHARD=K/N runs one of N parts, so that several machines can share the work, and writes that
# part's results to target/swarm.
TIME := 60
SWARM_SEED :=
RUNS :=
SHARD :=
SWARMS := echo:echo unique-ids:unique-ids broadcast:broadcast g-counter:g-counter kafka:kafka-log \
	txn-rw-register:txn-rw-register

swarm: build
	@status=0; for each in $(SWARMS); do module="$${each#*:}"; \
	$(BENCH) swarm -w "$${each%:*}" --bin "$$module/target/$$module.jar" --exceptions fail $(if $(SWARM_SEED),--seed $(SWARM_SEED)) \
	$(if $(RUNS),--runs $(RUNS),--time $$(( ($(TIME) + 5) / 6 ))) \
	$(if $(SHARD),--shard $(SHARD) --results "target/swarm/$$module.jsonl") || status=1; done; exit $$status

PORT := 8080
# If the port is in use, the bench's error message suggests PORT= instead of --port.
serve play: export PORT_OPTION := PORT=
serve: build
	@mkdir -p store
	$(BENCH) serve --port $(PORT)

# The playground offers every program in SWARMS, with broadcast first. It opens the first solution named STEP.
playable = -w $(firstword $(subst :, ,$(1))) --bin $(call jar-of,$(lastword $(subst :, ,$(1))))
play: build
	$(BENCH) play --port $(PORT) $(foreach each,$(filter broadcast:%,$(SWARMS)) $(filter-out broadcast:%,$(SWARMS)),\
		$(call playable,$(each))) $(if $(STEP),-- --step $(STEP))

# BESIDE lists other echo nodes to compare, for example: make perf BESIDE='path/to/a/rust/node path/to/a/go/node'
BESIDE :=
perf: $(call built,echo)
	$(BENCH) perf --bin echo/target/echo.jar $(BESIDE:%=--beside %)

# The Maelstrom release that `make maelstrom` downloads.
RELEASE := v0.2.4
RELEASE_URL := https://github.com/jepsen-io/maelstrom/releases/download/$(RELEASE)/maelstrom.tar.bz2
RELEASE_SHA256 := 301ec71d6b12af0d765edb413f5cf5aa1046b5609bd4e31376a0b549548e5799
maelstrom:
	@mkdir -p target
	curl --fail --location --output target/maelstrom.tar.bz2 $(RELEASE_URL)
	@echo '$(RELEASE_SHA256)  target/maelstrom.tar.bz2' | \
		$(if $(call on-path,sha256sum),sha256sum,shasum -a 256) -c - || \
		{ echo "The download does not match the checksum of Maelstrom $(RELEASE), so it was not unpacked." >&2; exit 1; }
	tar -xjf target/maelstrom.tar.bz2
	@sh .mvn/scripts/need-programs.sh maelstrom/maelstrom || true
