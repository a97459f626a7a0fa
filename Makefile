# The verbs of the house. `make help` lists them; .ci/run calls them too.
MAVEN := ./scripts/maven --batch-mode --no-transfer-progress
# Simulation: where seeds start and how many there are; one seed repeats a failure.
SEED  ?=
SEEDS ?=
HOURS ?=
# Not empty when one seed of a campaign is repeated.
CAMPAIGN_SEED := $(SEED)$(REGION_SEED)$(TRANSACTION_SEED)$(ARCHIVE_SEED)$(CONTROL_SEED)$(PROTOCOL_SEED)
# The scripted scenarios. The excluded classes have a campaign, or need their fixed seeds.
SCENARIOS := dev/evenkeel/simulation/campaign/*Test,!*SimulationTest,!*CampaignTest,!*Bugs*Test,!ShrinkingTest,!PointInTimeTest,!ControlPlaneTest
# Classes of what strikes a region, with commas between them.
FAULTS ?=
ARGS  ?=
# Specification: LONG=1 takes the large bounds, JOBS=n runs so many model checkers at a time.
LONG  ?=
JOBS  ?= 1
# What the tests that plant bugs say of them.
CAUGHT := server/target/surefire-reports/*BugsTest-output.txt
# What simulation says of its runs.
SIMULATED := server/target/surefire-reports/*CampaignTest-output.txt
# In a short run, the optimizing JIT compiler uses more CPU time than it saves.
SHORT_RUN := -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -Xms512m
# Says which tests of clients will be skipped.
SKIPPED := ./scripts/missing-clients | sed 's/^/not installed, so tests that need it are skipped: /'

.DEFAULT_GOAL := help
.PHONY: help build test test-extended format check simulate simulate-campaigns simulate-scenarios model mutants fuzz chaos conformance clients bench scale growth package dist dist-test clean

help: ## list the verbs
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

build: ## compile everything, tests too
	$(MAVEN) test-compile

test: ## run the unit, architecture, API and Java SDK tests, and two seeds of each simulation
	$(MAVEN) test -Dtests.included='!extended' -Dtest.jvm.tuning='$(SHORT_RUN)'

test-extended: ## run the longer tests: all fixed seeds, region scenarios, other SDKs, the console
	@$(SKIPPED)
	$(MAVEN) test -Dtests.included=extended

format: ## put all sources into the house's format
	$(MAVEN) --quiet spotless:apply

# Error Prone runs inside the compiler. Without its status files, Maven compiles everything again.
check: ## check formatting (Spotless), bug patterns (Error Prone) and null safety (NullAway)
	@rm -rf */target/maven-status
	$(MAVEN) test-compile -Pcheck

