# Development tasks. `make help` lists the targets, and .ci/run uses the same ones.
MAVEN := ./scripts/maven --batch-mode --no-transfer-progress
# SEED=n repeats a randomized run, and TESTS=A,B selects test classes.
SEED  ?=
TESTS ?=
SELECTED := -Dtests.excluded=none -Dsurefire.failIfNoSpecifiedTests=false $(if $(TESTS),-Dtest='$(TESTS)')
FRESH_SEED := $(or $(SEED),$(shell od -An -N3 -tu4 /dev/urandom | tr -d ' '))
# The scripted scenarios. `make simulate` varies the seeds of the excluded classes, or they need their fixed seeds.
SCRIPTED := dev/evenkeel/simulation/*/**/*Test,!**/model/*,!**/seeds/*,!**/mutant/*,!*SimulationTest,!*Bugs*Test,!ShrinkingTest,!PointInTimeTest,!ControlPlaneTest,!AllFeaturesTest
ARGS  ?=
# Model checking: LONG=1 uses the large bounds, and JOBS=n runs n model checkers in parallel.
# IF_CHANGED=1 omits the run if the specifications are unchanged since they last passed.
LONG  ?=
JOBS  ?=
# The output of the tests that inject bugs.
CAUGHT := server/target/surefire-reports/*BugsTest-output.txt
# The output of the upgrade test, including the logs of all its processes.
UPGRADED := chaos/target/surefire-reports/*.UpgradeTest-output.txt
# The samples, reports and logs of the soak test.
SOAKED := chaos/target/soak
# With its defaults, the optimizing JIT compiler takes over a third of the CPU time of a run of a few minutes. These
# options make it compile fewer methods and inline less. Only Linux has transparent huge pages.
ONE_THREAD := -XX:+UseSerialGC -Xms1g $(if $(filter Linux,$(shell uname)),-XX:+UseTransparentHugePages)
SHORT_RUN := -XX:Tier4InvocationThreshold=30000 -XX:Tier4CompileThreshold=60000 -XX:FreqInlineSize=50 \
  -XX:MaxInlineLevel=5 -XX:InlineSmallCode=500 -XX:LoopOptsCount=5 -XX:-DoEscapeAnalysis $(ONE_THREAD)
# In a search of half an hour or more, the compiler's work pays off.
SEARCH_RUN = $(if $(shell test 0$(MINUTES) -ge 30 2>/dev/null && echo long),$(ONE_THREAD),$(SHORT_RUN))
CHAOS := $(MAVEN) test -pl chaos -am $(SELECTED) $(if $(SEED),-Dchaos.seed=$(SEED)) $(if $(LONG),-Dchaos.long=true) \
  $(if $(PARTITIONS),-Dchaos.partitions=$(PARTITIONS)) $(if $(CORES),-Dchaos.cores=$(CORES)) \
  -Djunit.jupiter.tempdir.cleanup.mode.default=ON_SUCCESS
# Runs a class of the server's tests outside Maven.
SIMULATOR_JAVA := "$$("$(CURDIR)/scripts/find-java")/bin/java" -Djdk.trackAllThreads=false \
  --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
  $(foreach package,lang util util.concurrent util.concurrent.atomic util.concurrent.locks, \
    --add-opens java.base/java.$(package)=ALL-UNNAMED) \
  -cp "$(CURDIR)/server/target/test-classes:$(CURDIR)/server/target/classes:$$(cat "$(CURDIR)/server/target/libraries")"
# The build's own shell scripts.
SCRIPTS := .ci/run spec/run evenkeel $(filter-out %.txt %.java %/release-check,$(wildcard scripts/*)) \
  .mvn/wrapper/unzip \
  $(addprefix packaging/,arm64-root bundle dist dynamodb-local evenkeel image local-bundle npm-package program \
    rehearse restore-times set-up-publishing start-for-job tarball third-party variant) \
  $(addprefix conformance/src/test/packages/,arm64 from-git project)
# The npm and Python packages, with their tests.
EXAMPLES := conformance/src/test/applications/examples
JAVASCRIPT := clients/npm/src clients/npm/eslint.config.mjs $(EXAMPLES)/jest/*.js $(EXAMPLES)/vitest/*.js \
  examples/shop/src examples/shop/test examples/orders/src examples/orders/test
# The console's files that are newer than its formatter. Prettier must not change the spaces in their HTML.
CONSOLE := console/screenshots.js console/test/everyday.test.js console/test/honesty.test.js \
  console/test/knowledge.test.js console/test/servers.js \
  $(addprefix server/src/main/resources/dev/evenkeel/frontend/console/, \
    attributes.js cluster/disaster.js empty-dialog.js requests.js starting.js test-controls.js)
PYTHON := clients/python/evenkeel packaging/wheel_builder.py scripts/release-check
RUFF := --no-cache --config clients/python/ruff.toml $(PYTHON) $(EXAMPLES)/pytest conformance/src/test/samples
NPM_BIN := clients/npm/node_modules/.bin
# The platforms that `make dist` builds in addition to Linux x64.
VARIANTS ?= $(if $(ONLY),,portable linux-arm64)
# Reports the missing clients whose tests will be skipped.
SKIPPED := ./scripts/missing-clients | sed 's/^/not installed, so tests that need it are skipped: /'

.DEFAULT_GOAL := help
.PHONY: help build test one test-extended test-long test-reseeded release-check deep-check format check check-scripts check-launchers simulator simulate time-to-catch model mutants fuzz fuzz-parsers chaos soak soak-guarantees soak-growth upgrade-test conformance clients bench figures scale growth package dist dist-test deploy-test clean

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-15s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

build: ## compile all modules and their tests
	$(MAVEN) test-compile

test: ## run the unit, architecture, API and Java SDK tests, and a short run of each simulation
	$(MAVEN) test -Dtests.included='!extended' -Dtest.jvm.tuning='$(SHORT_RUN)' \
	  -Djunit.jupiter.execution.timeout.default=5m

# By default, Maven compiles a whole module after any edit. Without that, it misses the classes that depend on the
# edited file. Deleting its status files therefore makes the next full build compile everything.
one: ## compile only the edited files, and run TESTS=Class or TESTS='Class#method' whatever its tags; MODULE=name if it is not in server
	@test -n '$(TESTS)' || { echo 'name a test class, as in: make one TESTS=BinaryItemTest' >&2; exit 2; }
	@trap 'rm -rf */target/maven-status clients/java/target/maven-status' EXIT; trap 'exit 130' INT TERM; \
	  $(MAVEN) test -pl $(or $(MODULE),server) $(if $(MODULE),-am -Dsurefire.failIfNoSpecifiedTests=false) -Dtest='$(TESTS)' \
	    -Dtests.excluded=none $(if $(SEED),-Dseed=$(SEED)) -Dtest.jvm.tuning='$(SHORT_RUN)' \
	    -Dmaven.compiler.useIncrementalCompilation=false

