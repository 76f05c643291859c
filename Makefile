# Run `make` without arguments to list the targets.
#
# A scenario runs on Maelstrom if it is installed, and otherwise on this project's test bench. Both accept the same
# command line.

.DEFAULT_GOAL := help

# Ignore -j: parallel Maven builds would overwrite each other's files, and parallel scenarios would skew each other's
# measurements.
.NOTPARALLEL:

# Quotes any string as a single shell word.
quoted = '$(subst ','\'',$(1))'
# Quotes a string only if it contains a space or shell syntax, so that printed commands stay readable.
shell-syntax := ' " ` ( ) & ; | < > \ $$
word-of-shell = $(if $(strip $(foreach c,$(shell-syntax),$(findstring $(c),$(1))))$(word 2,$(1)),$(quoted),$(1))

# Finds a program on the PATH. The semicolon makes GNU make 4.2 start a shell, which `command` needs.
on-path = $(shell command -v $(1);)

# Java needs a suitable locale to handle paths that contain non-ASCII characters.
export LC_ALL := $(shell . ./maelstrom-core/src/main/packaging/find-jdk.sh; set_locale; echo "$$LC_ALL")

# Search for JDK 25 or later to run Maven, because the first Java on the PATH may be older.
JDK := $(shell . ./maelstrom-core/src/main/packaging/find-jdk.sh && find_jdk javac && echo "$$jdk")
MVN := JAVA_HOME=$(call quoted,$(JDK)) mvn --batch-mode --no-transfer-progress --threads 2

# Runs Maven and prints only its progress, its errors and the compiler's warnings.
build-with = @$(MVN) $(1) | { status=1; while read -r line; do case "$$line" in \
	*' Building '*']') echo "  $${line\#* Building }" ;; \
	'[ERROR]'* | '[WARNING]'*.java:*) echo "$$line" >&2 ;; \
	*'BUILD SUCCESS') status=0 ;; \
	esac; done; exit $$status; }

BENCH := maelstrom-bench/target/maelstrom-bench.jar

# The Maelstrom release that `make maelstrom` downloads.
RELEASE := v0.2.4
RELEASE_URL := https://github.com/jepsen-io/maelstrom/releases/download/$(RELEASE)/maelstrom.tar.bz2
RELEASE_SHA256 := 301ec71d6b12af0d765edb413f5cf5aa1046b5609bd4e31376a0b549548e5799

# The test tool that runs a scenario, in order of preference: the program named by MAELSTROM, the downloaded Maelstrom,
# Maelstrom on the PATH, and the bench. A scenario that simulates, kills or pauses nodes needs the bench, because Maelstrom's
# releases cannot do that. A target that is not a scenario, such as all, needs the bench if any scenario does.
INSTALLED_MAELSTROM := $(or $(wildcard maelstrom/maelstrom),$(call on-path,maelstrom))
argument-words = $(subst =, ,$(subst $(comma), ,$(ARGS)))
needs-bench = $(filter --simulate kill pause,$(argument-words))$(if $($@.module),$(call has-disk,$@),$(DISK))
HARNESS = $(or $(MAELSTROM),$(if $(needs-bench),$(BENCH)),$(INSTALLED_MAELSTROM),$(BENCH))
HARNESS_NAME = $(if $(filter $(BENCH),$(HARNESS)),the test bench,Maelstrom at $(HARNESS))

# ---------------------------------------------------------------------------------------- scenarios

# The course's list defines every scenario and its target. Its header describes the columns.
COURSE := maelstrom-bench/course/course.txt

course-names := $(shell awk '/^[0-9]/ { print $$1 }' $(COURSE))
# Returns a column of a scenario's line in the list.
course-column = $(strip $(shell awk -F'|' '$$1 == "$(1) " { print $$$(2) }' $(COURSE)))
with-time-limit = $(if $(TIME_LIMIT),$(shell echo '$(1)' | sed 's/--time-limit [0-9]*/--time-limit $(TIME_LIMIT)/'),$(1))

