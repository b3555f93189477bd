"""Waiting at the door changes only who decides.

``door`` is a running shift (10:00–12:00) with one accepted volunteer and two free places. Times are
in minutes since its start.
"""

from datetime import timedelta
from typing import Any

import pytest

from services.activities.core.attendance.operations.after_shift import (
    close_forgotten_check_ins,
    mark_no_shows,
)
from services.activities.core.closing.operations.arrivals import decline_undecided
from services.activities.core.closing.operations.closing import (
    close_overdue_activities,
    end_activities,
)
from services.activities.core.profile_changes.domain import combine, count_arrivals, split
from services.activities.core.sign_ups.domain.arrivals import (
    arrival_state,
    as_admitted,
    count_arrival,
)
from services.activities.core.sign_ups.domain.terminations import was_removed
from services.activities.store.arrival_migration import add_uncounted_check_ins
from shared.ids import id_from
from shared.language.stored_texts import NEVER_ACCEPTED
from shared.storage.mongo import Document
from tests.integration.activities.attendance.on_site_pages_helpers import onsite_path, staff_browser
from tests.integration.activities.browsers import form_posting_to
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields, shift_id_of
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario
from tests.integration.activities.sign_ups.shift_story import EIGHT_YEARS_OLD

pytestmark = pytest.mark.usefixtures("webhook_copy")


def list_stays(row: Any) -> list[tuple[int, int | None]]:
    def minute(moment: Any) -> int:
        return int((moment - row["start"]) / timedelta(minutes=1))

    stays: list[tuple[int, int | None]] = [
        (minute(interval["check_in_at"]), minute(interval["check_out_at"]))
        for interval in row["intervals"]
        if not interval["void"]
    ]
    return [*stays, (minute(row["open"]["at"]), None)] if row["open"] else stays


class Door(ShiftScenario):
    """A shift with the steps that are taken at its door."""

    def join(self, person_id: str, evidence: str = "digits", **body: Any) -> Document:
        code = {"token" if evidence == "url" else "digits": self.code()[evidence]}
        response = self.service.request("POST", "/check-ins/join", code | body, by=person_id)
        return dict(response.json or {})

    def wait(self) -> str:
        person_id = self.service.put_volunteer()
        assert self.join(person_id)["state"] == "waiting"
        return person_id

    def post(self, path: str, body: Any = None) -> Document:
        response = self.service.request("POST", path, body or {}, by=self.organiser_headers())
        assert response.status_code < 300, response.json
        return dict(response.json or {})

    def decide(self, person_id: str, decision: str) -> Document:
        return self.post(f"/sign-ups/{id_from(self.shift_id, person_id)}/{decision}")

    def act(self, action: str) -> None:
        self.post(f"/activities/{self.activity_id}/{action}")

    def row_of(self, person_id: str) -> Document:
        return self.service.get_sign_up(id_from(self.shift_id, person_id))

    def stays(self, person_id: str) -> list[tuple[int, int | None]]:
        """Return her attendance that counts. A check-in that is still open ends with None."""
        return list_stays(self.row_of(person_id))

    def counts(self) -> tuple[int, int, int]:
        counter = self.service.store.places.get(f"{self.shift_id}:{self.role_id}")
        assert counter is not None
        return counter["taken"], counter["waiting"], counter["applied"]


@pytest.fixture
def door(service: ActivitiesService) -> Door:
    return Door(service, people=1, places=3)


def give_place(door: Door, person_id: str, route: str) -> None:
    if route == "accept":
        door.decide(person_id, "accept")
    elif route == "roll call":
        entry = {"volunteer_id": person_id, "action": "in", "walk_in": True}
        assert door.roll_call(entry).status_code == 200
    else:
        text = f"1. {door.row_of(person_id)['number']}"
        body = {"text": text, "word": "接龙", "adults": True, "here": route == "list, here"}
        [line] = door.post(f"/shifts/{door.shift_id}/pasted-list", body)["rows"]
        assert line["outcome"] == "done"


