# Runs the Makefile's scenarios: chooses the test tool, and applies TIME_LIMIT, DISK, STEP and ARGS to the course's flags.

# ---- The test tool

# The test tool that runs a scenario, in order of preference: the program named by MAELSTROM, the downloaded Maelstrom,
# Maelstrom on the PATH, and the bench. A scenario that simulates, kills or pauses nodes needs the bench, because Maelstrom's
# releases cannot do that. A target that is not a scenario, such as all, needs the bench if any scenario does.
override MAELSTROM := $(call with-home,$(MAELSTROM))
INSTALLED_MAELSTROM := $(or $(wildcard maelstrom/maelstrom),$(call on-path,maelstrom))
argument-words = $(subst =, ,$(subst $(comma), ,$(tool-args)))
needs-bench = $(filter --simulate kill pause,$(argument-words))$(if $(filter $@,$(SCENARIOS)),$(call has-disk,$@),$(DISK))
HARNESS = $(or $(MAELSTROM),$(if $(needs-bench),$(BENCH)),$(INSTALLED_MAELSTROM),$(BENCH))

# An installed bench has another name, so its launcher identifies it.
is-bench = $(shell head -n 200 "$$(command -v $(quoted))" 2> /dev/null | grep -a "^main_class='glomers.bench")
on-bench = $(or $(findstring $(notdir $(BENCH)),$(HARNESS)),$(call is-bench,$(HARNESS)))
HARNESS_NAME = $(if $(on-bench),the test bench,Maelstrom at $(HARNESS))

# Maelstrom's script runs the `java` on the PATH. There may be none, or only the stub of macOS, which needs JAVA_HOME
# if no JDK is registered with the system.
ifneq ($(and $(JDK),$(MAELSTROM)$(INSTALLED_MAELSTROM)),)
export PATH := $(PATH):$(JDK)/bin
ifneq ($(shell [ ! -x /usr/libexec/java_home ] || /usr/libexec/java_home > /dev/null 2>&1 || echo none),)
export JAVA_HOME := $(or $(JAVA_HOME),$(JDK))
endif
endif

# Stops if the test tool is missing, or a program that the tool needs for the given flags.
need-harness = @sh .mvn/scripts/need-programs.sh $(call quoted,$(HARNESS)) $(1)

# ---- The arguments of a test

with-time-limit = $(if $(TIME_LIMIT),$(shell echo '$(1)' | sed 's/--time-limit [0-9]*/--time-limit $(TIME_LIMIT)/'),$(1))

# DISK=1 enables persistence and kills nodes, sometimes all at once. It drops --availability total, because a killed
# node cannot reply. Each run stores its data in a new folder inside the nodes' working directory, which is the
# system's temporary directory.
MODULES_WITHOUT_DISK := echo unique-ids
has-disk = $(and $(DISK),$(filter-out $(MODULES_WITHOUT_DISK),$(call module-of,$(1))))
kills = --nemesis $(if $(findstring partition,$(1)),partition$(comma))kill --nemesis-interval 4 \
	$(if $(on-bench),--max-down all)
with-kills = $(subst --nemesis partition,,$(subst --availability total,,$(1))) $(call kills,$(1))
data-option = $(and $(has-disk),$(if $(filter --data,$(node-args)),,--data glomers/$(1)-$(shell date +%Y%m%dT%H%M%S)))