test-extended: ## run the longer tests: more fixed seeds, cluster scenarios, other SDKs, the console
	@$(SKIPPED)
	$(MAVEN) test -Dtests.included=extended -Dtest.jvm.tuning='$(SHORT_RUN)' \
	  -Djunit.jupiter.execution.timeout.default=15m

test-long: ## run the scenarios that take too long for CI
	$(MAVEN) test -Dtests.included=long $(SELECTED) -Dtest.jvm.tuning='$(SHORT_RUN)'

test-reseeded: ## run the scripted simulations and the randomized unit tests with a fresh seed, or with SEED=n
	$(MAVEN) test -pl server -Dseed=$(FRESH_SEED) -Dtest='$(or $(TESTS),$(SCRIPTED))' -Dtests.excluded=long -Dtest.jvm.tuning='$(SHORT_RUN)' \
	  $(if $(TESTS),,&& $(MAVEN) test -pl server -Dseed=$(FRESH_SEED) -Dtests.included=seeded) || \
	  { echo 'repeat with: make test-reseeded SEED=$(FRESH_SEED)'; exit 1; }

release-check: ## run or resume CI, fresh seeds, chaos, the upgrade and the packages; requires root; see docs/internals/releasing.md
	@./scripts/release-check $@ $(ARGS)

deep-check: ## run or resume the mutants, the fuzzers, the remaining chaos tests and the soak; requires root
	@./scripts/release-check $@ $(ARGS)

format: ## format all Java sources
	$(MAVEN) --quiet spotless:apply

# Error Prone runs inside the compiler. Without its status files, Maven compiles everything again.
check: ## check formatting (Spotless), bug patterns (Error Prone) and null safety (NullAway)
	@rm -rf */target/maven-status clients/java/target/maven-status
	$(MAVEN) test-compile -Pcheck

check-scripts: ## check the build's shell scripts with shfmt and ShellCheck
	shfmt --indent 2 --case-indent --diff $(SCRIPTS)
	shellcheck $(SCRIPTS)