simulate: ## simulate every scenario with fresh seeds; SEEDS=n sets how many, HOURS=n how long; SEED=n, REGION_SEED=n, TRANSACTION_SEED=n, ARCHIVE_SEED=n, CONTROL_SEED=n, PROTOCOL_SEED=n [FAULTS=A,B] [UNTIL=milliseconds] or TEST_SEED=n repeats a failure
	@end=$$(( $$(date +%s) + $(or $(HOURS),0) * 3600 )); \
	while :; do \
	  $(if $(TEST_SEED),,$(MAKE) --no-print-directory simulate-campaigns || exit;) \
	  $(if $(CAMPAIGN_SEED),,$(MAKE) --no-print-directory simulate-scenarios \
	    TEST_SEED=$(or $(TEST_SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')) || exit;) \
	  [ $$(date +%s) -lt $$end ] || break; \
	done

# The campaigns draw their own seeds and faults.
simulate-campaigns:
	@rm -f $(SIMULATED)
	$(MAVEN) test -pl server -Dtests.included=simulation -Dtests.excluded=none \
	  $(if $(ARCHIVE_SEED),-Dtest=ArchiveCampaignTest -Dsimulation.archive.seed=$(ARCHIVE_SEED)) \
	  $(if $(CONTROL_SEED),-Dtest=ControlPlaneCampaignTest -Dsimulation.control.seed=$(CONTROL_SEED)) \
	  $(if $(SEED),-Dsimulation.seed=$(SEED)) $(if $(REGION_SEED),-Dsimulation.region.seed=$(REGION_SEED)) $(if $(TRANSACTION_SEED),-Dsimulation.transaction.seed=$(TRANSACTION_SEED)) $(if $(PROTOCOL_SEED),-Dsimulation.protocol.seed=$(PROTOCOL_SEED)) $(if $(SEEDS),-Dsimulation.runs=$(SEEDS)) $(if $(FAULTS),-Dsimulation.faults=$(FAULTS)) $(if $(UNTIL),-Dsimulation.strikes.until=$(UNTIL))
	@grep -h '^[0-9]* runs ' $(SIMULATED) || true

# The scripted scenarios and the randomized unit tests, with TEST_SEED added to their fixed seeds.
simulate-scenarios:
	$(MAVEN) test -pl server -Dseed=$(TEST_SEED) -Dtest='$(SCENARIOS)' && \
	  $(MAVEN) test -pl server -Dseed=$(TEST_SEED) -Dtests.included=seeded || \
	  { echo 'repeat with: make simulate TEST_SEED=$(TEST_SEED)'; exit 1; }

model: ## the TLA+ specification and its mutants; see spec/README.md
	./spec/run --jobs $(JOBS) $(if $(LONG),--long)

mutants: ## plant known bugs one by one; each must be caught: the table says by what
	@rm -f $(CAUGHT)
	@$(MAVEN) test -pl server -Dtests.included=mutants -Dtests.excluded=none; \
	  status=$$?; \
	  awk 'FNR == 1 { of = FILENAME; sub(/-output.txt/, "", of); sub(/.*\./, "", of); print "\n" of } 1' $(CAUGHT); \
	  exit $$status

fuzz: ## requests made from the service model: SECONDS=n by seeds (SEED=n begins at one), then five minutes of Jazzer
	$(MAVEN) test -pl server -Dtest=RequestsTest -Dfuzz.seconds=$(or $(SECONDS),300) $(if $(SEED),-Dfuzz.seed=$(SEED))
	JAZZER_FUZZ=1 $(MAVEN) test -pl fuzz -am -Dtest=CoverageTest -Dtests.excluded=none -DforkCount=1 \
	  -Dsurefire.failIfNoSpecifiedTests=false

chaos: ## real processes, killed under load, cut off, paused, without power; PARTITIONS=n of each table; LONG=1 until 100,000 operations are acknowledged
	@command -v gcc >/dev/null || echo 'not installed, so tests of power cuts are skipped: gcc'
	@rm -f chaos/target/surefire-reports/*-output.txt
	@$(MAVEN) test -Dtests.included=chaos -Dtests.excluded=none $(if $(LONG),-Dchaos.long=true) $(if $(PARTITIONS),-Dchaos.partitions=$(PARTITIONS)); \
	  status=$$?; cd chaos/target/surefire-reports && grep '^chaos:' *-output.txt; exit $$status

conformance: ## AWS's SDKs and CLI; ENDPOINT=http://host:port tests a running server
	@$(SKIPPED)
	$(MAVEN) test -pl conformance -am -Dsurefire.failIfNoSpecifiedTests=false -DforkCount=1 \
	  -Dtest='dev.evenkeel.conformance.**.*Test' $(if $(ENDPOINT),-Dconformance.endpoint=$(ENDPOINT))

clients: ## clients from the registries, each doing its work; ENDPOINT=http://host:port tests a running server
	@./scripts/missing-clients --all | sed 's/^/not installed, so its clients are skipped: /'
	@rm -f conformance/target/clients.txt
	@$(MAVEN) --quiet test -pl conformance -am -Dsurefire.failIfNoSpecifiedTests=false -Dtests.excluded=none -DforkCount=1 \
	  -Dtest='dev.evenkeel.conformance.clients.**' $(if $(ENDPOINT),-Dconformance.endpoint=$(ENDPOINT)); \
	  status=$$?; cat conformance/target/clients.txt; exit $$status

bench: ## measure; see bench/README.md
	./bench/run $(ARGS)

scale: ## a million partitions on a thousand nodes, in virtual time, and the map of all partitions: figures, and pictures in docs/images
	@./evenkeel --version
	@$(MAVEN) --quiet test-compile -pl server
	@for program in autoadmin.RegionAtScale memds.MapSize; do \
	  $$(./scripts/find-java)/bin/java -Xmx8g -XX:+UseCompactObjectHeaders -cp "server/target/classes:server/target/test-classes:server/target/app/lib/*" \
	    dev.evenkeel.$$program docs/images || exit; \
	done

growth: ## an on-demand table that grows to 8,000 writes a second, in virtual time: the picture docs/images/growing-table.svg
	@./evenkeel --version
	@$(MAVEN) --quiet test-compile -pl server
	@$$(./scripts/find-java)/bin/java --add-opens java.base/java.lang=ALL-UNNAMED -Djdk.trackAllThreads=false -XX:+UseSerialGC -cp "server/target/classes:server/target/test-classes:server/target/app/lib/*" \
	  dev.evenkeel.simulation.campaign.GrowingTraffic docs/images

package: ## the runnable program: server/target/app
	./evenkeel --version

dist: ## packages for Linux on x64, under dist/: a tarball, a Debian package, an image for containers; see docs/get-started/installation.md
	@rm -rf dist
	@program=$$(./packaging/program) && \
	  ./packaging/tarball "$$program" && \
	  ./packaging/debian-package "$$program" && \
	  ./packaging/image "$$program"

dist-test: ## install what `make dist` made where nothing else is, and use it; needs root
	$(MAVEN) test -pl conformance -am -Dsurefire.failIfNoSpecifiedTests=false -Dtests.excluded=none -DforkCount=1 \
	  -Dtest='dev.evenkeel.conformance.packages.**'

clean: ## remove what was built
	$(MAVEN) --quiet clean
