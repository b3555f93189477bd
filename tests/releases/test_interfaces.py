"""A program written for the last release keeps working.

An interface description covers the HTTP APIs, events, commands and settings. ``now`` is the current
code's. ``breaking_changes(old, new)`` returns a line for each incompatibility.
"""

from collections.abc import Callable
from copy import deepcopy
from typing import Any

import pytest

from tests.releases.earlier import released_interfaces
from tests.releases.interfaces import breaking_changes, current_interfaces

Plain = dict[str, Any]
DELIBERATE_BREAKS: list[str] = [
    "activities.left_off_names_changed: has another meaning (dataversion)",
    "activities.left_off_names_changed[].data.erased_digests: gone",
    "activities.left_off_names_changed[].data.name_digests: gone",
]
"""The lines of ``breaking_changes`` whose gain and upgrade step the changelog gives."""


@pytest.fixture(scope="module")
def now() -> Plain:
    return current_interfaces()


def test_the_last_releases_interfaces_break_only_deliberately(now: Plain) -> None:
    assert sorted(breaking_changes(released_interfaces(), now)) == sorted(DELIBERATE_BREAKS)


def _activities(now: Plain) -> Plain:
    document: Plain = now["http"]["activities"]
    return document


def _event(now: Plain) -> Plain:
    message = now["events"]["components"]["messages"]["hours.hours_credited"]
    schema: Plain = message["payload"]["items"]["allOf"][1]["properties"]
    return schema


# The expected report, and a function that makes that breaking change to a description.
MISTAKES: dict[str, Callable[[Plain], object]] = {
    "POST /api/v1/check-ins: gone": lambda now: _activities(now)["paths"].pop("/api/v1/check-ins"),
    "['bring'] now required": lambda now: _activities(now)["components"]["schemas"]["NewActivity"][
        "required"
    ].append("bring"),
    "title: gone": lambda now: _activities(now)["components"]["schemas"]["ActivityAnswer"][
        "properties"
    ].pop("title"),
    "null is new": lambda now: _activities(now)["components"]["schemas"]["ActivityAnswer"][
        "properties"
    ]["title"].update(type=["string", "null"]),
    "minutes: gone": lambda now: _event(now)["data"]["properties"].pop("minutes"),
    "has another meaning": lambda now: _event(now)["dataversion"].update(maximum=9),
    "kindhours import volunteers --mapping: gone": lambda now: now["commands"][
        "kindhours import volunteers"
    ]["options"].pop("--mapping"),
    "SMTP_HOST: gone": lambda now: now["settings"].remove("SMTP_HOST"),
}


def test_an_unchanged_interface_has_no_breaking_change(now: Plain) -> None:
    assert breaking_changes(now, deepcopy(now)) == []


@pytest.mark.parametrize("message", MISTAKES)
def test_a_breaking_change_is_reported(message: str, now: Plain) -> None:
    later = deepcopy(now)
    MISTAKES[message](later)
    assert message in "\n".join(breaking_changes(now, later))