@pytest.mark.parametrize("route", ["accept", "roll call", "list", "list, here"])
def test_any_place_counts_her_stays_on_the_organisers_word(door: Door, route: str) -> None:
    door.advance(minutes=5)
    person_id = door.wait()
    door.advance(minutes=25)
    assert door.join(person_id, leaving=True)["left_at"]
    door.advance(minutes=30)
    returned = door.join(person_id)
    assert (returned["state"], returned["left_at"]) == ("waiting", None)
    assert (door.stays(person_id), door.attendance_events()) == ([], [])
    door.advance(minutes=15)

    give_place(door, person_id, route)

    assert door.stays(person_id) == [(5, 30), (60, None)]
    assert door.row_of(person_id)["open"]["recorded_by"] == OTHER_ORGANISER
    [event] = door.attendance_events()
    assert event["data"]["recorded_by"] == OTHER_ORGANISER
    assert door.counts() == (2, 0, 0)


def test_joining_again_after_a_check_out_checks_her_in(door: Door) -> None:
    person_id = door.service.put_volunteer()
    door.join(person_id, "url")
    door.advance(minutes=30)
    door.check_out(person_id)
    door.advance(minutes=30)
    assert door.join(person_id, "url")["state"] == "joined"
    assert door.stays(person_id) == [(0, 30), (60, None)]


def put_on_waitlist(service: ActivitiesService) -> tuple[Door, str]:
    """Return a full shift that starts in 20 minutes, and the first of two on its waitlist."""
    door = Door(service, people=1)
    door.advance(hours=-2)
    first_id = service.put_volunteer()
    for person_id in (first_id, service.put_volunteer()):
        service.sign_up(door.shift_id, person_id)
    door.advance(minutes=100)
    assert door.join(first_id, "url")["state"] == "waiting"
    return door, first_id


def test_she_keeps_her_turn_on_the_waitlist(service: ActivitiesService) -> None:
    door, person_id = put_on_waitlist(service)
    door.advance(minutes=5)
    door.decide(door.people[0], "decline")
    assert door.stays(person_id) == [(-20, None)]
    assert door.counts() == (1, 1, 0)


@pytest.mark.parametrize("was_accepted", [False, True])
def test_not_here_leaves_her_in_her_turn(service: ActivitiesService, was_accepted: bool) -> None:
    door, person_id = put_on_waitlist(service)
    if was_accepted:
        door.decide(person_id, "accept")
    assert door.decide(person_id, "not-here")["state"] == "turned_away"
    assert door.counts() == (1, 2, 0)
    assert door.join(person_id, "url")["type"].endswith("was-declined")
    door.decide(door.people[0], "decline")
    assert (door.row_of(person_id)["status"], door.stays(person_id)) == ("accepted", [])


def test_a_shift_that_she_went_on_to_does_not_clash(service: ActivitiesService) -> None:
    elsewhere = service.publish_activity(shifts=[shift_fields(service, 50, 2)])
    door = Door(service, people=1, places=3)
    person_id = door.wait()
    door.advance(minutes=25)
    door.join(person_id, leaving=True)
    door.advance(minutes=35)
    body = {"token": door.code(shift_id_of(elsewhere))["url"]}
    assert service.request("POST", "/check-ins/join", body, by=person_id).status_code == 200
    door.decide(person_id, "accept")
    assert door.stays(person_id) == [(0, 25)]


@pytest.mark.parametrize("steps", [("accept", "undo"), ("undo", "accept")], ids="-".join)
def test_an_undone_ending_reopens_her_check_in(door: Door, steps: tuple[str, str]) -> None:
    person_id = door.wait()
    door.advance(minutes=60)
    door.act("end")
    for step in steps:
        if step == "accept":
            door.decide(person_id, "accept")
        else:
            door.act("end/undo")
    assert door.stays(person_id) == [(0, None)]
    assert door.row_of(person_id)["open"]["recorded_by"] == OTHER_ORGANISER


def test_a_longer_shift_adds_nothing_to_her_forgotten_check_out(door: Door) -> None:
    person_id = door.wait()
    shift = door.activity["shifts"][0]
    end = door.row()["end"] + timedelta(hours=1)
    roles = [
        {name: role[name] for name in ("role_id", "name", "places")} for role in shift["roles"]
    ]
    edit = {"shift_id": door.shift_id, "start": shift["start"], "end": end.isoformat()}
    response = door.service.edit_activity(door.activity, shifts=[edit | {"roles": roles}])
    assert response.status_code == 200, response.json
    door.service.publish_and_consume()
    door.advance(hours=6)
    door.decide(person_id, "accept")
    close_forgotten_check_ins(context=door.service.context)
    assert door.stays(person_id) == [(0, 120)]