check-launchers: ## check the npm and Python packages with Prettier, ESLint, TypeScript, Ruff and mypy
	npm --prefix clients/npm ci --prefer-offline --no-audit --no-fund
	$(NPM_BIN)/prettier --config clients/npm/prettier.json --check $(JAVASCRIPT) clients/npm/types
	$(NPM_BIN)/prettier --config clients/npm/prettier.json --embedded-language-formatting=off --check $(CONSOLE)
	$(NPM_BIN)/eslint --config clients/npm/eslint.config.mjs --max-warnings 0 $(JAVASCRIPT)
	$(NPM_BIN)/tsc --project clients/npm
	npm --prefix examples/shop ci --prefer-offline --no-audit --no-fund
	npm --prefix examples/orders ci --prefer-offline --no-audit --no-fund
	$(NPM_BIN)/tsc --checkJs --strict --noEmit --skipLibCheck --module nodenext \
	  --typeRoots clients/npm/node_modules/@types --types node examples/shop/src/shop.js examples/orders/src/*.js
	ruff format --diff $(RUFF)
	ruff check $(RUFF)
	mypy --strict --cache-dir target/mypy $(PYTHON)

# What a seed does depends on these paths, relative to the directory server.
SIMULATED = -- . ../pom.xml

simulator:
	@$(MAVEN) --quiet -pl server test-compile dependency:build-classpath -Dmdep.outputFile=target/libraries

simulate: simulator ## simulate with fresh seeds for MINUTES=10; SCENARIO=name SEED=n repeats a failure; see docs/internals/testing.md
	@cd server && $(SIMULATOR_JAVA) -ea -Xmx2g $(SEARCH_RUN) -XX:+ExitOnOutOfMemoryError \
	  $(foreach name,SCENARIO EXCEPT MINUTES COVER JOBS FROM SEED FAULTS UNTIL,'-Dsimulate.$(name)=$($(name))') \
	  -Dsimulate.COMMIT=$$(test -n "$$(git status --porcelain $(SIMULATED))" || git log -1 --format=%h --abbrev=12 $(SIMULATED)) \
	  dev.evenkeel.simulation.seeds.SeedRunner ../checks/failing-seeds.txt

time-to-catch: simulator ## time how long fresh seeds take to catch each all-features mutant, for up to SECONDS=600 each; FULL=1 uses only full plans
	@cd server && $(SIMULATOR_JAVA) -ea -Xmx2g $(SHORT_RUN) dev.evenkeel.simulation.mutant.TimeToCatch $(or $(SECONDS),600) $(if $(FULL),full)

model: ## model-check the TLA+ specification and its mutants; see spec/README.md
	./spec/run --jobs $(or $(JOBS),1) $(if $(LONG),--long) $(if $(IF_CHANGED),--if-changed)

mutants: package ## inject known bugs one at a time; each must be caught, and the report shows by which check; SEARCH=1 saves the seeds that had to be found again
	@rm -f $(CAUGHT)
	@$(MAVEN) test -pl chaos -am -Dtests.included=mutants $(SELECTED) $(if $(SEARCH),-Dmutants.search=true) \
	  -Dtest.jvm.tuning='$(SHORT_RUN)'; \
	  status=$$?; \
	  awk 'FNR == 1 { of = FILENAME; sub(/-output.txt/, "", of); sub(/.*\./, "", of); print "\n" of } 1' $(CAUGHT); \
	  exit $$status

fuzz: ## fuzz the API and the import readers for SECONDS=120 (SEED=n sets the first seed), and then the API with Jazzer for as long
	$(MAVEN) test -pl server -Dtest=RequestsTest,ImportFuzzTest -Dfuzz.seconds=$(or $(SECONDS),120) $(if $(SEED),-Dfuzz.seed=$(SEED))
	JAZZER_FUZZ=1 $(MAVEN) test -pl fuzz -am -Dtest=CoverageTest -Dtests.excluded=none -DforkCount=1 \
	  -Djazzer.max_duration=$(or $(SECONDS),120)s -Dsurefire.failIfNoSpecifiedTests=false

# Jazzer fuzzes one test per JVM.
fuzz-parsers: ## run Jazzer on each parser for SECONDS=60, with one JVM per core
	JAZZER_FUZZ=1 $(MAVEN) test -pl fuzz -am -Dtest='*Fuzzer' -Dtests.excluded=none -DreuseForks=false \
	  -Djazzer.max_duration=$(or $(SECONDS),60)s -Dsurefire.failIfNoSpecifiedTests=false

# Most chaos tests spend much of their time waiting, so two run at once. Those that limit latencies run alone.
chaos: package ## test real processes under load with kills, network partitions, pauses and power failures; PARTITIONS=n per table; CORES=n per server; JOBS=n tests at once; LONG=1 adds load and rounds; TESTS=A,B selects classes
	@command -v gcc >/dev/null || echo 'not installed, so power failure tests are skipped: gcc'
	@rm -f chaos/target/surefire-reports/*-output.txt
	@status=0; \
	  $(CHAOS) -Dtests.included='chaos & !timed' -DforkCount=$(or $(JOBS),$(if $(LONG),1,2)) || status=1; \
	  $(CHAOS) -Dtests.included='chaos & timed' || status=1; \
	  cd chaos/target/surefire-reports && grep '^chaos:' *-output.txt; exit $$status

soak: ## run soak-guarantees, and then soak-growth whatever its result
	@$(MAKE) --no-print-directory --jobs=1 --keep-going soak-guarantees soak-growth

soak-guarantees: package ## run two secure regions with every feature and fault for MINUTES=60, check the guarantees and save samples; needs gcc
	@rm -rf $(SOAKED)
	@$(CHAOS) -Dtest=SoakTest -Dsoak.minutes=$(or $(MINUTES),60) $(if $(SEED),-Dsoak.seed=$(SEED)); \
	  status=$$?; cat $(SOAKED)/guarantees.txt; exit $$status

soak-growth: ## check that nothing grows in the samples of the last soak, without a new run
	@rm -f $(SOAKED)/growth.txt
	@$(CHAOS) -Dtest=SoakGrowthTest; status=$$?; cat $(SOAKED)/growth.txt; exit $$status

upgrade-test: package ## upgrade a cluster from the previous release under load, roll it back, upgrade it again and finalize; LONG=1 adds load and kills
	@rm -f $(UPGRADED)
	@$(CHAOS) -Dtest=UpgradeTest; \
	  status=$$?; grep -h '^chaos:' $(UPGRADED); exit $$status

conformance: ## test with the AWS SDKs and CLI; ENDPOINT=http://host:port tests a running server
	@$(SKIPPED)
	$(MAVEN) test -pl conformance -am -Dsurefire.failIfNoSpecifiedTests=false -DforkCount=1 \
	  -Dtest='dev.evenkeel.conformance.**.*Test' $(if $(ENDPOINT),-Dconformance.endpoint=$(ENDPOINT))

clients: ## run sample applications with third-party clients; ENDPOINT=http://host:port tests a running server
	@./scripts/missing-clients --all | sed 's/^/not installed, so its clients are skipped: /'
	@rm -f conformance/target/clients.txt
	@$(MAVEN) --quiet test -pl conformance -am -Dsurefire.failIfNoSpecifiedTests=false -Dtests.excluded=none -DforkCount=1 \
	  -Dtest='dev.evenkeel.conformance.clients.**' $(if $(ENDPOINT),-Dconformance.endpoint=$(ENDPOINT)); \
	  status=$$?; cat conformance/target/clients.txt; exit $$status

bench: ## run the benchmarks; see bench/README.md
	./bench/run $(ARGS)

figures: ## regenerate the documentation's tables and chart from bench/results.tsv
	$(MAVEN) --quiet -pl bench -am test-compile
	"$$(./scripts/find-java)/bin/java" -cp bench/target/classes dev.evenkeel.suite.PublishedResults .

scale: simulator ## measure the control plane of simulated clusters with NODES nodes, a catalogue of TABLES tables, and the partition map at a million partitions; writes charts to docs/images
	@for program in 'simulation.scale.ControlPlaneGrowth $(or $(NODES),6 30 60)' 'simulation.scale.LargeCatalogue 300 $(or $(TABLES),1000)' \
	    'control.autoadmin.balance.RegionAtScale docs/images' 'cluster.memds.MapSize docs/images'; do \
	  $(SIMULATOR_JAVA) -Xmx14g -XX:+UseParallelGC dev.evenkeel.$$program || exit; \
	done

growth: simulator ## simulate an on-demand table that grows to 8,000 writes per second; writes docs/images/growing-table.svg
	@$(SIMULATOR_JAVA) -XX:+UseSerialGC dev.evenkeel.simulation.split.GrowingTraffic docs/images

package: ## build the executable in server/target/app
	./evenkeel --version

dist: ## build the tarballs, container images, npm packages, wheels and the Debian package in dist/; ONLY=wheel builds one kind, VARIANTS= builds only for Linux x64, and PORTABLE=1 only without a Java runtime; see docs/get-started/installation.md
	@./packaging/dist $(VARIANTS)

dist-test: ## install and test the packages from `make dist` in a clean environment; requires root
	$(MAVEN) test -pl conformance -am -Dsurefire.failIfNoSpecifiedTests=false -Dtests.excluded=none -DforkCount=1 \
	  -Dtest='dev.evenkeel.conformance.packages.**'

deploy-test: ## test the Helm chart and the Compose files with the image from `make dist`; requires root; see docs/operate/kubernetes.md
	$(MAVEN) test -pl conformance -am -Dsurefire.failIfNoSpecifiedTests=false -Dtests.excluded=none -DforkCount=1 \
	  -Dtest='dev.evenkeel.conformance.deploy.*Test'

clean: ## remove the build output
	$(MAVEN) --quiet clean
