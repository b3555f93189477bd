"""A pytest plugin that divides the tests into three tiers, and the slower ones into parts.

=========== ====================== ==========================================================
``--tier``  Command                Tests
=========== ====================== ==========================================================
core        ``make test``          the quick tests in ``CORE``, and ``WHOLE_FLOW``
ci          ``.ci/run``            the other quick tests outside ``OFFICE_WORK``, the guards
                                   inside it, and the slower tests in ``ALSO_IN_CI``
release     ``make release-check`` the rest, and any test that is marked ``release`` or ``drill``
=========== ====================== ==========================================================

A test is quick unless it is marked ``slow`` or ``system``, by itself or through its folder. Each
table lists the beginnings of paths below ``tests/``.
"""

import re
from collections.abc import Collection
from pathlib import Path

import pytest

TIERS = ("core", "ci", "release")

WHOLE_FLOW = "journeys/test_registration_to_hours.py"
"""The one system test of the first tier: it shows that the services are connected."""

CORE = (
    "unit/",
    "contracts/",
    "integration/volunteers/registration/",
    "integration/volunteers/accounts/test_sign_in",
    "integration/activities/publishing/",
    "integration/activities/browsing/",
    "integration/activities/sign_ups/",
    "integration/activities/attendance/",
    "integration/activities/credited_minutes/",
    "integration/activities/rosters/",
    "integration/hours/crediting/",
    "integration/hours/ledger/",
    "integration/hours/statements/",
    "integration/notifications/inbox/",
    "integration/shared/messaging/",
    WHOLE_FLOW,
)
"""The unit and contract tests, and the integration tests of the main flow."""

OFFICE_WORK = (
    "integration/activities/agreements/",
    "integration/activities/annual_archives/",
    "integration/activities/applicants/",
    "integration/activities/back_entries/test_month_",
    "integration/activities/back_entries/test_outstanding.py",
    "integration/activities/bulletins/",
    "integration/activities/calendar_feed/",
    "integration/activities/courses/",
    "integration/activities/day/",
    "integration/activities/duties/",
    "integration/activities/import_export/",
    "integration/activities/invitations/",
    "integration/activities/messages/",
    "integration/activities/news/",
    "integration/activities/office_fragments/",
    "integration/activities/plan_links/",
    "integration/activities/posters/",
    "integration/activities/programme/",
    "integration/activities/remembered_names/",
    "integration/activities/schedule/",
    "integration/activities/search/",
    "integration/activities/sign_in_sheets/",
    "integration/activities/stand_ins/",
    "integration/activities/today/",
    "integration/activities/turnout/",
    "integration/deploy/",
    "integration/hours/handovers/",
    "integration/hours/health/",
    "integration/hours/recognition/",
    "integration/hours/reports/",
    "integration/hours/rewards/",
    "integration/hours/rule_simulations/",
    "integration/hours/today/",
    "integration/hours/year_review/",
    "integration/imports/",
    "integration/notifications/branch_groups/",
    "integration/notifications/channels/",
    "integration/notifications/webhooks/",
    "integration/registers/annual_archives/",
    "integration/registers/awards/",
    "integration/registers/case_forms/",
    "integration/registers/committee/",
    "integration/registers/custom_registers/",
    "integration/registers/figures/",
    "integration/registers/logbooks/",
    "integration/registers/monitoring/",
    "integration/registers/notices_and_returns/",
    "integration/registers/overview/",
    "integration/registers/plans/",
    "integration/registers/projects/",
    "integration/registers/reminders/",
    "integration/registers/search/",
    "integration/registers/venues/",
    "integration/registers/work_reports/",
    "integration/shared/health/",
    "integration/shared/observability/",
    "integration/shared/office/",
    "integration/shared/pages/",
    "integration/volunteers/branches/",
    "integration/volunteers/directory/",
    "integration/volunteers/import_export/",
    "integration/volunteers/organisations/",
    "integration/volunteers/profiles/",
    "integration/volunteers/search/",
    "integration/volunteers/site/",
    "integration/volunteers/teams/",
)
"""The features that decide neither hours nor access, for which ``.ci/run`` has no time."""