@pytest.mark.parametrize("is_ended_by_hand", [False, True])
def test_not_here_takes_back_the_absences_that_she_caused(
    door: Door, is_ended_by_hand: bool
) -> None:
    context = door.service.context
    person_id = door.service.put_volunteer()
    door.join(person_id, "url")
    door.advance(hours=4)
    if is_ended_by_hand:
        door.act("end")
    close_forgotten_check_ins(context=context)
    mark_no_shows(context=context)
    assert door.row()["status"] == "no_show"

    door.decide(person_id, "not-here")
    mark_no_shows(context=context)
    assert (door.row()["status"], door.row()["unrecorded"]) == ("accepted", "waiting")

    door.decide(person_id, "accept")
    mark_no_shows(context=context)
    assert (door.row()["status"], door.stays(person_id)) == ("no_show", [(0, 120)])


def test_not_here_leaves_a_listed_volunteer_her_place_in_an_unrecorded_shift(door: Door) -> None:
    person_id = door.wait()
    give_place(door, person_id, "list")
    door.advance(minutes=30)
    door.check_out(person_id)
    door.decide(person_id, "not-here")
    door.advance(hours=4)
    door.act("end")
    mark_no_shows(context=door.service.context)
    assert [row["status"] for row in (door.row(), door.row_of(person_id))] == ["accepted"] * 2
    assert door.stays(person_id) == []


def list_refusals(door: Door) -> list[str]:
    events = door.service.publish_events()
    return [event["data"]["reason"] for event in events if event["type"].endswith("_declined")]


def test_closing_declines_and_tells_whoever_still_waits(door: Door) -> None:
    door.wait()
    door.advance(hours=4)
    door.act("close")
    assert list_refusals(door) == [NEVER_ACCEPTED]
    assert door.counts() == (1, 0, 0)


def test_closing_does_not_list_a_waitlisted_arrival_as_removed(service: ActivitiesService) -> None:
    door, person_id = put_on_waitlist(service)
    door.advance(hours=4)
    door.act("close")
    row: Any = door.row_of(person_id)
    assert (row["status"], was_removed(row)) == ("declined", False)


def test_an_ending_declines_her_once_it_cannot_be_undone(door: Door) -> None:
    door.wait()
    door.advance(hours=1)
    door.act("end")
    for hours, refusals in ((23, []), (2, [NEVER_ACCEPTED]), (1, [])):
        door.advance(hours=hours)
        decline_undecided(context=door.service.context)
        assert list_refusals(door) == refusals


def test_a_merge_with_a_listed_profile_counts_her_arrival(door: Door) -> None:
    newcomer_id = door.wait()
    listed_id = door.people[0]
    door.advance(minutes=30)
    parts: Any = {key: door.row_of(key) for key in (listed_id, newcomer_id)}
    merged = combine(count_arrivals(parts, door.service.clock.now), listed_id)
    assert (merged["status"], merged["first_in_at"]) == ("accepted", merged["start"])
    assert [key for key, part in split(merged).items() if part["open"]] == [newcomer_id]


def test_a_merge_of_two_waiting_profiles_keeps_the_earlier_arrival(door: Door) -> None:
    duplicate_id = door.wait()
    door.advance(minutes=25)
    kept_id = door.wait()
    parts: Any = {key: door.row_of(key) for key in (kept_id, duplicate_id)}
    merged = combine(count_arrivals(parts, door.service.clock.now), kept_id)
    assert count_arrival(merged, door.service.clock.now)["first_in_at"] == merged["start"]


def merge(service: ActivitiesService, key: str, kept_id: str) -> None:
    merged = {"merged_into": kept_id, "merge_chain": [kept_id], "merge_targets": [kept_id]}
    service.put_volunteer(key, revision=2, status="left", **merged)


