"""Sign-ups and activities follow changes to replicated volunteers, cases and organisations."""

from collections.abc import Callable

import pytest

from services.activities.store.format import STEPS
from shared.contracts.registers import CaseChanged
from shared.storage.mongo import Db
from tests.contracts.examples import EXAMPLES
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import OTHER, PATHS, TOWN, ids, kinds
from tests.migrations import carried


class Died(BaseException):
    """What a kill -9 looks like from the inside: nothing is caught, nothing is cleaned up."""


def test_suspension_withdraws_future_sign_ups(office: Office) -> None:
    shift_id, _ = ids(office.published())
    one, two = office.volunteers(2)
    rows = [office.sign_up(shift_id, p).json["sign_up_id"] for p in (one, two)]
    office.publish_events()
    office.volunteer(one, status="suspended", change="suspended", revision=2)
    assert [office.row(r)["status"] for r in rows] == ["withdrawn", "accepted"]
    assert sorted(kinds(office.publish_events())) == ["sign_up_moved_up", "sign_up_withdrawn"]
    office.volunteer(one, status="active", change="returned", revision=3)
    assert office.row(rows[0])["status"] == "waitlisted", "her place is taken, so she has a turn"
    assert kinds(office.publish_events()) == ["sign_up_waitlisted"]
    office.volunteer(one, status="suspended", change="suspended", revision=2)
    assert office.row(rows[0])["status"] == "waitlisted"


def test_sign_ups_take_the_newest_volunteer_details(office: Office) -> None:
    shift_id, _ = ids(office.published())
    person = office.volunteer()
    row = office.sign_up(shift_id, person).json["sign_up_id"]
    office.volunteer(person, name="李夏荷", pinyin=["lixiahe"], phone="+8613900139000", revision=3)
    office.volunteer(person, name="旧名", pinyin=["jiuming"], revision=2)
    found = office.row(row)
    assert (found["name"], found["name_key"], found["phone"]) == (
        "李夏荷",
        "lixiahe",
        "+8613900139000",
    )


def test_older_case_event_does_not_overwrite_a_newer_one(office: Office) -> None:
    for revision, title in ((2, "家教巡回报告50场"), (1, "家教巡回报告40场")):
        office.case("d1" * 12, "task", title=title, revision=revision)
    [kept] = office.store.copies.kept["cases"].rows.find()
    assert kept["title"] == "家教巡回报告50场"


def test_event_without_a_year_takes_it_from_the_title(office: Office) -> None:
    """As events did at first, and the copies that were made of them."""
    told = {name: one for name, one in EXAMPLES[CaseChanged.type].items() if name != "year"}
    office.deliver(CaseChanged, {**told, "kind": "task", "title": "2026 家教 40场"})
    [kept] = office.store.copies.kept["cases"].rows.find()
    assert (kept["year"], kept["title"]) == (2026, "家教 40场")


def test_migration_moves_the_year_out_of_plan_item_titles(make_database: Callable[[str], Db]) -> None:
    rows = [
        {"_id": "d1", "kind": "task", "title": "2026 家教 40场", "revision": 1},
        {"_id": "d2", "kind": "task", "title": "2027 $家教", "revision": 2},
        {"_id": "d3", "kind": "task", "title": "2025 家教", "year": 2026, "revision": 1},
        {"_id": "d4", "kind": "project", "title": "2026 寸草心", "revision": 1},
    ]
    after = carried(make_database("activities"), STEPS[0], {"cases": rows})["cases"]
    assert after == [
        rows[0] | {"year": 2026, "title": "家教 40场"},
        rows[1] | {"year": 2027, "title": "$家教"},
        *rows[2:],
    ]


def test_moving_an_organisation_moves_its_activities(office: Office) -> None:
    activity = office.published()
    row = office.sign_up(ids(activity)[0], office.volunteer()).json["sign_up_id"]
    office.organisation(TOWN, path=f"/{OTHER}/{TOWN}/", revision=2)
    assert office.row(row)["organisation_path"] == f"/{OTHER}/{TOWN}/"
    assert office.row(row)["organisation_ids"] == [OTHER, TOWN]
    listed = office.ask("GET", f"/activities?organisation_id={OTHER}").json["items"]
    assert [item["activity_id"] for item in listed] == [activity["activity_id"]]


def test_moving_an_organisation_moves_its_cases(office: Office) -> None:
    office.case("d3" * 12, "place", organisation_id=TOWN, organisation_path=PATHS[TOWN])
    office.organisation(TOWN, path=f"/{OTHER}/{TOWN}/", revision=2)
    for path, found in ((PATHS[TOWN], 0), (f"/{OTHER}/{TOWN}/", 1)):
        assert len(office.store.copies.open_cases("place", [path], 9)) == found, path


def test_organisation_move_resumes_after_a_crash(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    row = office.sign_up(ids(office.published())[0], office.volunteer()).json["sign_up_id"]
    state = {"path": f"/{OTHER}/{TOWN}/", "revision": 2}

    def die(*_: object) -> None:
        raise Died

    with monkeypatch.context() as patch:
        patch.setattr(office.store.sign_up_sync, "move_organisation", die)
        with pytest.raises(Died):
            office.organisation(TOWN, **state)
    office.organisation(TOWN, **state)
    assert office.row(row)["organisation_path"] == state["path"]
    assert "moving" not in (office.store.copies.organisation(TOWN) or {})
