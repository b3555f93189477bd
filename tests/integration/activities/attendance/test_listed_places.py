"""A woman on the shift's list comes to the door with an account of her own.

``door`` runs from 10:00 to 12:00. Its first volunteer is the listed record 赵彩珍.
"""

from datetime import timedelta
from typing import Any

import pytest

from services.activities.core.attendance.operations.after_shift import mark_no_shows
from shared.ids import id_from
from shared.storage.mongo import Document
from tests.integration.activities.browsers import form_posting_to, main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import problem_type
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.usefixtures("webhook_copy")

ZHAO = {"name": "赵彩珍", "phone": "+8613900001111"}


def open_door(service: ActivitiesService, places: int) -> ShiftScenario:
    door = ShiftScenario(service, people=1, places=places)
    service.put_volunteer(door.people[0], **ZHAO, unclaimed=True, revision=2)
    return door


@pytest.fixture
def door(service: ActivitiesService) -> ShiftScenario:
    return open_door(service, places=5)


def arrive(door: ShiftScenario, *, scans: bool = False, **person: Any) -> Document:
    """Let a new account type the digits or scan the code, and return her sign-up."""
    person_id = door.service.put_volunteer(**(ZHAO | person))
    body = {"token": door.code()["url"]} if scans else {"digits": door.code()["digits"]}
    assert door.service.request("POST", "/check-ins/join", body, by=person_id).status_code == 200
    return door.service.get_sign_up(id_from(door.shift_id, person_id))


def answer(door: ShiftScenario, row: Document, *, same: bool | None, by: Any = None) -> Any:
    path = f"/sign-ups/{row['_id']}/listed-match"
    return door.service.request("POST", path, {"same": same}, by=by or door.organiser_headers())


def call_listed(door: ShiftScenario, action: str) -> None:
    assert door.roll_call({"sign_up_id": door.sign_up_ids[0], "action": action}).json["done"] == 1


def open_day(door: ShiftScenario, suffix: str = "") -> Any:
    return organiser_browser(door.service).get(f"/onsite/{door.shift_id}{suffix}")


def count_taken(door: ShiftScenario) -> int:
    return int(door.service.store.places.get(f"{door.shift_id}:{door.role_id}")["taken"])


def list_minutes(row: Document) -> list[tuple[int, int]]:
    """Return the valid intervals, in minutes from the shift's start."""
    minute = timedelta(minutes=1)
    return [
        (
            (interval["check_in_at"] - row["start"]) // minute,
            (interval["check_out_at"] - row["start"]) // minute,
        )
        for interval in row["intervals"]
        if not interval["void"]
    ]


def test_one_tap_gives_her_the_listed_place_in_a_full_shift(service: ActivitiesService) -> None:
    door = open_door(service, places=1)
    row = arrive(door, scans=True)
    door.advance(minutes=10)
    page = open_day(door)
    assert "名单上有一位赵彩珍，手机号相同" in main_text(page)
    form = next(form for form in page.forms.values() if "listed-match" in form.action)
    assert form.submit().follow().html.find(id="arrivals") is None
    own = service.get_sign_up(row["_id"])
    assert own["open"]["at"] == row["arrival"]["at"]
    assert "over_places" not in own["marks"]
    assert count_taken(door) == 1
    door.advance(hours=6)
    mark_no_shows(context=service.context)
    assert door.row()["status"] == "withdrawn"


def test_she_joins_like_anybody_and_the_screen_calls_the_organiser(door: ShiftScenario) -> None:
    row = arrive(door, scans=True)
    assert row["open"]
    assert open_day(door, "/screen/now").json["waiting"] == 1
    path = f"/shifts/{door.shift_id}/arrivals"
    [line] = door.service.request("GET", path, by=door.organiser_headers()).json["arrivals"]
    assert line["listed_volunteer_id"] == door.people[0]
    assert answer(door, row, same=True, by=row["volunteer_id"]).status_code in (403, 404)
    for _ in range(2):
        assert answer(door, row, same=True).status_code == 204
    assert count_taken(door) == 1
    assert open_day(door, "/screen/now").json["waiting"] == 0


@pytest.mark.parametrize("scans", [True, False])
@pytest.mark.parametrize("has_left", [True, False])
def test_earlier_tick_becomes_hers(door: ShiftScenario, scans: bool, has_left: bool) -> None:
    call_listed(door, "in")
    door.advance(minutes=40)
    row = arrive(door, scans=scans)
    door.advance(minutes=20)
    if has_left:
        end = f"/activities/{door.activity_id}/end"
        assert door.service.request("POST", end, {}, by=door.organiser_headers()).status_code == 200
    assert answer(door, row, same=True).status_code == 204
    if not has_left:
        door.check_out(row["volunteer_id"])
    assert list_minutes(door.service.get_sign_up(row["_id"])) == [(0, 60)]
    assert (list_minutes(door.row()), door.row()["open"]) == ([], None)
    latest = {event["data"]["attendance_id"]: event["data"] for event in door.attendance_events()}
    credited = [data["volunteer_id"] for data in latest.values() if not data["void"]]
    assert credited == [row["volunteer_id"]]


