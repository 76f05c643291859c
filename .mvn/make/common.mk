# Settings and functions that all other files use. All these files must work with GNU make 3.81, which macOS has.

# Ignore -j: parallel Maven builds would overwrite each other's files, and parallel scenarios would skew each other's
# measurements.
.NOTPARALLEL:

comma := ,

# Quotes any string as a single shell word.
quoted = '$(subst ','\'',$(1))'
# Quotes a string only if it contains a space or shell syntax, so that printed commands stay readable.
shell-syntax := ' " ` ( ) & ; | < > \ $$
word-of-shell = $(if $(strip $(foreach c,$(shell-syntax),$(findstring $(c),$(1))))$(word 2,$(1)),$(quoted),$(1))

# Expands the tilde in a variable such as FILE=~/Node.java, which zsh, fish and dash pass on as it is.
with-home = $(if $(filter ~/%,$(firstword $(1))),$(HOME)$(patsubst ~/%,/%,$(1)),$(1))

# Finds a program on the PATH. The semicolon makes GNU make 4.2 start a shell, which `command` needs.
on-path = $(shell command -v $(1);)

# Java needs a suitable locale to handle paths that contain non-ASCII characters.
export LC_ALL := $(shell . ./maelstrom-core/src/main/packaging/find-jdk.sh; set_locale; echo "$$LC_ALL")

# Search for JDK 25 or later to run Maven, because the first Java on the PATH may be older.
JDK := $(shell . ./maelstrom-core/src/main/packaging/find-jdk.sh && find_jdk javac && echo "$$jdk")
MAVEN_ENVIRONMENT := JAVA_HOME=$(call quoted,$(JDK))
MVN := mvn --batch-mode --no-transfer-progress

BENCH := maelstrom-bench/target/maelstrom-bench.jar

# The bench's list of scenarios. The targets that cover all scenarios, such as all and help, read it too.
COURSE := maelstrom-bench/course/course.txt
SCENARIOS := $(shell awk -F'|' '/^[0-9]/ { split($$7, words, " "); print words[1] }' $(COURSE))
CHALLENGES := $(shell awk '/^[0-9][a-z]? / { print $$1 }' $(COURSE))
MODULES := $(sort $(shell awk -F'|' '/^[0-9]/ { split($$7, words, " "); print words[2] }' $(COURSE)))

# Lists the targets of the rules in the given makefiles.
targets-in = $(shell sed -n 's/^\([[:alnum:]][^=:]*\):\([^=].*\)\{0,1\}$$/\1/p' $(1) 2> /dev/null)

# Other programs use these variables' names too, so only the targets that run nodes take them from the environment. The Makefile
# has the scenarios, including a reader's own.
NODE_TARGETS := $(call targets-in,$(filter-out .mvn/%,$(MAKEFILE_LIST))) list all simulate swarm play perf
ifeq ($(filter $(NODE_TARGETS),$(MAKECMDGOALS)),)
FILE :=
STEP :=
DISK :=
endif

# These functions look up a scenario by its target, such as mnb. The list's header describes the columns.
column = $(strip $(shell awk -F'|' '/^[0-9]/ && $$7 ~ /^ $(1) / { print $$$(2) }' $(COURSE)))
name-of = $(call column,$(1),1)
challenge-of = $(firstword $(subst -, ,$(call name-of,$(1))))
flags-of = $(call column,$(1),2)
limits-of = $(call column,$(1),3)
title-of = $(call column,$(1),4)
simpler-step-of = $(word 3,$(call column,$(1),7))
node-options-of = $(call column,$(1),8)

# A reader's own rule is not in the list, so its module is the one that it builds.
module-of = $(or $(word 2,$(call column,$(1),7)),$(patsubst need-build-of-%,%,$(firstword $(filter need-build-of-%,$^))))
jar-of = $(1)/target/$(1).jar

.PHONY: $(SCENARIOS) $(CHALLENGES) $(MODULES) scenarios modules

scenarios:
	@echo $(SCENARIOS)

modules:
	@echo $(MODULES)