def test_both_can_be_accepted_after_their_merge_is_undone(door: Door) -> None:
    duplicate_id = door.wait()
    door.advance(minutes=20)
    door.join(duplicate_id, leaving=True)
    door.advance(minutes=5)
    kept_id = door.wait()
    merge(door.service, duplicate_id, kept_id)
    assert door.counts() == (1, 0, 1)

    undone = {"merged_into": None, "merge_chain": [], "merge_targets": [kept_id]}
    door.service.put_volunteer(duplicate_id, revision=3, **undone)

    for person_id in (duplicate_id, kept_id):
        door.decide(person_id, "accept")
    assert (door.stays(duplicate_id), door.stays(kept_id)) == ([(0, 20)], [(25, None)])


def merge_two_waits(door: Door, *, has_left: bool) -> tuple[Any, str, str]:
    """Merge, at minute 40, a profile that waits from minute 0 into one that does from minute 25."""
    duplicate_id = door.wait()
    door.advance(minutes=20)
    if has_left:
        door.join(duplicate_id, leaving=True)
    door.advance(minutes=5)
    kept_id = door.wait()
    door.advance(minutes=15)
    parts: Any = {key: door.row_of(key) for key in (kept_id, duplicate_id)}
    return combine(count_arrivals(parts, door.service.clock.now), kept_id), kept_id, duplicate_id


def test_a_merge_of_two_waiting_profiles_keeps_a_finished_stay(door: Door) -> None:
    merged, _, _ = merge_two_waits(door, has_left=True)
    assert list_stays(merged | count_arrival(merged, door.service.clock.now)) == [
        (0, 20),
        (25, None),
    ]


@pytest.mark.parametrize("is_accepted", [False, True])
@pytest.mark.parametrize(
    ("has_left", "stays"), [(True, [(25, None), (0, 20)]), (False, [(25, 40), (0, None)])]
)
def test_an_undone_merge_gives_each_profile_her_own_wait(
    door: Door, has_left: bool, stays: list[tuple[int, int | None]], is_accepted: bool
) -> None:
    merged, *profile_ids = merge_two_waits(door, has_left=has_left)
    if is_accepted:
        merged |= {"status": "accepted", **count_arrival(merged, door.service.clock.now)}

    parts = split(merged)

    for key, stay in zip(profile_ids, stays, strict=True):
        row = combine({key: parts[key]}, key)
        assert arrival_state(row) == ("joined" if is_accepted else "waiting")
        assert row["arrival"]["at"] == row["start"] + timedelta(minutes=stay[0])
        assert list_stays(row if is_accepted else as_admitted(row)) == [stay]


def test_an_undone_merge_returns_an_arrival_that_was_accepted_meanwhile(door: Door) -> None:
    duplicate_id = door.wait()
    parts: Any = {duplicate_id: door.row_of(duplicate_id)}
    kept_id = door.service.put_volunteer()
    merged = combine(parts, kept_id)
    merged["volunteer_id"] = kept_id
    merged["status"] = "accepted"
    merged |= count_arrival(merged, door.service.clock.now)
    assert [key for key, part in split(merged).items() if part["open"]] == [duplicate_id]


def test_accepting_ends_her_stay_where_she_joined_another_shift(service: ActivitiesService) -> None:
    other = service.publish_activity(shifts=[shift_fields(service, 49, 2)])
    door = Door(service, people=1, places=3)
    person_id = door.wait()
    door.advance(minutes=40)
    body = {"token": door.code(shift_id_of(other))["url"]}
    assert service.request("POST", "/check-ins/join", body, by=person_id).status_code == 200
    door.advance(minutes=20)

    door.decide(person_id, "accept")

    assert door.stays(person_id) == [(0, 40)]
    assert "forgotten_check_out" in door.row_of(person_id)["marks"]
    assert len(door.attendance_events()) == 1


@pytest.mark.parametrize(
    ("route", "is_ended"),
    [("accept", False), ("roll call", False), ("list", False), ("accept", True)],
)
def test_her_wait_ends_when_she_is_on_another_roll_call(
    service: ActivitiesService, route: str, is_ended: bool
) -> None:
    other = service.publish_activity(shifts=[shift_fields(service, 49, 2)])
    door = Door(service, people=1, places=3)
    person_id = door.wait()
    door.advance(minutes=40)
    rows = [{"volunteer_id": person_id, "action": "in", "walk_in": True}]
    door.post(f"/shifts/{shift_id_of(other)}/roll-call", {"rows": rows})
    door.advance(minutes=20)
    if is_ended:
        door.act("end")

    give_place(door, person_id, route)

    back_again = [(60, None)] if route == "roll call" else []
    assert door.stays(person_id) == [(0, 40), *back_again]


