"""In the week after her only colleague has gone, a cadre waits only for what benefits herself."""

from datetime import timedelta

import pytest

from tests.integration.activities.back_entries.held_activity import ALONE, Held, attendance_id, text
from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at
from tests.simulation.county import Refused
from tests.simulation.features.ledger import as_csv, run_import

WAIT_ENDS = "7 Apr"


def remove_role(town):
    town.call(f"DELETE grants/{town.sun.id}/coordinator/{town.county.organisations[0].id}")


def lose_colleague(town):
    town.appoint(town.sun)
    remove_role(town)


def wait_a_week(town):
    town.county.wait_until(town.county.now + timedelta(days=7, minutes=1))
    town.county.expire_tokens()


def find_tasks(town, service, kind):
    return [task for task in town.tasks(service) if task["kind"] == kind]


def test_other_peoples_hours_count_at_once_and_the_decision_is_logged(town):
    lose_colleague(town)

    held = Held(town)
    held.correct(end=at(28, 13))

    assert (town.minutes(town.fang), town.minutes(town.lan)) == (240, 60)
    assert len(town.call("GET sole-decisions/hours")["items"]) == 2
    town.verify()


def test_her_own_line_waits_on_today_with_the_reason_and_the_day(town):
    lose_colleague(town)

    batch = town.submit(town.line(13, town.fang), town.line(13, town.cadre), **ALONE)

    assert (town.minutes(town.fang), town.minutes(town.cadre)) == (SHIFT_MINUTES, 0)
    [task] = find_tasks(town, "hours", "back_entry")
    [notice] = find_tasks(town, "volunteers", "waiting_period")
    page = town.browser().get(f"/office/{batch}")
    for words in (task["detail"], notice["title"], text(page, "#waiting")):
        assert WAIT_ENDS in words or "4月7日" in words
    with pytest.raises(Refused, match="own-hours"):
        town.approve(batch, town.cadre, **ALONE)

    wait_a_week(town)
    town.approve(batch, town.cadre, **ALONE)
    assert town.minutes(town.cadre) == SHIFT_MINUTES
    assert find_tasks(town, "volunteers", "waiting_period") == []
    town.verify()


def test_the_form_does_not_claim_that_her_own_hours_are_credited(town):
    lose_colleague(town)
    browser = town.browser()
    page = browser.get(f"/organise/held?shift_id={town.shift_ids[13]}&number={town.cadre.number}")
    assert WAIT_ENDS in text(page, "#proof")
    form = next(form for form in page.forms.values() if "reason" in form.fields)
    form["reason"] = "本人带队"

    page = form.submit().follow()

    page.mustcontain("Your own hours wait until 2026-04-07", no="Attendances recorded")


def test_a_correction_waits_only_where_it_adds_to_her_own_hours(town):
    held = Held(town, town.cadre)
    lose_colleague(town)

    held.correct(end=at(28, 11))
    assert (town.minutes(town.fang), town.minutes(town.cadre)) == (120, 120)

    held.correct(end=at(28, 13), reason="时间有误")
    assert (town.minutes(town.fang), town.minutes(town.cadre)) == (240, 120)
    key = attendance_id(town, held.shift_id, town.cadre)
    assert "Awaiting approval" in text(town.browser().get(held.url), f"#f-{key}")
    town.verify()


def test_she_approves_at_once_what_she_submitted_while_she_had_a_colleague(town):
    town.appoint(town.sun)
    batch = town.submit(town.line(13, town.fang))
    remove_role(town)

    town.approve(batch, town.cadre)

    assert town.minutes(town.fang) == SHIFT_MINUTES


def import_hours(town, *people):
    """Upload two earlier hours for each person as the cadre, and return the approval's route."""
    table = [("志愿者编号", "服务日期", "服务时长")]
    table += [(person.number, "2025-11-05", 2) for person in people]
    form = {"organisation_id": town.county.organisations[0].id, "source": "纸质台账"}
    job = run_import(town.county, town.cadre, "hours", "hours.csv", as_csv(table), **form)
    return f"POST imports/hours/{job['id']}/approve"


def test_an_import_counts_at_once_but_for_her_own_rows(town):
    lose_colleague(town)
    approval = import_hours(town, town.fang, town.cadre)

    town.call(approval)

    assert (town.minutes(town.fang), town.minutes(town.cadre)) == (120, 0)
    [task] = find_tasks(town, "volunteers", "earlier_hours")
    assert WAIT_ENDS in task["detail"] or "4月7日" in task["detail"]
    wait_a_week(town)
    town.call(approval, **ALONE)
    assert (town.minutes(town.fang), town.minutes(town.cadre)) == (120, 120)
    town.verify()


def test_in_an_office_of_two_the_uploader_approves_her_colleagues_rows(town):
    colleague = town.appoint(town.sun)
    approval = import_hours(town, town.fang, colleague)

    town.call(approval, colleague)
    assert (town.minutes(town.fang), town.minutes(colleague)) == (120, 0)

    assert len(find_tasks(town, "volunteers", "earlier_hours")) == 1
    town.call(approval)
    assert town.minutes(colleague) == 120
    town.verify()
