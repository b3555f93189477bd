"""Who learns where a volunteer will be: in clashes, team rosters and sign-ups named by their id.

The wife lives in TOWN and is signed up for SECRET, an activity of OTHER. The husband has no role.
He leads her team and is in charge of an activity in TOWN, whose first shift clashes with hers.
"""

from dataclasses import replace
from typing import Any

import pytest

from services.activities.core.sign_ups.operations.whereabouts import can_see_shift
from shared.ids import id_from, new_id
from shared.security.auth import ActingKey, Grant, Identity
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    activity_fields,
    problem_type,
    shift_body,
    shift_fields,
    shift_id_of,
)

SECRET, TEAM = "庇护所值班", "7e" * 12
NOT_FREE = "该志愿者同一时间已报名其他场次。"


class Couple:
    def __init__(self, service: ActivitiesService, **his_fields: Any) -> None:
        self.service = service
        self.wife = service.put_volunteer(name="周秀兰", team_ids=[TEAM])
        self.husband = service.put_volunteer(name="赵大山", sex="male")
        service.put_team(TEAM, leader_ids=[self.husband])
        self.host = service.bearer(ORGANISER, [("organiser", PATHS[OTHER])])
        fields = activity_fields(service, title=SECRET, organisation_id=OTHER)
        fields["shifts"] = [shift_fields(service, 49.5)]
        draft = service.request("POST", "/activities", fields, by=self.host).json
        self.hers = service.request(
            "POST", f"/activities/{draft['activity_id']}/publish", by=self.host
        ).json
        self.secret_id = service.sign_up(shift_id_of(self.hers), self.wife).json["sign_up_id"]
        self.his = service.publish_activity(
            person_in_charge_id=self.husband,
            shifts=[shift_fields(service, hours, places=5) for hours in (49, 72)],
            **his_fields,
        )
        self.organiser = service.bearer(self.husband, [("organiser", PATHS[COUNTY])])
        self.coordinator = service.bearer(new_id(), [("coordinator", PATHS[TOWN])])
        service.publish_events()

    def post(self, path: str, by: Any = None, **body: Any) -> Any:
        return self.service.request("POST", path, body, by=by or self.husband)

    def add_wife(self, by: Any = None, shift: int = 0, **options: Any) -> Any:
        path = f"/shifts/{shift_id_of(self.his, shift)}/entries"
        response = self.post(path, by, people=[{"written": "周秀兰"}], word="电话", **options)
        return response.json["rows"][0]

    def look_ups(self) -> list[tuple[str, list[str]]]:
        return [
            (event["data"]["reader_id"], event["data"]["volunteer_ids"])
            for event in self.service.publish_events()
            if event["type"] == "activities.people_searched"
        ]

    def team_roster(self, by: Any = None, query: str = "") -> Any:
        return self.service.request(
            "GET", f"/rosters?team_id={TEAM}{query}", by=by or self.husband
        ).json


@pytest.fixture
def couple(service: ActivitiesService) -> Couple:
    return Couple(service)


def test_rule_admits_herself_guardians_the_shifts_staff_and_her_coordinators(couple):
    service = couple.service
    activity = service.store.activities.require(couple.hers["activity_id"])
    child = service.put_volunteer(birth_date="2017-03-01")

    def sees(caller: Identity, volunteer_id: str = couple.wife) -> bool:
        person = service.store.people.require(volunteer_id)
        return can_see_shift(caller, person, activity, service.context)

    def staff(role: str, organisation_id: str) -> Identity:
        return Identity(new_id(), "", (Grant(role, PATHS[organisation_id]),))

    def key(permission: str, organisation_id: str) -> Identity:
        acting = ActingKey("k", "App", organisation_id, (permission,))
        return replace(staff("organiser", organisation_id), volunteer_id=couple.wife, key=acting)

    father = Identity(couple.husband, "", child_ids=(child, couple.wife))
    assert sees(Identity(couple.wife, ""))
    assert sees(Identity(ORGANISER, ""))  # the person in charge
    assert sees(staff("organiser", OTHER))
    assert sees(staff("coordinator", COUNTY))
    assert sees(father, child)
    assert sees(key("rosters:read", OTHER))
    assert not sees(replace(father, proof="phone"), child)
    assert not sees(father)  # a link ends with childhood
    assert not sees(Identity(couple.husband, ""), child)
    assert not sees(staff("organiser", COUNTY))
    assert not sees(key("sign-ups:write", OTHER))
    assert not sees(key("rosters:read", COUNTY))