def test_a_merge_counts_her_wait_only_until_another_roll_call(service: ActivitiesService) -> None:
    other = service.publish_activity(shifts=[shift_fields(service, 49, 2)])
    door = Door(service, people=1, places=3)
    newcomer_id = door.wait()
    listed_id = door.people[0]
    door.advance(minutes=40)
    rows = [{"volunteer_id": newcomer_id, "action": "in", "walk_in": True}]
    door.post(f"/shifts/{shift_id_of(other)}/roll-call", {"rows": rows})
    door.advance(minutes=20)

    merge(service, newcomer_id, listed_id)

    assert door.stays(listed_id) == [(0, 40)]


@pytest.mark.parametrize("is_at_door", [False, True])
def test_nobody_moves_up_after_the_start(service: ActivitiesService, is_at_door: bool) -> None:
    door = Door(service, people=1)
    door.advance(hours=-2)
    person_id = service.put_volunteer()
    service.sign_up(door.shift_id, person_id)
    door.advance(minutes=125)
    if is_at_door:
        assert door.join(person_id, "url")["state"] == "waiting"
    door.decide(door.people[0], "decline")
    assert door.row_of(person_id)["status"] == "waitlisted"


def cancel_while_she_waits(door: Door, path: str) -> str:
    """Let a volunteer wait from minute 5, cancel at minute 60, and return her id."""
    door.advance(minutes=5)
    person_id = door.wait()
    door.advance(minutes=55)
    door.post(f"{path}/cancel", {"reason": "下雨"})
    door.service.publish_and_consume()
    door.advance(minutes=20)
    return person_id


def test_she_can_be_accepted_for_the_time_until_a_cancellation(door: Door) -> None:
    person_id = cancel_while_she_waits(door, f"/activities/{door.activity_id}")

    assert door.decide(person_id, "accept")["status"] == "cancelled"

    assert door.stays(person_id) == [(5, 60)]
    [event] = door.attendance_events()
    assert event["data"]["recorded_by"] == OTHER_ORGANISER
    assert door.counts() == (0, 0, 0)
    door.act("take-back")
    door.service.publish_and_consume()
    assert (door.row_of(person_id)["status"], door.stays(person_id)) == ("accepted", [(5, None)])
    assert door.counts() == (2, 0, 0)


@pytest.mark.parametrize("cancelled", ["activities", "shifts"])
def test_she_can_be_accepted_before_a_cancellation_reaches_her(door: Door, cancelled: str) -> None:
    person_id = door.wait()
    door.advance(minutes=60)
    key = door.activity_id if cancelled == "activities" else door.shift_id
    door.post(f"/{cancelled}/{key}/cancel", {"reason": "下雨"})

    assert door.decide(person_id, "accept")["status"] == "cancelled"

    door.service.publish_and_consume()
    assert (door.stays(person_id), door.counts()) == ([(0, 60)], (0, 0, 0))


def test_she_can_be_accepted_as_soon_as_a_cancellation_is_taken_back(door: Door) -> None:
    person_id = cancel_while_she_waits(door, f"/activities/{door.activity_id}")
    door.act("take-back")

    assert door.decide(person_id, "accept")["status"] == "accepted"

    door.service.publish_and_consume()
    assert (door.stays(person_id), door.counts()) == ([(5, None)], (2, 0, 0))


def test_she_can_be_accepted_as_soon_as_a_voided_activity_is_restored(door: Door) -> None:
    person_id = door.wait()
    door.advance(hours=2)
    door.act("end")
    door.post(f"/activities/{door.activity_id}/void", {"reason": "重复登记"})
    door.service.publish_and_consume()
    door.post(f"/activities/{door.activity_id}/restore", {"reason": "确已举办"})

    assert door.decide(person_id, "accept")["status"] == "accepted"

    door.service.publish_and_consume()
    assert (door.stays(person_id), door.counts()) == ([(0, 120)], (2, 0, 0))