# Defines a target from its name, the scenario's name and the scenario's column 7.
SCENARIOS :=
define scenario
SCENARIOS += $(1)
$(1).name := $(2)
$(1).challenge := $(firstword $(subst -, ,$(2)))
$(1).module := $(word 2,$(3))
$(1).simpler := $(word 3,$(3))
$(1).flags = $$(call with-time-limit,$$(call course-column,$(2),2))
$(1).limits = $$(call course-column,$(2),3)
$(1).options = $$(call course-column,$(2),8)
endef
define-scenario = $(eval $(call scenario,$(firstword $(2)),$(1),$(2)))
$(foreach name,$(course-names),$(call define-scenario,$(name),$(call course-column,$(name),7)))

# DISK=1 enables persistence and kills nodes, sometimes all at once. It drops --availability total, because a killed
# node cannot reply. Each run stores its data in a new folder inside the nodes' working directory, which is the
# system's temporary directory.
DISK :=
STORING := broadcast g-counter kafka-log txn-rw-register
has-disk = $(and $(DISK),$(filter $(STORING),$($(1).module)))
comma := ,
kills = --nemesis $(if $(findstring partition,$(1)),partition$(comma))kill --nemesis-interval 4 \
	$(if $(findstring $(notdir $(BENCH)),$(HARNESS)),--max-down all)
with-kills = $(subst --nemesis partition,,$(subst --availability total,,$(1))) $(call kills,$(1))
flags = $(if $(call has-disk,$(1)),$(call with-kills,$($(1).flags)),$($(1).flags))
limits = $(if $(call has-disk,$(1)),,$($(1).limits))

# ARGS appends options for the test tool, for example ARGS='--simulate --seed 7'.
# STEP selects an earlier solution. The scenario's node options apply only to the final solution.
STEP :=
node-options = $(if $(STEP),--step $(STEP),$($(1).options)) \
	$(if $(call has-disk,$(1)),--data glomers/$(1)-$(shell date +%Y%m%dT%H%M%S))
arguments = $(strip $(call flags,$(1)) --bin $($(1).module)/target/$($(1).module).jar $(ARGS) \
	$(if $(strip $(call node-options,$(1))),-- $(call node-options,$(1))))

# Describes the step that a scenario runs. The simpler steps do not survive the crashes of DISK=1.
describe-step = sh .mvn/scripts/describe-step.sh $($(1).module) $(call quoted,$(STEP)) \
	'$(if $(call has-disk,$(1)),,$($(1).simpler))'
describe-program = $(if $(filter --bin --bin=%,$(ARGS)),echo the program that --bin names in ARGS,$(describe-step))

# Runs a command only if the scenario saved a run. A simulation with --runs may save none, and store/latest then still
# points to an earlier run.
if-it-left-a-run = test "$$(readlink store/latest)" = "$$(cat target/latest)" || $(1)

# Runs the test tool with the given arguments, and then checks the scenario's limits.
define run-scenario
@readlink store/latest > target/latest || true
$(call word-of-shell,$(HARNESS)) test $(1)
$(if $(call limits,$@),$(call if-it-left-a-run,$(BENCH) limits store/latest $(call limits,$@)))
endef

.PHONY: $(SCENARIOS)
$(foreach s,$(SCENARIOS),$(eval $(s): target/built-bench target/built-$($(s).module)))

# FILE names the reader's own node, which replaces our solution. The bench compiles and simulates it, so an edit needs
# no Maven build, and a check takes seconds. One check covers all scenarios of a challenge. If MAELSTROM is set too,
# the bench only builds the node, and each scenario runs on that Maelstrom.
FILE :=
ifneq ($(FILE),)
ifneq ($(STEP)$(DISK),)
$(error STEP and DISK apply to our solutions, and cannot be combined with FILE)
endif
ifneq ($(filter list all simulate swarm play perf,$(MAKECMDGOALS)),)
$(error make $(MAKECMDGOALS) runs our solutions. To check your file, name its challenge, as in: make 3b FILE=$(call word-of-shell,$(FILE)))
endif
endif

ifneq ($(and $(FILE),$(MAELSTROM)),)
$(SCENARIOS):
	@$(find-harness)
	@echo "$($@.challenge) ($@) on $(HARNESS_NAME): your file "$(call quoted,$(FILE))
	@$(call quoted,$(JDK))/bin/java -cp $(BENCH) glomers.bench.project.StartScript $($@.challenge) $(call quoted,$(FILE)) target/your-$@
	$(call run-scenario,$(strip $($@.flags) --bin target/your-$@ $(ARGS)))