@pytest.mark.parametrize("dry_run", [True, False])
def test_adding_her_shows_only_that_she_is_not_free_and_is_logged(couple, dry_run):
    for by in (couple.husband, couple.organiser):
        row = couple.add_wife(by, dry_run=dry_run)
        assert (row["problem"], row["reason"]) == ("times-overlap", NOT_FREE)
        assert couple.look_ups() == [(couple.husband, [couple.wife])]
    assert SECRET in couple.add_wife(couple.coordinator, dry_run=dry_run)["reason"]
    assert SECRET in couple.service.sign_up(shift_id_of(couple.his), couple.wife).json["detail"]


def test_previews_that_find_her_free_are_logged_too(couple):
    assert couple.add_wife(shift=1, dry_run=True)["outcome"] == "done"
    assert couple.look_ups() == [(couple.husband, [couple.wife])]
    page = browser_for(couple.service, couple.husband).get(f"/onsite/{shift_id_of(couple.his)}")
    page.forms["box"]["text"] = "周秀兰"
    assert "周秀兰" in main_text(page.forms["box"].submit())
    assert couple.look_ups() == [(couple.husband, [couple.wife])]


def test_invitation_that_finds_her_busy_is_logged(couple):
    path = f"/shifts/{shift_id_of(couple.his)}/invitations"
    response = couple.post(path, couple.organiser, volunteer_ids=[couple.wife])
    assert [row["reason"] for row in response.json["skipped"]] == ["busy"]
    assert couple.look_ups() == [(couple.husband, [couple.wife])]


def test_walk_in_shows_only_that_she_is_not_free_and_is_logged(couple):
    couple.service.clock.advance(hours=49)
    walk_in = {"action": "in", "volunteer_id": couple.wife, "walk_in": True}
    response = couple.post(f"/shifts/{shift_id_of(couple.his)}/roll-call", rows=[walk_in])
    assert response.json["rows"][0]["reason"] == NOT_FREE
    assert couple.look_ups() == [(couple.husband, [couple.wife])]


def test_accepting_or_moving_her_shows_only_that_she_is_not_free(service):
    couple = Couple(service, mode="organiser_chooses")
    clashing, later = (
        service.sign_up(shift_id_of(couple.his, shift), couple.wife).json["sign_up_id"]
        for shift in (0, 1)
    )
    assert couple.post(f"/sign-ups/{clashing}/accept").json["detail"] == NOT_FREE
    assert couple.post(f"/sign-ups/{clashing}/decline").status_code == 200
    assert couple.post(f"/sign-ups/{later}/accept").status_code == 200
    move = {"shift_id": shift_id_of(couple.his)}
    assert couple.post(f"/sign-ups/{later}/move", **move).json["detail"] == NOT_FREE
    assert (
        SECRET in couple.post(f"/sign-ups/{later}/move", couple.coordinator, **move).json["detail"]
    )


def test_rescheduling_onto_her_shift_does_not_name_it(couple):
    service, his = couple.service, couple.his
    sign_up_id = service.sign_up(shift_id_of(his, 1), couple.wife).json["sign_up_id"]
    first, second = map(shift_body, his["shifts"])
    shifts = [first, second | {"start": first["start"], "end": first["end"]}]

    def preview(by: dict[str, str]) -> Any:
        path = f"/activities/{his['activity_id']}/effects"
        headers = by | {"If-Match": f'"{his["revision"]}"'}
        return service.request("POST", path, {"shifts": shifts}, by=headers).json["named"][0]

    hidden = preview(couple.organiser)
    assert (hidden["name"], hidden["activity_title"]) == ("周秀兰", "")
    assert (hidden["start"], hidden["end"]) == (first["start"], first["end"])
    assert couple.look_ups() == [(couple.husband, [couple.wife])]
    assert preview(couple.coordinator)["activity_title"] == SECRET
    assert service.edit_activity(his, shifts=shifts).status_code == 200
    service.publish_and_consume()

    def overlaps(by: Any) -> Any:
        return service.request("GET", f"/sign-ups/{sign_up_id}", by=by).json["overlaps"]

    assert (overlaps(couple.husband), overlaps(couple.organiser)) == (None, None)
    assert overlaps(couple.wife)["activity_title"] == SECRET
    assert overlaps(couple.coordinator)["activity_title"] == SECRET