@pytest.mark.parametrize("cancelled", ["activities", "shifts"])
def test_a_wait_at_a_cancelled_shift_is_declined_in_the_end(door: Door, cancelled: str) -> None:
    context = door.service.context
    key = door.activity_id if cancelled == "activities" else door.shift_id
    person_id = cancel_while_she_waits(door, f"/{cancelled}/{key}")
    for days, refusals in ((2, 0), (context.settings.close_after_days, 1), (1, 0)):
        door.advance(days=days)
        end_activities(context=context)
        close_overdue_activities(context=context)
        decline_undecided(context=context)
        assert len(list_refusals(door)) == refusals
    row = door.row_of(person_id)
    assert (row["status"], row["arrival"]["is_turned_away"]) == ("cancelled", True)
    assert (door.stays(person_id), door.counts()) == ([], (0, 0, 0))


def test_a_child_can_be_accepted_with_her_mother_after_a_cancellation(door: Door) -> None:
    mother_id = door.wait()
    child_id = door.service.put_volunteer(birth_date=EIGHT_YEARS_OLD, guardian_ids=[mother_id])
    assert door.join(child_id)["state"] == "waiting"
    cancel_while_she_waits(door, f"/activities/{door.activity_id}")

    for person_id in (mother_id, child_id):
        door.decide(person_id, "accept")

    assert "accompanied" in door.row_of(child_id)["marks"]
    assert door.stays(child_id) == [(0, 60)]


def test_the_page_of_a_cancelled_shift_offers_both_decisions(service: ActivitiesService) -> None:
    door = Door(service, people=1, places=3)
    person_id = cancel_while_she_waits(door, f"/shifts/{door.shift_id}")
    page = staff_browser(service).get(onsite_path(door))

    page = form_posting_to(page, "/not-here").submit().follow()
    assert door.row_of(person_id)["arrival"]["is_turned_away"]
    assert door.stays(person_id) == []

    form_posting_to(page, "/arrivals/accept").submit().follow()
    assert door.stays(person_id) == [(5, 60)]


@pytest.mark.parametrize("evidence", ["url", "digits"])
@pytest.mark.parametrize("route", ["accept", "roll call", "list"])
def test_her_wait_ends_when_she_comes_to_another_door(
    service: ActivitiesService, route: str, evidence: str
) -> None:
    other = service.publish_activity(shifts=[shift_fields(service, 49, 2)])
    door = Door(service, people=1, places=3)
    person_id = door.wait()
    door.advance(minutes=40)
    code = door.code(shift_id_of(other))[evidence]
    body = {"token" if evidence == "url" else "digits": code}
    assert service.request("POST", "/check-ins/join", body, by=person_id).status_code == 200
    door.advance(minutes=20)

    give_place(door, person_id, route)

    back_again = [(60, None)] if route == "roll call" else []
    assert door.stays(person_id) == [(0, 40), *back_again]
    assert "forgotten_check_out" in door.row_of(person_id)["marks"]
    other_id = id_from(shift_id_of(other), person_id)
    if route == "accept":
        assert door.post(f"/sign-ups/{other_id}/accept")["status"] == "accepted"


def test_no_status_reads_like_the_action_that_removes_hours(door: Door) -> None:
    door.wait()
    page = staff_browser(door.service).get(f"{onsite_path(door)}?lang=en")
    labels = page.html.find_all(string=lambda text: "Not here" in text)
    assert [bool(label.find_parent("button")) for label in labels] == [True]
    assert "Not arrived" in page.text


def test_the_upgrade_gives_a_check_in_to_those_who_wait(door: Door) -> None:
    left_id = door.wait()
    staying_id = door.wait()
    door.advance(minutes=25)
    door.join(left_id, leaving=True)
    door.advance(minutes=35)
    door.act("end")
    database = door.service.store.database
    database.sign_ups.update_many({}, {"$unset": {"arrival.uncounted": ""}})

    add_uncounted_check_ins(database, lambda done, total: None)

    for person_id in (left_id, staying_id):
        door.decide(person_id, "accept")
    assert (door.stays(left_id), door.stays(staying_id)) == ([(0, 25)], [(0, 60)])
    door.act("end/undo")
    assert door.stays(staying_id) == [(0, None)]
