# Lint and every test but the drills, as parallel jobs. tests/unit/support/test_tiers.py checks that.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - run: make lint

  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - run: make test ALL=yes

  system:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [pages, browser, installation, faults, deployment, integration, simulation, releases, other]
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      # Root creates the installation trial's hosts and installs the tests' proxy. sudo would drop
      # CI=true, which makes a skipped test fail.
      - run: sudo --preserve-env=CI make system PART=${{ matrix.part }}

  containers:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - run: make compose-test
