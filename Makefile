# `make` alone lists the targets. Every target does the set-up it needs.
.DEFAULT_GOAL := help
.PHONY: help setup run demo test ci-test system simulate access-matrix coverage browser faults release-check test-tools workers-test arm-test compose-test lint docs bench bundle pictures clean delete-data
PYTHON := .venv/bin/python
# Ctrl-C stops make too, which adds a line of its own to the script's unless the command succeeds.
SET_UP := trap 'exit 0' INT; sh deploy/setup.sh
# $(value …) keeps a dollar sign in a folder's name, which make would expand.
ifeq ($(origin KINDHOURS_DATA),command line)
override KINDHOURS_DATA := $(value KINDHOURS_DATA)
export KINDHOURS_DATA
endif
# Otherwise each of the many processes that commands and tests start would compile the source again.
unexport PYTHONDONTWRITEBYTECODE
# Beside the downloads, so that a new clone checks only the files that differ from another clone's.
export MYPY_CACHE_DIR ?= $(or $(value XDG_CACHE_HOME),$(value HOME)/.cache)/kindhours/mypy
ARGS ?=
# The number of test processes; auto follows the cores (tests/support/cores.py).
JOBS ?= auto
PYTEST := $(PYTHON) -m pytest
PARALLEL := -n $(JOBS)
# Most slow tests often wait, so a part gets one process more than there are cores. A deployment
# test keeps a core busy with its own installation, so a run that includes those gets none.
parallel_for_part = $(PARALLEL) $(if $(filter-out deployment,$1),--extra-process)
# tests/support/tiers.py defines the tiers and their parts.
QUICK := -m 'not slow and not system'
PARTS := installation other releases simulation integration deployment pages browser faults
PART ?=
ALL ?= no
CHANGED ?= no
BASE ?= HEAD
FEATURE ?=
FEATURE_FOLDERS := $(wildcard $(foreach kind,unit integration,tests/$(kind)/$(FEATURE)/ tests/$(kind)/*/$(FEATURE)/))
ifneq ($(filter-out yes no,$(ALL) $(CHANGED)),)
TEST = $(error ALL and CHANGED must be yes or no)
else ifeq ($(CHANGED),yes)
TEST := paths=$$($(PYTHON) -m tests.support.changed '$(BASE)') && \
	if [ -z "$$paths" ]; then echo 'No test is affected.'; \
	else $(PYTEST) $$paths $(QUICK) $(PARALLEL) $(ARGS) || [ $$? = 5 ]; fi # 5: none of them is quick
else ifneq ($(FEATURE),)
TEST = $(PYTEST) $(or $(FEATURE_FOLDERS),$(error No test folder is named "$(FEATURE)")) $(PARALLEL) $(ARGS)
else ifeq ($(ALL),yes)
TEST := $(PYTEST) $(QUICK) $(PARALLEL) $(ARGS)
else
TEST := $(PYTEST) $(or $(ARGS),--tier=core --times $(PARALLEL))
endif
VOLUNTEERS ?= 3000
ONLY ?=
PROCESSOR ?=
EVENTS ?= 50000
MINUTES ?= $(if $(ARGS),0,2)
REBUILT := .venv .mypy_cache .ruff_cache .pytest_cache .hypothesis .import_linter_cache \
	$(addprefix var/,programs tools docs manual bundle coverage arm bench ephios releases city decade setup.log)

help: ## list the targets
	@echo 'Kindhours 爱心计时'
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1\t\2/p' $(MAKEFILE_LIST) | expand -t 22

setup: ## install what is missing: Python, locked packages, MongoDB, RabbitMQ, nginx (done by every other target)
	@$(SET_UP)

run: ## start everything on this machine; LAN=yes to try it on a phone, SETUP=yes for your own office
	@$(SET_UP) run
	@$(PYTHON) -m deploy.cli run

demo: setup ## simulate a season and verify the hours; make demo VOLUNTEERS=300 for a small one
	@$(PYTHON) -m deploy.cli demo --volunteers $(VOLUNTEERS)

test: setup ## test the units and the main flow; ALL=yes for every quick test, FEATURE=duties, CHANGED=yes or ARGS="tests/unit -k hours" for some
	@$(TEST)

ci-test: setup ## run the tests that .ci/run adds to make test
	@$(SET_UP) browser
	@$(PYTEST) --tier=ci --times $(PARALLEL) --extra-process $(ARGS)

system: setup ## run the slow and system tests: browser, faults, installation, upgrade, backup; PART=browser for one part
	@$(SET_UP) browser
	@$(PYTEST) -m '(slow or system) and not drill' $(if $(PART),--part='$(PART)') $(call parallel_for_part,$(PART)) $(ARGS)

simulate: setup ## play random histories in a simulated county; make simulate MINUTES=60 for longer
	@$(PYTHON) -m tests.simulation --minutes $(MINUTES) $(ARGS)

access-matrix: setup ## call every route as every role and power, and rewrite tests/access/matrix.txt
	@$(PYTHON) -m tests.access

coverage: setup ## report the line and branch coverage of the quick tests for each feature; ARGS as for test
	@$(PYTHON) -m coverage erase
	@$(PYTHON) -m coverage run -m pytest $(or $(ARGS),$(QUICK) $(PARALLEL))
	@$(PYTHON) -m coverage combine --quiet
	@$(PYTHON) -m coverage json --quiet -o var/coverage/report.json
	@$(PYTHON) -m tests.support.coverage_report var/coverage/report.json

browser: setup ## run all browser scenarios: phone and desktop, both languages, JavaScript on and off
	@$(SET_UP) browser
	@BROWSER_SCENARIOS=all $(PYTEST) tests/browser $(ARGS)

faults: setup ## kill, freeze and cut off processes and cluster hosts under load, then verify the hours
	@$(SET_UP) faults
	@FAULTS=long $(PYTEST) tests/faults $(ARGS)

# The containers and the installation trial each leave about one core idle, so a whole check starts
# them together. The pipe keeps both within reach of Ctrl-C, and holds back the containers' output.
release-check: test-tools ## as root, run every test that .ci/run leaves out; PART=pages for one part
	@failed=$$(mktemp); \
	trap 'rm -f "$$failed"' EXIT; \
	run_parts() { \
		for part; do \
			$(MAKE) --no-print-directory release-check-$$part || printf ' %s' $$part >> "$$failed"; \
		done < /dev/null; \
	}; \
	run_parts $(if $(PART),,containers) 2>&1 | { run_parts $(or $(PART),$(PARTS)); cat; }; \
	if [ -s "$$failed" ]; then echo "These parts failed:$$(cat "$$failed")"; exit 1; fi

test-tools: setup
	@$(SET_UP) browser
	@$(SET_UP) faults

# CI=true turns a skipped test into a failure: without root, much of the check would be skipped.
# The drills of the installation and of the clusters run one at a time.
release-check-%:
	@CI=true BROWSER_SCENARIOS=all FAULTS=long $(PYTEST) --tier=release --times --part='$*' \
		$(if $(filter installation faults,$*),,$(call parallel_for_part,$*)) $(ARGS)

# The release check's ARGS are for pytest, which this part does not use.
release-check-containers:
	@$(MAKE) --no-print-directory compose-test ARGS=

arm-test: setup ## run the unit tests and one check-out on an emulated Arm processor; ARGS for other tests
	@$(SET_UP) arm
	@$(PYTHON) -m tests.support.emulated_arm $(ARGS)

workers-test: setup ## run the worker and fault tests on another Python; make workers-test ON=python3.14
	@sh tests/support/workers_on.sh "$(ON)" $(ARGS)

compose-test: setup ## build, use and remove the containers, on this machine's Docker or, as root, a private one
	@$(PYTHON) -m tests.containers $(ARGS)

lint: setup docs ## check style, types, import rules and the manual
	@$(PYTHON) -m ruff check .
	@$(PYTHON) -m ruff format --check .
	@$(PYTHON) -m djlint --check --quiet services shared/*/templates
	@$(PYTHON) -m djlint services shared/*/templates
	@$(PYTHON) -m mypy
	@$(PYTHON) .venv/bin/lint-imports
	@$(PYTHON) -m deploy.documents.evidence

docs: setup ## build the manual as a site in var/manual and check its links; SERVE=yes to read and search it
	@$(SET_UP) docs
	@NO_MKDOCS_2_WARNING=1 var/docs/bin/python -m mkdocs $(if $(SERVE),serve,build)

bench: setup ## measure and write docs/develop/benchmarks.md; make bench ONLY=rush EVENTS=5000 for a quick one
	@$(SET_UP) bench
	@var/bench/bin/python -m tests.benchmarks.main --only "$(ONLY)" --events $(EVENTS) $(ARGS)

bundle: setup ## build var/bundle/kindhours-….tar.gz, which installs without a network or Python; PROCESSOR=aarch64 for Arm
	@$(PYTHON) -m deploy.bundle $(if $(PROCESSOR),--processor '$(PROCESSOR)') $(ARGS)

pictures: setup ## regenerate the manual's screenshots and diagrams
	@$(SET_UP) browser
	@$(PYTHON) -m deploy.pictures --photographs --tour --pages

# var/ is also the data folder, so only the names in REBUILT are deleted.
clean: ## delete the packages, programs and caches that make setup rebuilds; data is kept
	@[ ! -e var/lock ] || flock -sn var/lock true || { echo 'Kindhours is running: stop it first.' >&2; exit 1; }
	@rm -rf $(REBUILT)
	@[ ! -e var/secrets.json ] || echo 'The data in var/ is kept. To delete it: make delete-data'

delete-data: ## delete the databases, secrets and backups in the data folder; says what is there, and asks
	@./kindhours delete-data