def test_break_after_the_listed_records_check_out_is_not_credited(door: ShiftScenario) -> None:
    call_listed(door, "in")
    door.advance(minutes=20)
    call_listed(door, "out")
    door.advance(minutes=20)
    row = arrive(door, scans=True)
    answer(door, row, same=True)
    door.advance(minutes=20)
    door.check_out(row["volunteer_id"])
    assert list_minutes(door.service.get_sign_up(row["_id"])) == [(0, 20), (40, 60)]
    assert list_minutes(door.row()) == []


def test_absence_that_the_ending_recorded_is_taken_back(door: ShiftScenario) -> None:
    row = arrive(door, scans=True)
    door.advance(minutes=60)
    end = f"/activities/{door.activity_id}/end"
    door.service.request("POST", end, {}, by=door.organiser_headers())
    assert door.row()["status"] == "no_show"
    assert answer(door, row, same=True).status_code == 204
    assert door.row()["status"] == "withdrawn"
    assert count_taken(door) == 1


def test_undoing_the_ending_does_not_bring_the_listed_record_back(door: ShiftScenario) -> None:
    call_listed(door, "in")
    door.advance(minutes=10)
    row = arrive(door, scans=True)
    door.advance(minutes=50)
    end = f"/activities/{door.activity_id}/end"
    door.service.request("POST", end, {}, by=door.organiser_headers())
    answer(door, row, same=True)
    undone = door.service.request("POST", f"{end}/undo", {}, by=door.organiser_headers())
    assert undone.status_code == 200
    listed = door.row()
    assert (listed["status"], listed["open"], list_minutes(listed)) == ("withdrawn", None, [])
    assert door.service.get_sign_up(row["_id"])["first_in_at"] == row["start"]


def test_someone_else_is_accepted_beside_the_listed_person(door: ShiftScenario) -> None:
    row = arrive(door)
    assert answer(door, row, same=False).status_code == 204
    assert door.service.get_sign_up(row["_id"])["open"]
    assert open_day(door).html.find(id="arrivals") is None
    assert problem_type(answer(door, row, same=True)) == "no-listed-match"
    assert (door.row()["status"], count_taken(door)) == ("accepted", 2)


def test_refusal_leaves_the_listed_record_its_place_and_tick(door: ShiftScenario) -> None:
    call_listed(door, "in")
    row = arrive(door)
    door.service.store.people.rows.update_one(
        {"_id": row["volunteer_id"]}, {"$set": {"status": "suspended"}}
    )
    before = door.row()
    assert answer(door, row, same=True).status_code in (403, 409)
    assert door.row() == before


def test_only_a_listed_record_with_both_name_and_phone_matches(door: ShiftScenario) -> None:
    for row in (arrive(door, name="赵小妹"), arrive(door, phone="+8613900002222")):
        assert problem_type(answer(door, row, same=True)) == "no-listed-match"
    door.service.put_volunteer(door.people[0], **ZHAO, unclaimed=False, revision=3)
    assert problem_type(answer(door, arrive(door), same=True)) == "no-listed-match"


def test_accept_all_skips_her(door: ShiftScenario) -> None:
    row = arrive(door)
    others = [arrive(door, name=name) for name in ("沈桂芳", "孙秀英")]
    page = open_day(door)
    assert "同意其余2人" in main_text(page)
    form_posting_to(page, "/arrivals/accept-all").submit().follow()
    assert all(door.service.get_sign_up(other["_id"])["open"] for other in others)
    path = f"/shifts/{door.shift_id}/arrivals/accept"
    body = {"sign_up_ids": [row["_id"]]}
    [refused] = door.service.request("POST", path, body, by=door.organiser_headers()).json[
        "refused"
    ]
    assert refused["problem"].endswith("matches-listed-person")
    assert door.service.get_sign_up(row["_id"])["open"] is None


def test_row_offers_the_check_that_merges_her_profiles(door: ShiftScenario) -> None:
    row = arrive(door)
    claim = {"claimant_ids": [row["volunteer_id"]], "unclaimed": True, "revision": 3}
    door.service.put_volunteer(door.people[0], **ZHAO, **claim)
    offer = open_day(door).html.select_one("#arrivals form[action*='/pairs/']")
    assert offer["action"].endswith(door.people[0])
    answer(door, row, same=True)
    response = form_posting_to(open_day(door), f"/pairs/{row['volunteer_id']}").submit()
    assert "/me/pair-checks/" in response.location


