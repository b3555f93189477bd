"""A role's credit type: service earns hours; training and guest roles earn none."""

import csv
import io
from datetime import timedelta
from typing import Any

import pytest

from tests.integration.activities.harness import Office
from tests.integration.activities.samples import activity_fields, ids, kept, problem, shift_fields
from tests.integration.activities.scenario import Site

LEARN = {"name": "学员", "places": 5, "gives": "training"}
HELP = {"name": "来宾", "places": 5, "gives": "nothing"}


def lesson(office: Office, **role: str) -> dict[str, Any]:
    return shift_fields(office, roles=[LEARN | role])


def test_attendance_event_has_the_credit_type(office: Office) -> None:
    told = []
    for gives in ("training", "service"):
        site = Site(office, people=1, shifts=[lesson(office, gives=gives)])
        site.come(site.people[0])
        site.later(hours=1)
        site.go(site.people[0])
        told += [event["data"]["gives"] for event in site.recorded()]
    assert told == ["training", "service"]


@pytest.mark.parametrize(("gives", "zh"), [("training", "培训"), ("service", "服务时长")])
def test_roster_and_export_show_the_credit_type(office: Office, gives: str, zh: str) -> None:
    site = Site(office, people=1, shifts=[lesson(office, gives=gives)])
    asked = f"?activity_id={site.activity_id}"
    [line] = office.ask("GET", f"/rosters{asked}", by=office.organiser()).json["items"]
    assert line["gives"] == gives
    table = office.ask("GET", f"/rosters/export{asked}&format=csv", by=office.organiser())
    [row] = csv.DictReader(io.StringIO(table.text.removeprefix("\ufeff")))
    assert row["所得"] == zh


def test_credit_type_is_fixed_after_publication(office: Office) -> None:
    draft = office.draft(shifts=[lesson(office)])
    shift = kept(draft["shifts"][0])
    same = office.change(draft, shifts=[shift])
    assert same.json["shifts"][0]["roles"][0]["gives"] == "training"
    shift["roles"][0]["gives"] = "service"
    changed = office.change(same.json, shifts=[shift])
    assert changed.json["shifts"][0]["roles"][0]["gives"] == "service"
    public = office.step(changed.json, "publish").json
    shift["roles"][0]["gives"] = "nothing"
    refused = office.change(public, shifts=[shift])
    assert (refused.status_code, problem(refused)) == (409, "fixed")
    del shift["roles"][0]["gives"]
    more = office.change(public, shifts=[{**shift, "roles": [*shift["roles"], HELP]}])
    assert [one["gives"] for one in more.json["shifts"][0]["roles"]] == ["service", "nothing"]


def test_unknown_credit_type_is_refused(office: Office) -> None:
    body = activity_fields(office, shifts=[lesson(office, gives="money")])
    assert office.ask("POST", "/activities", body, by=office.organiser()).status_code == 422


def test_checked_in_volunteer_cannot_move_to_another_credit_type(office: Office) -> None:
    site = Site(office, people=1, shifts=[lesson(office, gives="service")])
    shift = kept(site.activity["shifts"][0])
    office.clock.now -= timedelta(hours=1)
    more = office.change(site.activity, shifts=[{**shift, "roles": [*shift["roles"], HELP]}]).json
    office.clock.now += timedelta(hours=1)
    _, other = ids(more, role=1)
    site.come(site.people[0])
    road = f"/sign-ups/{site.sign_up_ids[0]}/move"
    refused = office.ask("POST", road, {"role_id": other}, by=site.chief())
    assert (refused.status_code, problem(refused)) == (409, "gives-other")
