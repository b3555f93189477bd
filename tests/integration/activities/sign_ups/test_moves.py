"""Moving volunteers between roles and shifts, departed persons in charge, and moved dates."""

from typing import Any

from shared.contracts.volunteers import VolunteerChanged
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import (
    ORGANISER,
    TOWN,
    ids,
    kept,
    kinds,
    shift_fields,
    volunteer_state,
)
from tests.integration.activities.scenario import Site

ROLES = [{"name": "引导", "places": 1}, {"name": "打扫", "places": 1}]


def move(site: Site, sign_up_id: str, **to: Any) -> Any:
    return site.office.ask("POST", f"/sign-ups/{sign_up_id}/move", to, by=site.chief())


def gates(office: Office) -> tuple[Site, list[str], str]:
    """Two gates at the same time; somebody stands at the first. Her sign-up's id."""
    two = [shift_fields(office) | {"roles": ROLES}, shift_fields(office, length=3)]
    site = Site(office, people=0, shifts=two)
    her = office.volunteer()
    first, second = (one["shift_id"] for one in site.activity["shifts"])
    row = office.sign_up(first, her, ids(site.activity)[1]).json["sign_up_id"]
    office.clock.now = office.row(row)["start"]
    site.come(her)
    office.publish_events()
    return site, [first, second], row


def test_checked_in_volunteer_changes_role_and_stays_checked_in(office: Office) -> None:
    site, _, row = gates(office)
    other = ids(site.activity, role=1)[1]
    assert move(site, row, role_id=other).json["role"] == "打扫"
    assert office.row(row)["open"]
    [told] = office.publish_events()
    assert (told["data"]["done_by"], told["data"]["changes"]) == ("organiser", ["role"])
    taken = [r["taken"] for r in read(office, site)["shifts"][0]["roles"]]
    assert taken == [0, 1]


def test_checked_in_volunteer_changes_shift_without_a_gap(office: Office) -> None:
    site, (_, second), row = gates(office)
    site.later(minutes=30)
    moved = move(site, row, shift_id=second)
    assert moved.status_code == 200, moved.json
    old, new = office.row(row), office.row(moved.json["sign_up_id"])
    assert (old["status"], old["open"], new["status"]) == ("withdrawn", None, "accepted")
    assert old["intervals"][0]["check_out_at"] == new["open"]["at"] == office.clock.now
    assert sorted(kinds(office.publish_events())) == ["attendance_recorded", "sign_up_rescheduled"]
    site.later(minutes=60)
    out = site.call({"sign_up_id": new["_id"], "action": "out"}, shift_id=second)
    assert out.json["rows"][0]["outcome"] == "done", out.json
    busy = office.store.people.require(new["volunteer_id"])["busy"]
    assert [one["shift_id"] for one in busy] == [second]


def test_move_to_a_full_role_needs_the_organisers_override(office: Office) -> None:
    site, (_, second), row = gates(office)
    assert office.sign_up(second, office.volunteer()).status_code in (201, 409)
    office.store.places.rows.update_many({"shift_id": second}, {"$set": {"taken": 1}})
    assert move(site, row, shift_id=second).status_code == 409
    assert move(site, row, shift_id=second, over_places=True).status_code == 200
    assert move(site, row, shift_id=second).status_code == 409, "she has gone"


def read(office: Office, site: Site) -> Any:
    return office.ask("GET", f"/activities/{site.activity_id}").json


def test_contact_of_a_departed_person_in_charge_is_hidden(office: Office) -> None:
    mine = office.published()
    shown = office.published(contact="138 0013 8000", shifts=[shift_fields(office, hours=73)])
    her = office.volunteer()
    rows = [office.sign_up(ids(one)[0], her).json["sign_up_id"] for one in (mine, shown)]
    gone = volunteer_state(ORGANISER, name="王组织", status="left", revision=9)
    office.deliver(VolunteerChanged, gone)
    for activity in (mine, shown):
        told = office.ask("GET", f"/activities/{activity['activity_id']}").json
        assert (told["person_in_charge"]["name"], told["contact"]) == ("", None)
    contact = office.ask("GET", f"/sign-ups/{rows[0]}", by=her).json["contact"]
    assert "13800138000" not in str(contact)
    path = f"/{mine['organisation_id']}/"
    assert office.store.overview.count_without_person_in_charge([path]) == 0
    above = office.store.activities.require(mine["activity_id"])["organisation_path"]
    assert office.store.overview.count_without_person_in_charge([above]) == 2
    new = office.volunteer(name="李接手")
    now = office.ask("GET", f"/activities/{mine['activity_id']}").json
    assert office.change(now, person_in_charge_id=new).status_code == 200
    assert office.store.overview.count_without_person_in_charge([above]) == 1


def test_roster_date_filter_includes_an_overnight_shift_on_both_days(office: Office) -> None:
    site = Site(office, people=2, hours=61, length=6)  # 22:00 to 04:00
    path = f"/rosters?organisation_id={TOWN}"
    for since, until, people in (
        ("2026-11-24T00:00:00%2B08:00", "2026-11-25T00:00:00%2B08:00", 2),
        ("2026-11-23T00:00:00%2B08:00", "2026-11-24T00:00:00%2B08:00", 2),
        ("2026-11-24T04:00:00%2B08:00", "2026-11-25T00:00:00%2B08:00", 0),
        ("2026-11-22T00:00:00%2B08:00", "2026-11-23T00:00:00%2B08:00", 0),
    ):
        asked = f"{path}&from={since}&to={until}"
        answer = office.ask("GET", asked, by=site.chief())
        assert len(answer.json["items"]) == people, (since, answer.json)


def test_sign_up_window_moves_with_a_postponed_activity(office: Office) -> None:
    closes = office.at(hours=30).isoformat()
    old = office.published(closes_at=closes)
    shift = kept(old["shifts"][0])
    later = {"start": office.at(days=9).isoformat(), "end": office.at(days=9.1).isoformat()}
    moved = office.change(old, shifts=[shift | later], closes_at=closes)
    assert moved.status_code == 200
    office.clock.advance(days=3)
    assert office.sign_up(ids(old)[0], office.volunteer()).status_code == 201


def test_sign_up_window_moves_with_an_earlier_activity(office: Office) -> None:
    old = office.published(
        shifts=[shift_fields(office, hours=200)], opens_at=office.at(days=5).isoformat()
    )
    shift = kept(old["shifts"][0])
    sooner = {"start": office.at(days=3).isoformat(), "end": office.at(days=3.1).isoformat()}
    assert office.change(old, shifts=[shift | sooner]).status_code == 200
    office.clock.advance(days=2)
    assert office.sign_up(ids(old)[0], office.volunteer()).status_code == 201