def test_listed_stay_after_her_own_check_out_is_kept(door: ShiftScenario) -> None:
    row = arrive(door, scans=True)
    door.advance(minutes=20)
    door.check_out(row["volunteer_id"])
    for action in ("in", "out", "in"):
        door.advance(minutes=20)
        call_listed(door, action)
    answer(door, row, same=True)
    door.advance(minutes=20)
    door.check_out(row["volunteer_id"])
    assert list_minutes(door.service.get_sign_up(row["_id"])) == [(0, 20), (40, 60), (80, 100)]


def test_listed_minutes_are_kept_if_her_own_were_reversed(door: ShiftScenario) -> None:
    call_listed(door, "in")
    door.advance(minutes=40)
    row = arrive(door, scans=True)
    door.advance(minutes=20)
    door.check_out(row["volunteer_id"])
    call_listed(door, "out")
    reversal = {"intervals.0.journal_id": "a-1", "intervals.0.credited": 0}
    door.service.store.sign_ups.rows.update_one({"_id": row["_id"]}, {"$set": reversal})
    answer(door, row, same=True)
    own = door.service.get_sign_up(row["_id"])
    assert list_minutes(own) == [(0, 60), (40, 60)]
    assert own["intervals"][1]["revision"] == 1, "the reversed one is not credited again"


@pytest.mark.parametrize("has_left", [True, False])
def test_undo_gives_each_her_own_attendance_and_asks_again(
    door: ShiftScenario, has_left: bool
) -> None:
    for action in ("in", "out", "in"):
        call_listed(door, action)
        door.advance(minutes=10)
    row = arrive(door, scans=True)
    door.advance(minutes=30)
    if has_left:
        door.check_out(row["volunteer_id"])
    page = open_day(door)
    page = next(form for form in page.forms.values() if "listed-match" in form.action).submit()

    page = form_posting_to(page.follow(), "/arrivals/listed-match").submit().follow()

    assert "名单上有一位赵彩珍，手机号相同" in main_text(page)
    assert (door.row()["status"], count_taken(door)) == ("accepted", 2)
    call_listed(door, "out")
    if not has_left:
        door.check_out(row["volunteer_id"])
    assert list_minutes(door.row()) == [(0, 10), (20, 60)]
    assert list_minutes(door.service.get_sign_up(row["_id"])) == [(30, 60)]
    assert answer(door, row, same=True).status_code == 204
    assert list_minutes(door.service.get_sign_up(row["_id"])) == [(0, 10), (20, 60)]
    assert list_minutes(door.row()) == []


def test_not_here_leaves_the_listed_record_its_place_and_tick(door: ShiftScenario) -> None:
    call_listed(door, "in")
    door.advance(minutes=40)
    row = arrive(door, scans=True)
    answer(door, row, same=True)
    path = f"/sign-ups/{row['_id']}"
    door.service.request("POST", f"{path}/not-here", by=door.organiser_headers())
    assert (door.row()["status"], door.row()["open"]["at"]) == ("accepted", row["start"])

    door.service.request("POST", f"{path}/accept", by=door.organiser_headers())
    assert answer(door, row, same=True).status_code == 204
    assert door.service.get_sign_up(row["_id"])["open"]["at"] == row["start"]
    assert (door.row()["open"], count_taken(door)) == (None, 1)


@pytest.mark.parametrize("scans", [True, False])
def test_question_is_asked_after_a_cancellation(door: ShiftScenario, scans: bool) -> None:
    call_listed(door, "in")
    door.advance(minutes=40)
    row = arrive(door, scans=scans)
    door.advance(minutes=20)
    path = f"/activities/{door.activity_id}"
    by = door.organiser_headers()
    door.service.request("POST", f"{path}/cancel", {"reason": "下雨"}, by=by)
    door.service.publish_and_consume()
    assert door.row()["status"] == "cancelled"
    assert "名单上有一位赵彩珍，手机号相同" in main_text(open_day(door))

    for same, own, listed in (
        (True, [(0, 60)], []),
        (None, [(40, 60)], [(0, 60)]),
        (True, [(0, 60)], []),
    ):
        assert answer(door, row, same=same).status_code == 204
        assert list_minutes(door.service.get_sign_up(row["_id"])) == own
        assert list_minutes(door.row()) == listed

    assert door.service.request("POST", f"{path}/take-back", by=by).status_code == 200
    door.service.publish_and_consume()
    assert (door.row()["status"], count_taken(door)) == ("withdrawn", 1)