else ifneq ($(FILE),)
CHECKS := $(sort $(foreach s,$(SCENARIOS),check-$($(s).challenge)))
.PHONY: $(CHECKS)
$(foreach s,$(SCENARIOS),$(eval $(s): check-$($(s).challenge)))
$(CHECKS): check-%:
	@echo "$* on the test bench: your file "$(call quoted,$(FILE))
	$(BENCH) $* $(call word-of-shell,$(FILE)) $(strip $(if $(TIME_LIMIT),--time-limit $(TIME_LIMIT)) $(ARGS))
else
$(SCENARIOS):
	@$(find-harness)
	@echo "$($@.challenge) ($@) on $(HARNESS_NAME): $$($(call describe-program,$@))"
	$(call run-scenario,$(call arguments,$@))
endif

jackson-version = $(shell sed -n 's,.*<jackson.version>\(.*\)<.*,\1,p' pom.xml)

# Copies each challenge's starter to ./practice, which Git ignores. An existing file is the reader's work, and is kept.
.PHONY: practice
practice:
	@mkdir -p practice
	@for starter in $(foreach s,$(SCENARIOS),$($(s).challenge):$(wildcard $($(s).module)/starter/*.java)); do \
	copy="practice/$${starter##*/}"; [ "$$copy" != "$$previous" ] || continue; previous=$$copy; \
	if [ -e "$$copy" ] || [ -L "$$copy" ]; then action=Kept; else action=Created; cp "$${starter#*:}" "$$copy" || exit; fi; \
	printf '%-7s %-29s Check it with: make %s FILE=%s\n' "$$action" "$$copy" "$${starter%%:*}" "$$copy"; done
	@[ -e practice/glomers ] || [ -L practice/glomers ] || ln -s ../maelstrom-core/src/main/java/glomers practice/glomers
	@[ -e practice/pom.xml ] || sed 's/JACKSON_VERSION/$(jackson-version)/' maelstrom-core/src/main/packaging/practice-pom.xml > practice/pom.xml
	@echo "For completion and core's sources, open the folder practice in your IDE."

# Aliases: a challenge number runs that challenge, and a module name runs all of the module's scenarios.
.PHONY: $(sort $(foreach s,$(SCENARIOS),$($(s).challenge) $($(s).module)))
$(foreach s,$(SCENARIOS),$(eval $($(s).challenge) $($(s).module): $(s)))

# The list of all scenarios, in the format that `maelstrom-bench suite` reads.
LIST := target/scenarios.txt
entry = $(1) | $(call arguments,$(1))$(if $(call limits,$(1)), | $(call limits,$(1)))

.PHONY: list all simulate
list: build
	@{ echo '# name | options of test | options of limits'; \
	$(foreach s,$(SCENARIOS),printf '%s\n' $(call quoted,$(call entry,$(s)));) } > $(LIST)

all: list
	@$(find-harness)
	@echo "Running all 15 scenarios on $(HARNESS_NAME). This takes up to 15 minutes."
	$(BENCH) suite $(LIST) --harness $(call word-of-shell,$(HARNESS))

SEEDS := 20
simulate: list
	$(BENCH) suite $(LIST) --simulate --runs $(SEEDS)

# Tests each program under the faults that it claims to tolerate. The search takes TIME seconds in total, or tries RUNS
# seeds per program. SHARD=K/N runs one of N parts, so that several machines can share the work, and writes that
# part's results to target/swarm.
TIME := 60
SWARM_SEED :=
RUNS :=
SHARD :=
SWARMS := echo:echo unique-ids:unique-ids broadcast:broadcast g-counter:g-counter kafka:kafka-log \
	txn-rw-register:txn-rw-register

.PHONY: swarm
swarm: build
	@status=0; for each in $(SWARMS); do module="$${each#*:}"; \
	$(BENCH) swarm -w "$${each%:*}" --bin "$$module/target/$$module.jar" --exceptions fail $(if $(SWARM_SEED),--seed $(SWARM_SEED)) \
	$(if $(RUNS),--runs $(RUNS),--time $$(( ($(TIME) + 5) / 6 ))) \
	$(if $(SHARD),--shard $(SHARD) --results "target/swarm/$$module.jsonl") || status=1; done; exit $$status

# ------------------------------------------------------------------------------------- other targets

.PHONY: help build install uninstall test format format-check javadoc sbom bundle artifacts scenarios modules clean perf serve play maelstrom site need-jdk

help: ## Show this help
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
	@$(foreach s,$(SCENARIOS),printf '  %-2s  %-15s %s\n' '$($(s).challenge)' '$(s)' '$(strip $($(s).flags))';)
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

find-harness = command -v $(call quoted,$(HARNESS)) >/dev/null || { echo "Cannot find $(HARNESS). Set MAELSTROM to the path of\
 Maelstrom's script, unset it to use the test bench, or download Maelstrom with: make maelstrom" >&2; exit 1; }; \
	sh .mvn/scripts/need-programs.sh $(call quoted,$(HARNESS)) $($@.flags)

need-jdk:
	@sh .mvn/scripts/need-jdk.sh

MODULES := $(sort $(foreach s,$(SCENARIOS),$($(s).module)))

# Lists the POMs and main sources below the given folders. Directories are listed too, because deleting a file changes only
# its directory.
sources-in = $(shell find $(1) \( -path maelstrom-bench/web -o -path '*/src/test' -o -name target \) -prune \
	-o \( -path '*/src/main*' -o -name pom.xml \) -print)
CORE_SOURCES := pom.xml .mvn/scripts/train.sh $(call sources-in,maelstrom-core)
# The playground includes the lessons.
BENCH_SOURCES := $(CORE_SOURCES) $(call sources-in,maelstrom-bench) $(COURSE) $(MODULES:%=%/README.md) kafka-log/raft.md
BUILT_MODULES := $(MODULES:%=target/built-%)

# Only this complete build trains the bench's ahead-of-time cache, so it runs again if another build replaced the bench's jar.
target/built: $(BENCH_SOURCES) $(wildcard $(BENCH)) | need-jdk
	@echo "Building all programs. This takes about a minute, or up to three minutes the first time."
	$(call build-with,package -DskipTests)
	@mkdir -p target && touch target/built-bench $(BUILT_MODULES) $@

target/built-bench: $(BENCH_SOURCES) | need-jdk
	@echo "Building the bench. This takes about 30 seconds, or up to two minutes the first time."
	$(call build-with,package -Dmaven.test.skip --projects maelstrom-bench/cli --also-make)
	@mkdir -p target && touch $@

$(foreach module,$(MODULES),$(eval target/built-$(module): $$(call sources-in,$(module))))
$(BUILT_MODULES): target/built-%: $(CORE_SOURCES) | need-jdk
	@echo "Building $*."
	$(call build-with,package -Dmaven.test.skip --projects $* --also-make)
	@mkdir -p target && touch $@

build: target/built $(BUILT_MODULES)

PREFIX ?= $(HOME)/.local
install: build
	@sh maelstrom-bench/cli/src/main/packaging/install.sh $(call quoted,$(PREFIX)) $(BENCH)

uninstall:
	@sh maelstrom-bench/cli/src/main/packaging/install.sh --remove $(call quoted,$(PREFIX))

# MODULE limits the tests to one Maven module, such as kafka-log. Its dependencies are compiled but not tested.
classes-of = $(shell cd $(1)/src/test/java && find . -name '*Test.java' | sed 's,^\./,,' | paste -s -d , -)
test: need-jdk
	$(MVN) test $(if $(MODULE),--projects $(MODULE) --also-make -DexcludedGroups=integration -Dsimulated.maxSeeds=1 \
		-Dtest=$(call classes-of,$(MODULE)),-Pstrict spotless:check forbiddenapis:check)

# Limits Javadoc to the types that maelstrom-bench/docs/api.md lists. The phase before the goal builds the jars, without
# which the goal would compile everything again.
only-api = "-Dapi.sources=$$(paste -s -d , .mvn/api-sources.txt)"
javadoc: need-jdk
	$(MVN) --quiet process-test-classes javadoc:aggregate $(only-api)
	@echo "See target/reports/apidocs/index.html"

# Writes the bench's software bill of materials to maelstrom-bench/target/sbom.
sbom: need-jdk
	$(MVN) --quiet package -DskipTests cyclonedx:makeBom --projects maelstrom-bench/cli --also-make

# The bundle includes the course's scenarios as a list for `suite`. Each scenario starts the user's ./run.sh with the
# challenge number, such as 3a.
course-entry = $($(1).name) | $(strip $($(1).flags)) --bin ./run.sh -- $($(1).challenge)$(if \
	$($(1).limits), | $($(1).limits))
bundle: build
	@{ $(foreach s,$(SCENARIOS),printf '%s\n' $(call quoted,$(call course-entry,$(s)));) } > target/course.txt
	@maelstrom-bench/cli/src/main/packaging/bundle.sh

# Writes the libraries, with sources, Javadoc and POMs, as a Maven repository. For a release, set REPOSITORY to the
# GitHub <owner>/<name>, which is recorded in the POMs.
ARTIFACTS := $(CURDIR)/target/artifacts
REPOSITORY := local/gossip-glomers
artifacts: need-jdk
	$(MVN) --quiet deploy -Prelease $(only-api) -Dmaven.test.skip -Dmaven.install.skip -Drepository=$(call quoted,$(REPOSITORY)) \
		-DaltDeploymentRepository=$(call quoted,libraries::file:$(ARTIFACTS)) \
		--projects maelstrom-bench/cli,:maelstrom-wasm --also-make
	@echo "The libraries are in $(ARTIFACTS). To use them, add the following to your POM:"
	@echo "  <repositories><repository><id>glomers</id><url>file://$(ARTIFACTS)</url></repository></repositories>"
	@echo "  <dependency><groupId>glomers</groupId><artifactId>maelstrom-core</artifactId><version>$$(.ci/version)</version></dependency>"

format: need-jdk
	$(MVN) --quiet -Psite spotless:apply

format-check: need-jdk
	$(MVN) --quiet -Psite spotless:check

scenarios:
	@echo $(SCENARIOS)

modules:
	@echo $(MODULES)

PORT := 8080
# If the port is in use, the bench's error message suggests PORT= instead of --port.
serve play: export PORT_OPTION := PORT=
serve: build
	@mkdir -p store
	$(BENCH) serve --port $(PORT)

# The playground offers every program in SWARMS, with broadcast first. It opens the first solution named STEP.
jar = $(lastword $(subst :, ,$(1)))/target/$(lastword $(subst :, ,$(1))).jar
playable = -w $(firstword $(subst :, ,$(1))) --bin $(call jar,$(1))
play: build
	$(BENCH) play --port $(PORT) $(foreach each,$(filter broadcast:%,$(SWARMS)) $(filter-out broadcast:%,$(SWARMS)),\
		$(call playable,$(each))) $(if $(STEP),-- --step $(STEP))

# Compiles the solutions and the playground to JavaScript, and generates the website.
SITE := maelstrom-bench/web/target/site
site: need-jdk
	@command -v npm >/dev/null || { echo "The website needs Node.js 20 or later, with npm. Install it, and try again." >&2; exit 1; }
	@echo "Building the website. This takes a few minutes."
	$(MVN) --quiet process-test-classes -Psite -Dmaven.test.skip --projects maelstrom-bench/web --also-make
	@echo "See $(SITE)/index.html"

# BESIDE lists other echo nodes to compare, for example: make perf BESIDE='path/to/a/rust/node path/to/a/go/node'
BESIDE :=
perf: target/built-bench target/built-echo
	$(BENCH) perf --bin echo/target/echo.jar $(BESIDE:%=--beside %)

maelstrom:
	@mkdir -p target
	curl --fail --location --output target/maelstrom.tar.bz2 $(RELEASE_URL)
	@echo '$(RELEASE_SHA256)  target/maelstrom.tar.bz2' | \
		$(if $(call on-path,sha256sum),sha256sum,shasum --algorithm 256) --check - || \
		{ echo "The download does not match the checksum of Maelstrom $(RELEASE), so it was not unpacked." >&2; exit 1; }
	tar --extract --bzip2 --file target/maelstrom.tar.bz2
	@sh .mvn/scripts/need-programs.sh maelstrom/maelstrom || true

clean:
	rm -rf target */target maelstrom-core/*/target maelstrom-bench/*/target .mvn/javac.jsa

# `make --always-make` also applies this rule to every source file, so it rejects only the targets that the user named.
.DEFAULT:
	$(if $(filter $@,$(MAKECMDGOALS)),@echo "There is no target '$@'. Run make without arguments to list the targets." >&2; exit 2)