_GUARD = re.compile(
    "hours|minute|credit|counted_once"
    "|access|only_.*read|confidential|leak|eras"
    "|migrat|upgrade|release"
)
"""A quick test of ``OFFICE_WORK`` stays in ``.ci/run`` if its name or its file's matches."""

ALSO_IN_CI = (
    "access/",
    "faults/",
    "releases/",
    "integration/activities/test_",
    "integration/activities/attendance/",
    "integration/activities/sign_ups/",
    "integration/hours/test_access_matrix.py",
    "integration/hours/test_no_self_credit.py",
    "browser/test_four_jobs.py",
    "browser/test_scenario_check_in_and_out.py",
    "browser/test_scenario_my_hours.py",
    "browser/test_scenario_recording_afterwards.py",
    "browser/test_scenario_roll_call_on_site.py",
    "browser/test_security.py",
)
"""The slow and system tests that every change must pass, as far as 30 minutes allow."""

FOLDER_MARKERS = {
    "slow": ("access/", "fuzzing/", "integration/merging/", "releases/"),
    "system": ("browser/", "faults/", "installation/", "journeys/"),
}

PARTS = {
    "pages": ("browser/test_every_page.py",),
    "browser": ("browser/",),
    "installation": ("installation/",),
    "faults": ("faults/",),
    "deployment": ("integration/deploy/", "journeys/"),
    "integration": ("integration/",),
    "simulation": ("simulation/", "fuzzing/"),
    "releases": ("releases/",),
    "other": ("",),
}
"""The first match counts. The Makefile and the GitHub workflow name the same parts."""

_TESTS = Path(__file__).parents[1]


def tier_of(file: str, name: str, markers: Collection[str]) -> str:
    """Return the tier of a test function, in a file such as "unit/test_doctests.py"."""
    if "release" in markers or "drill" in markers:
        return "release"
    if file == WHOLE_FLOW:
        return "core"
    if "slow" in markers or "system" in markers:
        return "ci" if file.startswith(ALSO_IN_CI) else "release"
    if file.startswith(OFFICE_WORK):
        return "ci" if _GUARD.search(f"{Path(file).name} {name}") else "release"
    return "core" if file.startswith(CORE) else "ci"


def part_of(file: str) -> str:
    return next(part for part, beginnings in PARTS.items() if file.startswith(beginnings))


def _name_below_tests(path: Path) -> str:
    return path.relative_to(_TESTS).as_posix()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tier", choices=TIERS, help="run only the tests of this tier")
    parser.addoption("--part", choices=PARTS, help="run only the tests of this part")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skip files that have no test for this run, because importing them all takes a minute."""
    if not collection_path.match("test_*.py"):
        return None
    file = _name_below_tests(collection_path)
    is_in_other_part = config.option.part not in (None, part_of(file))
    return is_in_other_part or not _may_have_tests_of(config.option.tier, file) or None


def _may_have_tests_of(tier: str | None, file: str) -> bool:
    if tier == "core":
        return file.startswith(CORE)
    if tier == "ci":
        is_never_quick = any(map(file.startswith, FOLDER_MARKERS.values()))
        return file.startswith(ALSO_IN_CI) or not (file.startswith(CORE) or is_never_quick)
    return True


def pytest_itemcollected(item: pytest.Item) -> None:
    file = _name_below_tests(item.path)
    for marker, folders in FOLDER_MARKERS.items():
        if file.startswith(folders):
            item.add_marker(marker)


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if not config.option.tier:
        return
    selected, deselected = [], []
    for item in items:
        markers = {marker.name for marker in item.iter_markers()}
        name = item.name.partition("[")[0]
        is_in_tier = tier_of(_name_below_tests(item.path), name, markers) == config.option.tier
        (selected if is_in_tier else deselected).append(item)
    config.hook.pytest_deselected(items=deselected)
    items[:] = selected


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    if config.option.tier == "core":
        terminalreporter.section("left to other commands")
        terminalreporter.write_line(
            "This run had the unit and contract tests, and the main flow on real servers.\n"
            "  make test FEATURE=duties  one feature's tests\n"
            "  make test ALL=yes         the quick tests of every feature\n"
            "  .ci/run                   also lint, hours, access, a browser, faults and upgrades\n"
            "  make release-check        the rest: every page, installation, fuzzing, long runs"
        )
