"""Tests start their clocks at a fixed moment, and the product takes its days in local time."""

import ast
import re

from tests.architecture.sources import files, name_of, tree_of

# How many positional arguments include the start, and the keyword that gives it otherwise.
STARTS = {"open_demo_stack": (3, "begins"), "RehearsalClock": (2, "begins")}
EXEMPT = {
    "tests/unit/demo/test_rehearsal_clock.py",  # compares the clock with the system's
    "tests/releases/make.py",  # records a release on its own day
}


def test_every_simulated_clock_is_given_its_start():
    unfixed = []
    for path in files("tests"):
        if not any(name in path.read_text(encoding="utf-8") for name in STARTS):
            continue
        for call in ast.walk(tree_of(path)):
            if isinstance(call, ast.Call) and getattr(call.func, "id", "") in STARTS:
                count, keyword = STARTS[call.func.id]
                is_given = len(call.args) >= count or keyword in {k.arg for k in call.keywords}
                if not is_given and name_of(path) not in EXEMPT:
                    unfixed.append(f"{name_of(path)}:{call.lineno}")
    assert unfixed == []


def test_no_day_is_taken_from_the_clock_in_utc():
    """Before 08:00 in China, the clock's own date is yesterday. Use ``context.today`` instead."""
    utc_day = re.compile(r"clock\(\)(\.(date|year|month|day|weekday)\b|:%Y)|date\.today\(")
    assert [
        f"{name_of(path)}:{number}"
        for path in files("services", "shared")
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1)
        if utc_day.search(line)
    ] == []
