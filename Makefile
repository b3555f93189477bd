# `make` alone lists what there is. Every target does the set-up it needs.
.DEFAULT_GOAL := help
.PHONY: help setup run demo test system browser faults compose-test lint bench pictures clean
PYTHON := .venv/bin/python
ARGS ?=
WITHOUT_BROWSER ?= skip
SIDE_BY_SIDE := -n 2 --dist loadfile --no-loadscope-reorder
WHOLE := $(addprefix tests/,browser faults journeys releases benchmarks integration/deploy)
VOLUNTEERS ?= 3000
ONLY ?=
EVENTS ?= 50000

help: ## this list
	@echo 'Kindhours 爱心计时'
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1\t\2/p' $(MAKEFILE_LIST) | expand -t 21

setup: ## install what is missing: Python, locked packages, MongoDB, RabbitMQ, nginx (done by every other target)
	@sh deploy/setup.sh

run: setup ## start everything on this machine; make run SETUP=yes for your own office
	@$(PYTHON) -m deploy.cli run

demo: setup ## play a county's season and check its hours; make demo VOLUNTEERS=300 for a small one
	@$(PYTHON) -m deploy.cli demo --volunteers $(VOLUNTEERS)

test: setup ## all parts, on temporary servers; make test ARGS="tests/unit -k hours" for some
	@sh deploy/setup.sh optional-browser
	@WITHOUT_BROWSER=$(WITHOUT_BROWSER) $(PYTHON) -m pytest $(or $(ARGS),$(SIDE_BY_SIDE) $(WHOLE:%=--ignore=%))

system: setup ## the whole: each page in a browser, kills, installation, upgrade, backup
	@sh deploy/setup.sh browser
	@$(PYTHON) -m pytest $(SIDE_BY_SIDE) $(WHOLE)

browser: setup ## walk every road in chromium: phone and desk, both languages, with a script and without
	@sh deploy/setup.sh browser
	@ROADS=every $(PYTHON) -m pytest tests/browser $(ARGS)

faults: setup ## kill every part of a running season again and again; hours must still add up
	@FAULTS=long $(PYTHON) -m pytest tests/faults $(ARGS)

compose-test: ## build the containers, start them with HTTPS, use and remove them (needs Docker)
	@sh deploy/docker/smoke_test.sh

lint: setup ## style, types and who may import whom
	@$(PYTHON) -m ruff check .
	@$(PYTHON) -m ruff format --check .
	@$(PYTHON) -m mypy
	@.venv/bin/lint-imports

bench: ## measure against the peers; make bench ONLY=P1,P4 EVENTS=5000 for a quick one
	@sh deploy/setup.sh bench
	@var/bench/bin/python -m tests.benchmarks.main --only "$(ONLY)" --events $(EVENTS) $(ARGS)

pictures: setup ## take and draw the pictures of the manual again
	@sh deploy/setup.sh browser
	@$(PYTHON) -m deploy.pictures --photographs --pages

clean: ## throw away the environment and all local data
	@rm -rf .venv var .mypy_cache .ruff_cache .pytest_cache .hypothesis .import_linter_cache
