"""An activity's life cycle (draft, publish, copy, end, close) and the organiser's scope.

The county's organiser (王组织) manages the activities, which by default have one shift that starts
in 49 hours and has one place. TOWN
lies within COUNTY, and OTHER is unrelated; an organiser's scope is one organisation and those below
it. Article 17 is that of China's Regulations on Volunteer Service.
"""

from services.activities.core.closing.operations.closing import (
    close_overdue_activities,
    end_activities,
)
from shared.ids import new_id
from shared.storage import kernel
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    activity_fields,
    problem_type,
    shift_and_role_ids,
    shift_fields,
)


def test_draft_is_visible_only_to_its_organisers(service: ActivitiesService) -> None:
    drafted = service.create_draft()
    path = f"/activities/{drafted['activity_id']}"
    assert drafted["status"] == "draft"
    assert drafted["person_in_charge"] == {"volunteer_id": ORGANISER, "name": "王组织"}
    assert service.request("GET", path).status_code == 404
    assert (
        service.request("GET", path, by=service.organiser_headers(PATHS[OTHER])).status_code == 404
    )
    response = service.request("GET", path, by=service.organiser_headers())
    assert (response.status_code, response.headers["ETag"]) == (200, '"1"')
    drafts = "/activities?status=draft"
    assert service.request("GET", drafts).status_code == 403
    assert len(service.request("GET", drafts, by=service.organiser_headers()).json["items"]) == 1
    assert (
        service.request("GET", drafts, by=service.organiser_headers(PATHS[OTHER])).json["items"]
        == []
    )
    within = f"{drafts}&organisation_id={TOWN}"
    assert (
        service.request("GET", within, by=service.organiser_headers(PATHS[OTHER])).status_code
        == 403
    )


def test_publishing_requires_risks_description_address_and_shifts(
    service: ActivitiesService,
) -> None:
    for field, value, expected in (
        ("risks", "", "not-complete"),
        ("description", "", "not-complete"),
        ("address", "", "not-complete"),
        ("shifts", [], "no-shifts"),
        ("shifts", [shift_fields(service, -1)], "in-the-past"),
    ):
        response = service.post_action(service.create_draft(**{field: value}), "publish")
        assert problem_type(response) == expected
        assert response.json["errors"][0]["field"].startswith(field)
    good = service.publish_activity()
    assert problem_type(service.post_action(good, "publish")) == "wrong-status"


def test_regulations_article_17_work_with_bodily_risk_is_insured(
    service: ActivitiesService,
) -> None:
    risky = service.create_draft(bodily_risk=True)
    response = service.post_action(risky, "publish")
    assert problem_type(response) == "insurance-missing"
    assert response.json["errors"][0]["field"] == "insurance"
    insured = service.create_draft(bodily_risk=True, insurance="人保财险，保单 PICC-2026-081")
    published = service.post_action(insured, "publish")
    assert published.status_code == 200
    assert published.json["insurance"] == "人保财险，保单 PICC-2026-081"


def test_copy_is_a_new_draft_with_new_shift_ids(service: ActivitiesService) -> None:
    activity = service.publish_activity(team_ids=[], qualifications=["急救证"])
    copied = service.post_action(activity, "copy")
    assert (copied.status_code, copied.json["status"]) == (201, "draft")
    assert copied.json["copied_from"] == activity["activity_id"]
    assert copied.json["qualifications"] == ["急救证"]
    assert copied.json["shifts"][0]["start"] == activity["shifts"][0]["start"]
    assert shift_and_role_ids(copied.json) != shift_and_role_ids(activity)


def test_activity_ends_after_its_last_shift_and_can_then_be_closed(
    service: ActivitiesService,
) -> None:
    activity, path = service.publish_activity(), "/activities/"
    assert problem_type(service.post_action(activity, "close")) == "not-over"
    service.clock.advance(hours=51)
    end_activities(context=service.context)
    ended = service.request("GET", path + activity["activity_id"]).json
    assert (ended["status"], ended["ends_at"]) == ("ended", activity["ends_at"])
    assert (
        problem_type(service.post_action(activity, "cancel", {"reason": "下雨"})) == "wrong-status"
    )
    assert service.post_action(activity, "close").json["status"] == "closed"
    assert service.publish_events()[-1]["type"] == "activities.activity_closed"


def test_job_closes_an_ended_activity_after_some_days(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    for days, status in ((9, "ended"), (4, "closed")):
        service.clock.advance(days=days)
        end_activities(context=service.context)
        close_overdue_activities(context=service.context)
        current = service.request("GET", f"/activities/{activity['activity_id']}").json
        assert current["status"] == status


def test_organiser_cannot_create_activities_outside_their_subtree(
    service: ActivitiesService,
) -> None:
    body, elsewhere = activity_fields(service), service.organiser_headers(PATHS[OTHER])
    refused = service.request("POST", "/activities", body, by=elsewhere)
    assert (refused.status_code, problem_type(refused)) == (403, "out-of-scope")
    unknown = service.request(
        "POST", "/activities", body | {"organisation_id": new_id()}, by=elsewhere
    )
    assert problem_type(unknown) == "unknown-organisation"
    new = new_id()
    early = service.organiser_headers(f"/{COUNTY}/{new}/")
    waits = service.request("POST", "/activities", body | {"organisation_id": new}, by=early)
    assert (waits.status_code, waits.headers["Retry-After"]) == (503, "1")


def test_retry_with_the_same_key_creates_one_draft(service: ActivitiesService) -> None:
    body, by = activity_fields(service), service.organiser_headers()
    key = {"Idempotency-Key": "launch"}
    responses = [service.request("POST", "/activities", body, by=by, **key) for _ in range(2)]
    assert responses[0].json["activity_id"] == responses[1].json["activity_id"]
    service.store.database[kernel.RESPONSES].delete_many({})  # a crash before responding
    crashed = service.request("POST", "/activities", body, by=by, **key)
    assert crashed.json["activity_id"] == responses[0].json["activity_id"]
    assert service.store.activities.rows.count_documents({}) == 1


def test_person_in_charge_must_be_in_the_organisers_scope(service: ActivitiesService) -> None:
    """Volunteers see this person's name and phone, so naming an outsider would leak them."""
    ours = service.put_volunteer(name="李秘书")
    other = service.put_volunteer(organisation_id=OTHER, organisation_path=PATHS[OTHER])
    activity = service.create_draft(person_in_charge_id=ours)
    assert activity["person_in_charge"]["name"] == "李秘书"
    changed = service.edit_activity(activity, person_in_charge_id=other)
    assert changed.json["errors"][0]["field"] == "person_in_charge_id"
    fields = activity_fields(service, person_in_charge_id=other)
    assert (
        service.request("POST", "/activities", fields, by=service.organiser_headers()).status_code
        == 422
    )
    # The current person in charge stays valid after moving to another organisation.
    service.put_volunteer(ours, organisation_id=OTHER, organisation_path=PATHS[OTHER], revision=2)
    assert service.edit_activity(activity, team_ids=[]).status_code == 200
    assert service.post_action(activity, "copy").status_code == 201


def test_pages_of_drafts_go_on_after_an_undated_one(service: ActivitiesService) -> None:
    created = [service.create_draft(shifts=[]), service.create_draft()]
    path, headers = "/activities?status=draft&limit=1", service.organiser_headers()
    first = service.request("GET", path, by=headers).json
    second = service.request("GET", f"{path}&cursor={first['next_cursor']}", by=headers).json
    listed = [row["activity_id"] for row in first["items"] + second["items"]]
    assert listed == [row["activity_id"] for row in created]