def test_team_roster_has_only_the_coming_shifts_that_the_reader_may_see(couple):
    service = couple.service
    service.sign_up(shift_id_of(couple.his, 1), couple.wife)
    for by in (couple.husband, couple.organiser):
        roster = couple.team_roster(by)
        assert [row["activity_title"] for row in roster["items"]] == [couple.his["title"]]
        assert roster["counts"] == {"accepted": 1}
    for query in (
        f"&shift_id={shift_id_of(couple.hers)}",
        f"&to={service.from_now(hours=60):%FT%TZ}",
    ):
        roster = couple.team_roster(query=f"{query}&q=秀兰")
        assert (roster["items"], roster["counts"]) == ([], {})
    export = service.request("GET", f"/rosters/export?format=csv&team_id={TEAM}", by=couple.husband)
    assert (couple.his["title"] in export.text, SECRET in export.text) == (True, False)
    assert SECRET in str(couple.team_roster(couple.coordinator))


def test_team_roster_shows_a_shift_once_it_is_over_and_she_has_left(couple):
    service, path = couple.service, f"/shifts/{shift_id_of(couple.hers)}/roll-call"
    service.clock.advance(hours=50)
    host = service.bearer(ORGANISER)
    couple.post(path, host, rows=[{"action": "in", "volunteer_id": couple.wife}])
    service.clock.advance(minutes=95)
    assert couple.team_roster()["items"] == []
    couple.post(path, ORGANISER, rows=[{"action": "out", "volunteer_id": couple.wife}])
    assert [row["activity_title"] for row in couple.team_roster()["items"]] == [SECRET]


def test_guessed_sign_up_id_is_refused_like_a_wrong_guess(couple):
    service, activity_id = couple.service, couple.hers["activity_id"]
    guesses = [id_from(shift_id_of(couple.hers), key) for key in (couple.wife, new_id())]
    assert guesses[0] == couple.secret_id
    for guess in guesses:
        responses = [
            couple.post(f"/sign-ups/{guess}/{action}", couple.organiser)
            for action in ("accept", "decline", "move", "withdraw", "excuse", "was-there")
        ]
        responses.append(service.request("GET", f"/sign-ups/{guess}", by=couple.organiser))
        assert {problem_type(response) for response in responses} == {"no-such-sign-up"}
    browser = browser_for(service, couple.husband)
    form = form_posting_to(browser.get(f"/onsite/{shift_id_of(couple.his)}"), "/find")
    own_fields = dict(form.submit_fields())
    forms = {
        f"/organise/{activity_id}/decide": "people",
        f"/onsite/{shift_id_of(couple.his)}/roll/undo": "sign_up_id",
    }
    for url, field in forms.items():
        right, wrong = (
            browser.post(url, own_fields | {field: guess, "verdict": "accept"}, status="*")
            for guess in guesses
        )
        assert right.status_int == wrong.status_int
        assert main_text(right).split("如需帮助")[0] == main_text(wrong).split("如需帮助")[0]
    assert "没有这条报名记录" in main_text(right)


@pytest.mark.parametrize(("added_after", "left_after"), [(30, 18), (49.5, 1)])
def test_she_is_notified_of_being_added_and_can_leave_after_the_deadline(
    couple, added_after, left_after
):
    service = couple.service
    couple.post(f"/sign-ups/{couple.secret_id}/withdraw", couple.wife)
    service.publish_events()
    service.clock.advance(hours=added_after)
    assert couple.add_wife()["outcome"] == "done"
    [event] = service.publish_events()
    assert (event["data"]["volunteer_id"], event["data"]["done_by_name"]) == (couple.wife, "赵大山")
    service.clock.advance(hours=left_after)
    response = couple.post(f"/sign-ups/{event['data']['sign_up_id']}/withdraw", couple.wife)
    assert response.json["status"] == "withdrawn"
