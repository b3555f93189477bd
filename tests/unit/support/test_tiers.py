"""Each test runs in exactly one tier, and GitHub's jobs run every test but the drills."""

import os
import re
import shlex
import subprocess
import sys
from collections import Counter

import pytest
import yaml

from deploy.local.service_environment import ROOT
from tests.support import tiers

JOBS = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())["jobs"]
COMMANDS = [step["run"] for job in JOBS.values() for step in job["steps"] if "run" in step]
FILES = [path.relative_to(ROOT / "tests").as_posix() for path in ROOT.glob("tests/**/test_*.py")]
# An enclosing make would pass its own variables on, such as ARGS.
PLAIN_ENVIRONMENT = {"PATH": os.environ["PATH"]}


def list_pytest_runs(*make_arguments):
    """Return the options of each pytest command that make would run."""
    command = ["make", "--dry-run", *make_arguments, "JOBS=0"]
    printed = subprocess.check_output(command, cwd=ROOT, env=PLAIN_ENVIRONMENT, text=True)
    return list(map(shlex.split, re.findall(r"-m pytest (.*)", printed.replace("\\\n", ""))))


def collect(options):
    command = [sys.executable, "-m", "pytest", "--collect-only", "-q", *options]
    settings = {"BROWSER_SCENARIOS": "", "FAULTS": "", "PYTEST_ADDOPTS": ""}
    printed = subprocess.check_output(command, cwd=ROOT, env=os.environ | settings, text=True)
    return Counter(re.findall(r"^tests/\S+\.py::[\w:]+", printed, re.MULTILINE))


@pytest.mark.parametrize(
    ("file", "markers", "tier"),
    [
        ("unit/test_doctests.py", [], "core"),
        ("unit/test_doctests.py", ["slow"], "release"),
        (tiers.WHOLE_FLOW, ["system"], "core"),
        ("integration/hours/corrections/test_requests.py", [], "ci"),
        ("integration/registers/plans/test_plans.py", [], "release"),
        ("integration/imports/test_import_hours.py", [], "ci"),
        ("releases/test_data.py", ["slow"], "ci"),
        ("releases/test_data.py", ["slow", "release"], "release"),
        ("faults/test_cluster.py", ["system", "drill"], "release"),
        ("browser/test_every_page.py", ["system"], "release"),
    ],
)
def test_path_and_markers_decide_the_tier(file, markers, tier):
    assert tiers.tier_of(file, "test_a_rule", markers) == tier


@pytest.mark.parametrize("subject", ["hours", "access", "migration"])
def test_a_guard_stays_in_ci_in_any_folder(subject):
    files = [f"{folder}test_pages.py" for folder in tiers.OFFICE_WORK]
    assert {tiers.tier_of(file, f"test_the_{subject}_holds", []) for file in files} == {"ci"}


def test_every_path_in_the_tables_has_a_test():
    """Otherwise renaming a file would move its tests to a later tier unnoticed."""
    groups = [tiers.CORE, tiers.OFFICE_WORK, tiers.ALSO_IN_CI]
    groups += [*tiers.FOLDER_MARKERS.values(), *tiers.PARTS.values()]
    paths = [path for group in groups for path in group]
    assert [path for path in paths if not any(file.startswith(path) for file in FILES)] == []


def test_the_release_check_runs_every_part():
    options = [option for run in list_pytest_runs("release-check") for option in run]
    parts = [option.removeprefix("--part=") for option in options if option.startswith("--part=")]
    assert sorted(parts) == sorted(tiers.PARTS)


@pytest.mark.parametrize(
    ("sub_make", "status", "output"),
    [("true", 0, ""), ("false", 2, "These parts failed: pages browser\n")],
)
def test_the_release_check_goes_on_after_a_part_fails(sub_make, status, output):
    command = ["make", "--old-file=test-tools", "release-check", "PART=pages browser"]
    done = subprocess.run(
        [*command, f"MAKE={sub_make}"],
        cwd=ROOT,
        env=PLAIN_ENVIRONMENT,
        stdout=subprocess.PIPE,
        text=True,
        check=False,
    )
    assert (done.returncode, done.stdout) == (status, output)


def test_the_release_check_fails_if_only_the_containers_fail(tmp_path):
    sub_make = tmp_path / "make"
    sub_make.write_text('echo "$2"; [ "$2" != release-check-containers ]')
    done = subprocess.run(
        ["make", "--old-file=test-tools", "release-check", f"MAKE=sh {sub_make}"],
        cwd=ROOT,
        env=PLAIN_ENVIRONMENT,
        stdout=subprocess.PIPE,
        text=True,
        check=False,
    )
    assert done.returncode == 2
    assert done.stdout.endswith("release-check-containers\nThese parts failed: containers\n")


@pytest.mark.parametrize("target", ["release-check", "system"])
def test_the_deployment_tests_get_no_more_processes_than_cores(target):
    [deployment] = list_pytest_runs(target, "PART=deployment")
    [browser] = list_pytest_runs(target, "PART=browser")
    assert "--extra-process" not in deployment
    assert "--extra-process" in browser


@pytest.mark.system
@pytest.mark.timeout(900)
def test_the_three_commands_collect_every_test_exactly_once():
    everything = collect([])
    runs = [*list_pytest_runs("test"), *list_pytest_runs("ci-test"), ["--tier=release"]]
    assert everything.total() > 10_000
    assert sum(map(collect, runs), Counter()) == everything


def test_the_ci_script_runs_the_first_two_tiers_and_lint():
    stages = re.findall(r"^ *stage ([a-z-]+)", (ROOT / ".ci/run").read_text(), re.MULTILINE)
    assert sorted(stages) == ["ci-test", "lint", "setup", "test"]


def test_the_workflow_runs_the_quick_tests_and_every_part_of_the_others():
    assert {"make lint", "make test ALL=yes", "make compose-test"} <= set(COMMANDS)
    assert sorted(JOBS["system"]["strategy"]["matrix"]["part"]) == sorted(tiers.PARTS)
    [quick], [others] = list_pytest_runs("test", "ALL=yes"), list_pytest_runs("system")
    assert quick[:2] == ["-m", "not slow and not system"]
    assert others[:2] == ["-m", "(slow or system) and not drill"]


def test_the_system_tests_run_as_root_and_still_know_that_they_are_in_ci():
    assert "sudo --preserve-env=CI make system PART=${{ matrix.part }}" in COMMANDS


def test_a_features_tests_are_found_by_its_name():
    [options] = list_pytest_runs("test", "FEATURE=duties")
    assert "tests/integration/activities/duties/" in options
    with pytest.raises(subprocess.CalledProcessError):
        list_pytest_runs("test", "FEATURE=dutys")
