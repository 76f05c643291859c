# Lets readers write their own nodes: `make practice` copies the starters, and FILE runs a reader's node instead of our solution.

.PHONY: practice
practice:
	@sh .mvn/scripts/practice.sh $(foreach s,$(SCENARIOS),$(call challenge-of,$(s)):$(call module-of,$(s)))

# The bench compiles and simulates the node, so an edit needs no Maven build, and a check takes seconds. If MAELSTROM is set
# too, the bench only builds the node, and each scenario runs on that Maelstrom.
ifneq ($(FILE),)
override FILE := $(call with-home,$(FILE))

ifneq ($(STEP)$(DISK),)
$(error STEP and DISK apply to our solutions, and cannot be combined with FILE)
endif
ifneq ($(filter list all simulate swarm play perf,$(MAKECMDGOALS)),)
$(error make $(MAKECMDGOALS) runs our solutions. To check your file, name its challenge, as in: make 3b FILE=$(call word-of-shell,$(FILE)))
endif

need-challenge = $(if $(filter $@,$(SCENARIOS)),,$(error FILE needs a challenge of the course instead of $@, as in: make 3b FILE=$(call word-of-shell,$(FILE))))

ifneq ($(MAELSTROM),)
define maelstrom-test
$(need-challenge)
$(call need-harness,$(call without-program,$(1)))
@echo "$(heading): your file "$(call quoted,$(FILE))
@$(call quoted,$(JDK))/bin/java -cp $(BENCH) glomers.bench.project.StartScript $(call challenge-of,$@) $(call quoted,$(FILE)) target/your-$@
$(call run-test,$(strip $(call test-flags,$@,$(call without-program,$(1))) --bin target/your-$@ $(ARGS)))
endef
else
# One check covers all scenarios of a challenge, and their limits, so it replaces their recipes.
maelstrom-test = $(need-challenge)
CHECKS := $(CHALLENGES:%=check-%)
.PHONY: $(CHECKS)
$(foreach s,$(SCENARIOS),$(eval $(s): check-$(call challenge-of,$(s))))
$(CHECKS): check-%:
	@echo "$* on the test bench: your file "$(call quoted,$(FILE))
	$(BENCH) $* $(call word-of-shell,$(FILE)) $(strip $(if $(TIME_LIMIT),--time-limit $(TIME_LIMIT)) $(ARGS))
endif

endif
