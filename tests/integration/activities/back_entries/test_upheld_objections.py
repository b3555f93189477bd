"""Whoever upholds an objection can leave the volunteer the time that she did serve."""

import pytest

from tests.integration.activities.back_entries.held_activity import Held
from tests.integration.activities.back_entries.overtime import (
    attend,
    last_journal,
    roster_minutes,
)
from tests.integration.activities.back_entries.town import at
from tests.simulation.county import Refused


def object_to(town, person):
    town.county.bus.settle(all_jobs=True)
    body = {"journal_id": last_journal(town, person)["_id"], "reason": "她提前走了"}
    return town.call("POST objections", **body)["objection_id"]


def uphold_on_page(town, key, **times):
    page = town.browser().get(f"/office/objections/{key}")
    form = next(form for form in page.forms.values() if "verdict" in form.fields)
    for name, value in {"verdict": "upheld", "reason": "已向到场的人核实", **times}.items():
        form[name] = value
    form.submit(status=303)
    town.settle()


def test_a_back_entry_is_shortened_to_the_right_time(town):
    Held(town)
    key = object_to(town, town.fang)

    uphold_on_page(town, key, check_out_at="2026-03-28T10:30")

    assert town.minutes(town.fang) == roster_minutes(town, town.fang) == 90
    link = f"/office/back-entries/{last_journal(town, town.fang)['attendance_id']}"
    town.browser().get(link).follow().mustcontain("她提前走了")
    town.verify()


def test_a_check_in_is_shortened_to_the_right_time(town):
    attend(town, town.fang, at(31, 16).replace(second=20), at(31, 17))

    uphold_on_page(town, object_to(town, town.fang), check_out_at="2026-03-31T16:40")

    assert town.minutes(town.fang) == roster_minutes(town, town.fang) == 40
    town.verify()


def test_with_the_times_left_as_they_are_all_of_it_is_reversed(town):
    attend(town, town.fang, at(31, 16).replace(second=20), at(31, 17))

    uphold_on_page(town, object_to(town, town.fang))

    assert town.minutes(town.fang) == 0


def test_an_objection_adds_no_time(town):
    Held(town)
    key = object_to(town, town.lan)
    decision = {"verdict": "upheld", "reason": "核实", "check_out_at": at(28, 12).isoformat()}

    with pytest.raises(Refused, match="not-within-entry"):
        town.call(f"POST objections/{key}/decide", **decision)

    assert town.minutes(town.lan) == 60
