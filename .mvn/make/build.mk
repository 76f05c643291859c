# The targets that run Maven, and the installation of the bench.

.PHONY: build install uninstall test format format-check javadoc sbom bundle artifacts site clean need-jdk valid-variables

# The assignments on the command line, as shell words. They are listed before the other files override some of them.
assignment-of = $(if $(filter command,$(origin $(1))),$(call quoted,$(1)=$(strip $($(1)))))
ASSIGNMENTS := $(strip $(foreach name,$(sort $(.VARIABLES)),$(call assignment-of,$(name))))

# make accepts any existing file as a goal, so the targets are read from the rules, which include a reader's own. The goals are
# checked only if one of them tests our solutions, whose verdict a reader could take for that of the file.
TESTING_TARGETS := $(SCENARIOS) $(CHALLENGES) $(MODULES) all simulate swarm
known-targets = $(if $(filter $(TESTING_TARGETS),$(MAKECMDGOALS)),$(TESTING_TARGETS) $(call targets-in,$(MAKEFILE_LIST)),$(MAKECMDGOALS))

# Rejects a wrong command line before anything is built. A scenario checks STEP and MAELSTROM itself, and the bench checks FILE
# and ARGS.
reject-step = @echo "Each module has its own steps. Name a scenario: make 3c STEP=flood" >&2; exit 2
valid-variables:
	@sh .mvn/scripts/check-command.sh $(call quoted,$(known-targets)) $(foreach goal,$(MAKECMDGOALS),$(call quoted,$(goal))) $(ASSIGNMENTS)
	@sh .mvn/scripts/check-variables.sh $(ASSIGNMENTS) $(call quoted,DISK=$(strip $(DISK)))
	$(if $(and $(selects-our-step),$(filter all simulate,$(MAKECMDGOALS))),$(reject-step))

need-jdk: valid-variables
	@$(if $(JDK),,. ./maelstrom-core/src/main/packaging/find-jdk.sh; ask_for_jdk "The build"; exit 1)

# Runs Maven once no other build of this checkout is running. build.sh takes the same lock.
locked-mvn = . .mvn/scripts/build-lock.sh && acquire_build_lock && $(MAVEN_ENVIRONMENT) $(MVN)

# A scenario needs the bench and its module's program. A reader's FILE replaces that program.
built = need-build-of-$(if $(FILE),bench,$(1))

