"""Each test runs in its suite and in one part of it, and GitHub's jobs run what .ci/run does."""

import re
from collections import Counter
from types import SimpleNamespace

import pytest
import yaml

from tests.support import suites
from tests.support.scheduling import ROOT

JOBS = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())["jobs"]
COMMANDS = [step["run"] for job in JOBS.values() for step in job["steps"] if "run" in step]
UNIT_FILE = "tests/unit/support/test_suites.py"
TRIAL_FILE = "tests/installation/test_go_live.py"


def item_of(file, *markers):
    """Imitate a collected test of this file."""
    return SimpleNamespace(
        nodeid=f"{file}::test", path=ROOT / file, get_closest_marker=markers.__contains__
    )


@pytest.fixture
def select(monkeypatch):
    """Return a function that lists the ids of the tests that a suite, or a part of it, runs."""

    def selected_ids(items, suite, part=""):
        monkeypatch.setattr(suites, "SUITE", suite)
        monkeypatch.setattr(suites, "QUICK", suite == "quick")
        monkeypatch.setattr(suites, "PART", part)
        return [item.nodeid for item in items if suites.is_selected(item)]

    return selected_ids


@pytest.mark.parametrize(
    ("file", "markers", "expected"),
    [
        (UNIT_FILE, [], ["quick", ""]),
        (UNIT_FILE, ["sampled"], ["quick", "system", ""]),
        (UNIT_FILE, ["system"], ["system", ""]),
        (TRIAL_FILE, [], ["system", ""]),
        (TRIAL_FILE, ["release"], [""]),
    ],
)
def test_folder_and_markers_decide_the_suites(select, file, markers, expected):
    items = [item_of(file, *markers)]
    assert [suite for suite in ("quick", "system", "") if select(items, suite)] == expected


def test_the_system_suite_loads_only_files_that_may_have_its_tests(select, tmp_path):
    plain = tmp_path / "test_plain.py"
    plain.write_text("def test_sum(): ...")
    marked = tmp_path / "test_marked.py"
    marked.write_text("pytestmark = pytest.mark.sampled")
    select([], "system")
    files = [plain, marked, ROOT / TRIAL_FILE, tmp_path / "conftest.py"]
    assert list(filter(suites.is_left_uncollected, files)) == [plain]
    assert suites.is_hidden_from_system_suite(item_of(plain, "system"))
    assert not suites.is_hidden_from_system_suite(item_of(marked, "system"))


def test_each_input_of_a_sampled_test_runs_in_one_suite(select):
    inputs = {}
    for suite in ("quick", "system", ""):
        select([], suite)
        inputs[suite] = list(suites.sample(range(23), "seed"))
    assert len(inputs["quick"]) == 5
    assert sorted(inputs["quick"] + inputs["system"]) == inputs[""] == list(range(23))


def test_the_workflows_parts_run_every_system_test_once(select):
    files = [path.relative_to(ROOT).as_posix() for path in ROOT.glob("tests/**/test_*.py")]
    items = [item_of(file, "system") for file in files]
    runs = Counter()
    for part in JOBS["system"]["strategy"]["matrix"]["part"]:
        selected = select(items, "system", part)
        assert selected, f"{part} is empty"
        runs.update(selected)
    assert runs == Counter(item.nodeid for item in items)


def test_an_unknown_part_is_refused(select):
    with pytest.raises(pytest.UsageError, match="PART must be one of browser, "):
        select([item_of(TRIAL_FILE)], "system", "instalation")


def test_the_workflow_makes_every_stage_of_the_ci_script():
    stages = set(re.findall(r"^ *stage ([a-z]+)", (ROOT / ".ci/run").read_text(), re.MULTILINE))
    targets = {re.search(r"make ([\w-]+)", command)[1] for command in COMMANDS}
    assert "system" in stages
    assert stages - {"setup"} <= targets  # every target does the set-up it needs


def test_the_system_tests_run_as_root_and_still_know_that_they_are_in_ci():
    assert "sudo --preserve-env=CI make system PART=${{ matrix.part }}" in COMMANDS
