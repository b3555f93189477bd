"""Being in charge and leading a team are powers: they need the password, and stay after a merge.

``ORGANISER`` is in charge of the activities that the harness publishes.
"""

import pytest

from services.activities.jobs import jobs
from services.activities.store.inventory import INVENTORY
from shared.ids import new_id
from shared.storage.powers import find_held
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import ORGANISER
from tests.support.database_commands import count_examined
from tests.support.pages import open_browser
from tests.support.weak_sessions import WEAK_SESSIONS, session_headers


@pytest.mark.parametrize("problem", WEAK_SESSIONS)
def test_weak_session_is_refused_alike_with_and_without_the_power(service, token_keys, problem):
    activity, team_id = service.publish_activity(), new_id()
    service.put_team(team_id, leader_ids=[ORGANISER])
    key, shift_id = activity["activity_id"], activity["shifts"][0]["shift_id"]
    paths = (
        f"/rosters?activity_id={key}",
        f"/rosters?team_id={team_id}",
        f"/activities/{key}/emergency-contacts",
    )
    assert {service.request("GET", path, by=ORGANISER).status_code for path in paths} == {200}
    roll_call = {"rows": [{"action": "in", "number": "V000001", "walk_in": True}]}
    for person in (ORGANISER, service.put_volunteer()):
        by = session_headers(person, token_keys, service.clock, **WEAK_SESSIONS[problem])
        responses = [service.request("GET", path, by=by) for path in paths]
        responses.append(service.request("POST", f"/shifts/{shift_id}/roll-call", roll_call, by=by))
        assert {response.json.get("type") for response in responses} == {f"/problems/{problem}"}


@pytest.mark.parametrize(("minimum_age", "has_hint"), [(None, True), (18, False)])
def test_phone_session_is_told_how_to_bring_a_child(service, token_keys, minimum_age, has_hint):
    activity = service.publish_activity(minimum_age=minimum_age)
    by = session_headers(service.put_volunteer(), token_keys, service.clock, limited=True)
    browser = open_browser(service.client.application, by["Authorization"].split()[1], "en")
    for path in (activity["activity_id"], f"shifts/{activity['shifts'][0]['shift_id']}/form"):
        assert ("Bringing a child?" in browser.get(f"/activities/{path}").text) == has_hint


def test_holders_are_published_once_for_each_change(service):
    work = next(job.work for job in jobs(service.context) if job.name == "publish_powers")
    work()

    def publish():
        work()
        events = (row for row in service.publish_events() if row["type"].endswith("powers_changed"))
        return {
            row["subject"]: [power["kind"] for power in row["data"]["powers"]] for row in events
        }

    activity, successor = service.publish_activity(), service.put_volunteer()
    assert publish() == {ORGANISER: ["in_charge"]}
    assert publish() == {}
    service.edit_activity(activity, person_in_charge_id=successor)
    assert publish() == {ORGANISER: [], successor: ["in_charge"]}
    service.post_action(activity, "cancel", {"reason": "下雨"})
    assert publish() == {successor: ["was_in_charge"]}


def test_kept_profile_is_in_charge_only_after_an_organiser_hands_over(service):
    duplicate, kept = service.put_volunteer(), service.put_volunteer(number="V000777")
    key = service.publish_activity(person_in_charge_id=duplicate)["activity_id"]
    merge = {"merged_into": kept, "merge_chain": [kept], "merge_targets": [kept]}
    service.put_volunteer(duplicate, status="left", revision=2, **merge)
    service.put_volunteer(kept, number="V000777", merged_ids=[duplicate], revision=2)
    roster = f"/rosters?activity_id={key}"
    assert service.request("GET", roster, by=kept).status_code == 403
    [task] = service.request("GET", "/today/activities", by=service.organiser_headers()).json[
        "items"
    ]
    assert task["kind"] == "person_in_charge"
    page = organiser_browser(service).get(f"/organise/in-charge/{duplicate}")
    form = next(form for form in page.forms.values() if "person_in_charge_id" in form.fields)
    assert form["person_in_charge_id"].value == "V000777"
    form.submit().follow()
    assert service.request("GET", roster, by=kept).status_code == 200


def test_listing_every_holder_reads_no_activity(service: ActivitiesService) -> None:
    """The worker lists them after each hand-over, and a city finishes 150,000 activities a year."""
    service.publish_activity()
    rows, database = service.store.activities.rows, service.store.database
    [row] = rows.find()
    rows.insert_many(row | {"_id": str(n), "status": "closed"} for n in range(300))
    powers = [power for power in INVENTORY.powers if power.collection == "activities"]
    assert count_examined(database, lambda: find_held(database, powers)).documents == 0
