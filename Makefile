# `make` alone lists the targets. Every target does the set-up it needs.
.DEFAULT_GOAL := help
.PHONY: help setup run demo test system simulate access-matrix coverage browser faults release-check workers-test arm-test compose-test lint docs bench bundle pictures clean
PYTHON := .venv/bin/python
# Otherwise each of the many processes that commands and tests start would compile the source again.
unexport PYTHONDONTWRITEBYTECODE
# Beside the downloads, so that a new clone checks only the files that differ from another clone's.
export MYPY_CACHE_DIR ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/kindhours/mypy
ARGS ?=
# The number of test processes; auto follows the cores (tests/support/cores.py).
JOBS ?= auto
PARALLEL := -n $(JOBS) -p tests.support.cores --dist loadfile --no-loadscope-reorder -p tests.support.durations -p tests.support.skips
# tests/support/suites.py divides the tests between the quick suite and the system suite.
QUICK := $(if $(ARGS),,SUITE=quick)
# One part of the system suite (tests/support/suites.py); all of them if empty.
PART ?=
CHANGED ?= no
BASE ?= HEAD
ifeq ($(CHANGED),yes)
TEST := paths=$$($(PYTHON) -m tests.support.changed '$(BASE)') && SUITE=quick $(PYTHON) -m pytest $$paths $(PARALLEL) $(ARGS)
else ifneq ($(filter-out no,$(CHANGED)),)
$(if $(filter test,$(MAKECMDGOALS)),$(error CHANGED must be yes or no, not "$(CHANGED)"))
else
TEST := $(QUICK) $(PYTHON) -m pytest $(or $(ARGS),$(PARALLEL))
endif
VOLUNTEERS ?= 3000
ONLY ?=
PROCESSOR ?=
EVENTS ?= 50000
MINUTES ?= $(if $(ARGS),0,2)

help: ## list the targets
	@echo 'Kindhours 爱心计时'
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1\t\2/p' $(MAKEFILE_LIST) | expand -t 22

setup: ## install what is missing: Python, locked packages, MongoDB, RabbitMQ, nginx (done by every other target)
	@sh deploy/setup.sh

run: ## start everything on this machine; LAN=yes to try it on a phone, SETUP=yes for your own office
	@sh deploy/setup.sh run
	@$(PYTHON) -m deploy.cli run

demo: setup ## simulate a season and verify the hours; make demo VOLUNTEERS=300 for a small one
	@$(PYTHON) -m deploy.cli demo --volunteers $(VOLUNTEERS)

test: setup ## run unit and integration tests; CHANGED=yes for those your change affects, ARGS="tests/unit -k hours" for a subset
	@$(TEST)

system: setup ## run system tests: browser, fault injection, installation, upgrade, backup; PART=browser for one part
	@sh deploy/setup.sh browser
	@SUITE=system PART='$(PART)' $(PYTHON) -m pytest $(PARALLEL) $(ARGS)

simulate: setup ## play random histories in a simulated county; make simulate MINUTES=60 for longer
	@$(PYTHON) -m tests.simulation --minutes $(MINUTES) $(ARGS)

access-matrix: setup ## call every route as every role and power, and rewrite tests/access/matrix.txt
	@$(PYTHON) -m tests.access

coverage: setup ## report the line and branch coverage of make test for each feature; ARGS as for test
	@$(PYTHON) -m coverage erase
	@$(QUICK) $(PYTHON) -m coverage run -m pytest $(or $(ARGS),$(PARALLEL))
	@$(PYTHON) -m coverage combine --quiet
	@$(PYTHON) -m coverage json --quiet -o var/coverage/report.json
	@$(PYTHON) -m tests.support.coverage_report var/coverage/report.json

browser: setup ## run all browser scenarios: phone and desktop, both languages, JavaScript on and off
	@sh deploy/setup.sh browser
	@BROWSER_SCENARIOS=all $(PYTHON) -m pytest tests/browser $(ARGS)

faults: setup ## kill, freeze and cut off processes and cluster hosts under load, then verify the hours
	@sh deploy/setup.sh faults
	@FAULTS=long $(PYTHON) -m pytest tests/faults $(ARGS)

# CI=true turns a skipped test into a failure: without root, much of the check would be skipped.
release-check: setup ## as root, run what is too slow for every change: the whole installation trial, browser, faults, compose-test
	@sh deploy/setup.sh browser
	@CI=true $(PYTHON) -m pytest -p tests.support.skips tests/installation
	@CI=true $(MAKE) --no-print-directory browser ARGS='$(PARALLEL)'
	@CI=true $(MAKE) --no-print-directory faults ARGS='-p tests.support.skips'
	@$(MAKE) --no-print-directory compose-test ARGS=

arm-test: setup ## run the unit tests and one check-out on an emulated Arm processor; ARGS for other tests
	@sh deploy/setup.sh arm
	@$(PYTHON) -m tests.support.emulated_arm $(ARGS)

workers-test: setup ## run the worker and fault tests on another Python; make workers-test ON=python3.14
	@sh tests/support/workers_on.sh "$(ON)" $(ARGS)

compose-test: setup ## build, use and remove the containers, on this machine's Docker or, as root, a private one
	@$(PYTHON) -m tests.containers $(ARGS)

lint: setup docs ## check style, types, import rules and the manual
	@$(PYTHON) -m ruff check .
	@$(PYTHON) -m ruff format --check .
	@.venv/bin/djlint --check --quiet services shared/*/templates
	@.venv/bin/djlint services shared/*/templates
	@$(PYTHON) -m mypy
	@.venv/bin/lint-imports
	@$(PYTHON) -m deploy.documents.evidence

docs: ## build the manual as a site in var/manual and check its links; SERVE=yes to read and search it
	@sh deploy/setup.sh docs
	@NO_MKDOCS_2_WARNING=1 var/docs/bin/python -m mkdocs $(if $(SERVE),serve,build)

bench: setup ## measure and write docs/develop/benchmarks.md; make bench ONLY=rush EVENTS=5000 for a quick one
	@sh deploy/setup.sh bench
	@var/bench/bin/python -m tests.benchmarks.main --only "$(ONLY)" --events $(EVENTS) $(ARGS)

bundle: setup ## build var/bundle/kindhours-….tar.gz, which installs without a network or Python; PROCESSOR=aarch64 for Arm
	@$(PYTHON) -m deploy.bundle $(if $(PROCESSOR),--processor '$(PROCESSOR)') $(ARGS)

pictures: setup ## regenerate the manual's screenshots and diagrams
	@sh deploy/setup.sh browser
	@$(PYTHON) -m deploy.pictures --photographs --tour --pages

clean: ## delete the virtual environment and all local data
	@rm -rf .venv var .mypy_cache .ruff_cache .pytest_cache .hypothesis .import_linter_cache
