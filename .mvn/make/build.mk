# The targets that run Maven, and the installation of the bench.

.PHONY: build install uninstall test format format-check javadoc sbom bundle artifacts site clean need-jdk valid-variables

# Rejects a wrong value on the command line before anything is built. A scenario checks STEP and MAELSTROM itself, and the bench
# checks FILE and ARGS.
assignment-of = $(if $(filter command,$(origin $(1))),$(call quoted,$(1)=$(strip $($(1)))))
reject-step = @echo "Each module has its own steps. Name a scenario: make 3c STEP=flood" >&2; exit 2
valid-variables:
	@sh .mvn/scripts/check-variables.sh $(foreach name,DISK TIME_LIMIT SEEDS TIME PORT MODULE,$(call assignment-of,$(name)))
	$(if $(and $(selects-our-step),$(filter all simulate,$(MAKECMDGOALS))),$(reject-step))

# If make found no JDK, running javac fails with advice on how to install one.
need-jdk: valid-variables
	@$(if $(JDK),,sh .mvn/scripts/run-from-jdk.sh javac --version)

# A scenario depends on these stamps: files whose time is the start of the last successful build of the bench and of a module.
built = target/built-bench target/built-$(1)
BUILT_MODULES := $(MODULES:%=target/built-%)

# Runs Maven with the given arguments, and then writes the given stamps. Prints only Maven's progress, its errors and the
# compiler's warnings. After an interruption, target/interrupted makes remove-stale-output.sh discard incomplete output.
define build-with
@mkdir -p target && rm -f $(2) && touch $(2:%=%.start)
@trap 'touch target/interrupted; exit 130' HUP INT TERM; $(MVN) $(1) 2>&1 | sh .mvn/scripts/maven-progress.sh
@for stamp in $(2); do touch -r $$stamp.start $$stamp; done
endef

# The shell expands these patterns, because the wildcard function of make 3.81 crashes on them with a recent glibc.
sources-in = $(1)/pom.xml $(1)/src $(1)/*/pom.xml $(1)/*/src
CORE_SOURCES := pom.xml .mvn/scripts/train.sh $(call sources-in,maelstrom-core)
# The playground includes the lessons.
BENCH_SOURCES := $(CORE_SOURCES) $(call sources-in,maelstrom-bench) $(COURSE) $(MODULES:%=%/README.md) kafka-log/raft.md
sources-of = $(CORE_SOURCES) $(call sources-in,$(1))

# Lists the given paths and their contents, except for tests and the website, optionally filtered by an expression of find.
# Directories are listed too, because deleting a file changes only its directory.
find-in = $(shell find -L $(1) \( -path '*/src/test' -o -path 'maelstrom-bench/web/*' \) -prune -o $(2) -print 2> /dev/null)

# These functions take a stamp, its jar and its sources, and detect what make's comparison of modification times cannot.
#
#   has-jar       The jar was written after the build's start. It is complete only once it is executable.
#   is-copy       The whole checkout was copied after the build, which gave every file a new status change time (ctime).
#   has-changes   A source has changed since the build's start. Only the ctime reveals a restored backup.
#                 In a copy, only modification times are compared.
has-jar = $(call find-in,$(2),-perm -u+x -newer $(1).start)
is-copy = $(call find-in,$(1).start,-cnewer $(2))
has-changes = $(call find-in,$(3),$(if $(is-copy),-newer,-cnewer) $(1).start)
delete-if-outdated = $(and $(wildcard $(1)),$(if $(has-jar),$(has-changes),no jar),$(shell rm -f $(1)))
$(foreach stamp,target/built target/built-bench,$(call delete-if-outdated,$(stamp),$(BENCH),$(BENCH_SOURCES)))
$(foreach m,$(MODULES),$(call delete-if-outdated,target/built-$(m),$(call jar-of,$(m)),$(call sources-of,$(m))))

target/built target/built-bench: $(call find-in,$(BENCH_SOURCES))
$(foreach m,$(MODULES),$(eval target/built-$(m): $$(call find-in,$(call sources-of,$(m)))))

# Only this complete build trains the bench's ahead-of-time cache, so it runs again if another build replaced the bench's jar.
# Its own stamp must therefore be newer than that jar.
target/built: $(wildcard $(BENCH)) | need-jdk
	@echo "Building all programs. This takes about a minute, or up to three minutes the first time." | $(wrap-prose)
	$(call build-with,package -DskipTests,$@ target/built-bench $(BUILT_MODULES))
	@touch $@

target/built-bench: | need-jdk
	@echo "Building the bench. This takes about 30 seconds, or up to two minutes the first time." | $(wrap-prose)
	$(call build-with,package -Dmaven.test.skip --projects maelstrom-bench/cli --also-make,$@)

$(BUILT_MODULES): target/built-%: | need-jdk
	@echo "Building $*."
	$(call build-with,package -Dmaven.test.skip --projects $* --also-make,$@)

build: target/built $(BUILT_MODULES)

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
	$(if $(MODULE),@)$(MVN) test $(if $(MODULE),--projects $(MODULE) --also-make -DexcludedGroups=integration -DargLine=-Dsimulated.maxSeeds=1 \
		-Dtest=$(call classes-of,$(MODULE)) $(log-only-tests),-Pstrict spotless:check forbiddenapis:check)

# Limits Javadoc to the types that maelstrom-bench/docs/api.md lists. The phase before the goal builds the jars, without
# which the goal would compile everything again.
only-api = "-Dapi.sources=$$(paste -s -d , .mvn/api-sources.txt)"
javadoc: need-jdk
	$(MVN) --quiet process-test-classes javadoc:aggregate $(only-api)
	@echo "See target/reports/apidocs/index.html"

# Writes the bench's software bill of materials to maelstrom-bench/target/sbom.
sbom: need-jdk
	$(MVN) --quiet package -DskipTests -Dsbom.phase=package --projects maelstrom-bench/cli --also-make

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
	$(MVN) --quiet deploy -Prelease $(only-api) -Dmaven.test.skip -Dmaven.install.skip -Drepository=$(call quoted,$(REPOSITORY)) \
		-DaltDeploymentRepository=$(call quoted,libraries::file:$(ARTIFACTS)) \
		--projects maelstrom-bench/cli --also-make
	@echo "The libraries are in $(ARTIFACTS). To use them, add the following to your POM:"
	@echo "  <repositories><repository><id>glomers</id><url>file://$(ARTIFACTS)</url></repository></repositories>"
	@echo "  <dependency><groupId>glomers</groupId><artifactId>maelstrom-core</artifactId><version>$$(.ci/version)</version></dependency>"

format: need-jdk
	$(MVN) --quiet -Psite spotless:apply

format-check: need-jdk
	$(MVN) --quiet -Psite spotless:check

# Compiles the solutions and the playground to JavaScript, and generates the website.
SITE := maelstrom-bench/web/target/site
site: need-jdk
	@command -v npm >/dev/null || { echo "The website needs Node.js 20 or later, with npm. Install it, and try again." >&2; exit 1; }
	@echo "Building the website. This takes a few minutes."
	$(MVN) --quiet process-test-classes -Psite -Dmaven.test.skip --projects maelstrom-bench/web --also-make
	@echo "See $(SITE)/index.html"

clean:
	rm -rf target */target maelstrom-core/*/target maelstrom-bench/*/target .mvn/javac.jsa