CORE_SOURCES := pom.xml .mvn/scripts/train.sh $(foreach dir,maelstrom-core maelstrom-core/codecs,$(dir)/pom.xml $(dir)/src/main)
# The playground includes the lessons. The shell lists the modules, because the wildcard function of make 3.81 can crash.
BENCH_POMS := $(filter-out %/web/pom.xml,$(filter maelstrom-bench/%.xml,$(shell echo maelstrom-bench/pom.xml maelstrom-bench/*/pom.xml)))
BENCH_SOURCES := $(BENCH_POMS) $(BENCH_POMS:pom.xml=src/main) $(COURSE) $(MODULES:%=%/README.md) kafka-log/raft.md

# The modules that a reader has added to pom.xml.
POM_MODULES = $(shell tr '<' '\n' < pom.xml | sed -n 's,^module> *\([[:alnum:]_./-]*\) *$$,\1,p')
OWN_MODULES = $(filter-out $(MODULES) maelstrom-core maelstrom-core/% maelstrom-bench,$(POM_MODULES))
OWN_SOURCES = $(foreach dir,$(OWN_MODULES),$(dir)/pom.xml $(dir)/src/main)

# `make --always-make` deletes the records.
always-make = $(if $(findstring B,$(filter-out --%,$(MFLAGS))),rm -f $(1:%=target/built-%);)
environment = $(foreach name,MODULES BENCH CORE_SOURCES BENCH_SOURCES OWN_SOURCES MVN,$(name)=$(call quoted,$($(name))))
build-programs = @$(always-make) $(environment) $(MAVEN_ENVIRONMENT) sh .mvn/scripts/build.sh $(1)

need-build-of-%: need-jdk
	$(call build-programs,bench $(filter-out bench,$*))

build: need-jdk
	$(call build-programs,all $(MODULES))

PREFIX ?= $(HOME)/.local
install: build
	@sh maelstrom-bench/cli/src/main/packaging/install.sh $(call quoted,$(PREFIX)) $(BENCH)

uninstall:
	@sh maelstrom-bench/cli/src/main/packaging/install.sh --remove $(call quoted,$(PREFIX))

# MODULE limits the tests to one Maven module, such as kafka-log. Its dependencies are compiled but not tested. The number of seeds
# is passed in argLine, because Surefire would warn about a property that is set twice.
classes-of = $(shell cd $(1)/src/test/java && find . -name '*Test.java' | sed 's,^\./,,' | paste -s -d , -)
log-only-tests := -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.surefire=info
test: need-jdk
	$(if $(MODULE),@echo "Compiling $(MODULE) and its dependencies for the tests. This can take a minute.")
	$(if $(MODULE),@)$(locked-mvn) test $(if $(MODULE),--projects $(MODULE) --also-make -DexcludedGroups=integration -DargLine=-Dsimulated.maxSeeds=1 \
		-Dtest=$(call classes-of,$(MODULE)) $(log-only-tests),-Pstrict spotless:check forbiddenapis:check)

# Limits Javadoc to the types that maelstrom-bench/docs/api.md lists. The phase before the goal builds the jars, without
# which the goal would compile everything again.
only-api = "-Dapi.sources=$$(paste -s -d , .mvn/api-sources.txt)"
javadoc: need-jdk
	$(locked-mvn) --quiet process-test-classes javadoc:aggregate $(only-api)
	@echo "See target/reports/apidocs/index.html"

# Writes the bench's software bill of materials to maelstrom-bench/target/sbom.
sbom: need-jdk
	$(locked-mvn) --quiet package -DskipTests -Dsbom.phase=package --projects maelstrom-bench/cli --also-make

# The bundle includes the course's scenarios as a list for `suite`. Each scenario starts the user's ./run.sh with the
# challenge number, such as 3a.
course-entry = $(call name-of,$(1)) | $(call with-time-limit,$(call flags-of,$(1))) \
	--bin ./run.sh -- $(call challenge-of,$(1))$(call limits-column,$(1))
bundle: build
	@{ $(foreach s,$(SCENARIOS),printf '%s\n' $(call quoted,$(call course-entry,$(s)));) } > target/course.txt
	@maelstrom-bench/cli/src/main/packaging/bundle.sh

# Writes the libraries, with sources, Javadoc and POMs, as a Maven repository. For a release, set REPOSITORY to the
# GitHub <owner>/<name>, which is recorded in the POMs.
ARTIFACTS := $(CURDIR)/target/artifacts
REPOSITORY := local/gossip-glomers
artifacts: need-jdk
	$(locked-mvn) --quiet deploy -Prelease $(only-api) -Dmaven.test.skip -Dmaven.install.skip -Drepository=$(call quoted,$(REPOSITORY)) \
		-DaltDeploymentRepository=$(call quoted,libraries::file:$(ARTIFACTS)) \
		--projects maelstrom-bench/cli --also-make
	@echo "The libraries are in $(ARTIFACTS). To use them, add the following to your POM:"
	@echo "  <repositories><repository><id>glomers</id><url>file://$(ARTIFACTS)</url></repository></repositories>"
	@echo "  <dependency><groupId>glomers</groupId><artifactId>maelstrom-core</artifactId><version>$$(.ci/version)</version></dependency>"

format: need-jdk
	$(MAVEN_ENVIRONMENT) $(MVN) --quiet -Psite spotless:apply

format-check: need-jdk
	$(MAVEN_ENVIRONMENT) $(MVN) --quiet -Psite spotless:check

# Compiles the solutions and the playground to JavaScript, and generates the website.
SITE := maelstrom-bench/web/target/site
site: need-jdk
	@command -v npm >/dev/null || { echo "The website needs Node.js 26 or later, with npm. Install it, and try again." >&2; exit 1; }
	@echo "Building the website. This takes a few minutes."
	@rm -rf $(SITE)
	$(locked-mvn) --quiet process-test-classes -Psite -Dmaven.test.skip --projects maelstrom-bench/web --also-make
	@echo "See $(SITE)/index.html"

clean:
	rm -rf target $(MODULES:%=%/target) $(OWN_MODULES:%=%/target) maelstrom-core/target maelstrom-bench/target \
		maelstrom-core/*/target maelstrom-bench/*/target