# ARGS has options for the test tool and, after `--`, for the node. The pattern skips quoted values, which may contain `--` too.
shell-text := ([^'"\\]|\\.|'[^']*'|"([^"\\]|\\.)*")*
cut-at-dashes = sed -E -e :again -e $(call quoted,s/^($(shell-text)) -- .*/\1 /) -e 't again'
tool-args = $(if $(filter --,$(ARGS)),$(shell printf ' %s \n' $(call quoted,$(strip $(ARGS))) | $(cut-at-dashes)),$(ARGS))
node-args = $(wordlist $(words $(tool-args) -- first-node-arg),$(words $(ARGS)),$(ARGS))
has-other-program = $(filter --bin --bin=%,$(tool-args))

# STEP selects a solution, and may be followed by its options. A --step in ARGS overrides it.
selects-our-step = $(if $(has-other-program),,$(STEP))
step-in-args = $(lastword $(patsubst --step=%,%,$(filter --step=%,$(subst --step ,--step=,$(subst ',,$(subst ",,$(node-args)))))))

# These functions take a scenario's target first. The command names even the default step, because reports read it there.
default-step = $(if $(has-other-program),,$(shell sh .mvn/scripts/steps.sh default '$(call module-of,$(1))'))
step-of = $(or $(step-in-args),$(firstword $(STEP)),$(call default-step,$(1)))
test-flags = $(call with-time-limit,$(if $(call has-disk,$(1)),$(call with-kills,$(2)),$(2)))

# A scenario's node options tune only the default step. Another program gets them unless ARGS gives it arguments of its own.
is-rejected = $(and $(filter $(call jar-of,$(module-of)),$(3)),$(shell sh .mvn/scripts/steps.sh rejects $(module-of) $(2)))
step-tuning = $(and $(filter =$(step-of),=$(default-step)),$(if $(is-rejected),,$(2)))
tuning = $(and $(2),$(if $(has-other-program),$(if $(STEP)$(node-args),,$(2)),$(step-tuning)))
node-options = $(if $(step-in-args),,$(addprefix --step ,$(step-of))) $(tuning) $(data-option) $(wordlist 2,$(words $(STEP)),$(STEP))

# Joins the arguments that test our solution, given a scenario's target, its flags, its jar and its node options. The user's
# options come last, so that they win. Those of another program stay first, because --bin may name an interpreter.
with-node-args = $(if $(has-other-program),$(node-args) $(1),$(1) $(node-args))
after-dashes = $(if $(strip $(1)),-- $(1))
arguments = $(strip $(test-flags) --bin $(3) $(tool-args) $(call after-dashes,$(call with-node-args,$(call node-options,$(1),$(4),$(3)))))

# ---- The limits of a test

# A scenario whose challenge has limits sets this variable.
course-limits :=

# The course's limits do not apply to DISK=1, which kills nodes. A variable such as eb-one.limits replaces them, which lets CI ignore
# the latency on a busy machine.
limit-flags = $(and $(course-limits),$(if $(call has-disk,$@),,$(or $($@.limits),$(course-limits))))

# These three functions run the test tool with the given arguments, and show its command.
test-without-limits = $(call word-of-shell,$(HARNESS)) test $(1)

# The bench includes the limits in its verdict, and lists them below it, so the printed command does not repeat their values.
define test-with-limits
@printf '%s\n' $(call quoted,$(test-without-limits)) "make also passes the course's limits, which are listed below, as flags."
@$(call test-without-limits,$(limit-flags) $(1))
endef

# Maelstrom has no limits, so the bench checks the saved run. If Maelstrom saved none, store/latest is still an earlier run.
define test-before-limits
@readlink store/latest > target/latest || true
$(test-without-limits)
@test "$$(readlink store/latest)" = "$$(cat target/latest)" || { \
	printf '\n%s\n' "This verdict covers only correctness. The course also sets these limits:"; \
	$(BENCH) limits store/latest $(limit-flags); }
endef

run-test = $(if $(limit-flags),$(if $(on-bench),$(test-with-limits),$(test-before-limits)),$(test-without-limits))

# ---- One scenario

# Stops if our solution has no step that STEP names.
need-step = $(if $(selects-our-step),@sh .mvn/scripts/steps.sh check $(call module-of,$@) $(call quoted,$(firstword $(STEP))))

# Stops if DISK=1 would pass --data to a step that rejects it. Takes the scenario's flags. Maelstrom starts 5 nodes by default.
node-count = $(lastword $(patsubst --node-count=%,%,$(filter --node-count=%,$(subst --node-count ,--node-count=,$(strip $(1) $(tool-args))))))
need-disk = $(if $(and $(call has-disk,$@),$(if $(has-other-program),,$(filter $(call jar-of,$(call module-of,$@)),$(1)))),\
	@sh .mvn/scripts/steps.sh disk $(call module-of,$@) $(or $(node-count),5) $(call node-options,$@) $(node-args))

# Describes the step that a scenario runs. The simpler steps do not survive the crashes of DISK=1.
describe-step = sh .mvn/scripts/describe-step.sh $(call module-of,$@) $(call quoted,$(call step-of,$@)) \
	'$(if $(call has-disk,$@),,$(call simpler-step-of,$@))'
describe-program = $(if $(has-other-program),echo the program that --bin names in ARGS,$(describe-step))

# A scenario that tunes our solution sets this variable.
solution-options :=

# Separates the course's flags from our program, because DISK adds flags before it, and FILE replaces it.
without-program = $(filter-out --bin %.jar,$(1))

# Names the scenario and the test tool. A reader's own rule has no challenge.
heading = $(if $(call challenge-of,$@),$(call challenge-of,$@) ($@),$@) on $(HARNESS_NAME)

define maelstrom-test
$(need-step)
$(call need-disk,$(1))
$(call need-harness,$(call without-program,$(1)))
@echo "$(heading): $$($(describe-program))" | sh .mvn/scripts/wrap-prose.sh
$(call run-test,$(call arguments,$@,$(call without-program,$(1)),$(filter %.jar,$(1)),$(solution-options)))
endef

# ---- All scenarios

# The list of all scenarios, in the format that `maelstrom-bench suite` reads.
LIST := target/scenarios.txt
limits-column = $(if $(call limits-of,$(1)), | $(call limits-of,$(1)))
listed-arguments = $(call arguments,$(1),$(call flags-of,$(1)),$(call jar-of,$(call module-of,$(1))),$(call node-options-of,$(1)))
entry = $(1) | $(call listed-arguments,$(1))$(if $(call has-disk,$(1)),,$(call limits-column,$(1)))

.PHONY: list all simulate
list: build
	@{ echo '# name | options of test | options of limits'; \
	$(foreach s,$(SCENARIOS),printf '%s\n' $(call quoted,$(call entry,$(s)));) } > $(LIST)

all: list
	$(call need-harness)
	@echo "Running all 15 scenarios on $(HARNESS_NAME). This takes up to 15 minutes."
	$(BENCH) suite $(LIST) --harness $(call word-of-shell,$(HARNESS))

SEEDS := 20
simulate: list
	$(BENCH) suite $(LIST) --simulate --runs $(SEEDS)
