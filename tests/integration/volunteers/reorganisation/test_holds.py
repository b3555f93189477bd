"""Who is told of a reorganisation, who confirms it, and when nobody has to.

``service`` is the volunteers service (see conftest.py). "root" administers the city 试点市, whose
county 东区 contains the town 东一镇 with its village 东一村.
"""

from datetime import timedelta

from shared.sole_decisions.waivers import find_colleagues
from tests.integration.volunteers.browsing import browser_as

HOLDS = "/organisations/holds"


def appoint(service, account, name):
    organisation_id = service.organisation_id(name)
    person_id = service.person(account)["_id"]
    body = {"volunteer_id": person_id, "organisation_id": organisation_id, "role": "coordinator"}
    assert service.call("POST", "/grants", "root", json=body).status_code < 300
    return f"/grants/{person_id}/coordinator/{organisation_id}"


def close(service, name):
    path = f"/organisations/{service.organisation_id(name)}"
    assert service.call("PATCH", path, "root", json={"status": "closed"}).status_code == 200


def list_told(service):
    events = service.events("organisations")
    return [row["data"]["volunteer_id"] for row in events if row["type"].endswith("reorganised")]


def test_a_coordinator_is_told_and_confirms_from_today(service):
    appoint(service, "organiser", "东一镇")
    close(service, "东一镇")
    assert list_told(service) == [service.person("organiser")["_id"]]
    [hold] = service.call("GET", HOLDS, "root").json["items"]
    assert (hold["change"], hold["can_confirm"]) == ("closed", False)
    confirmation = f"{HOLDS}/{hold['hold_id']}/confirm"
    assert service.call("POST", confirmation, "root").status_code == 403
    tasks = service.call("GET", "/today/volunteers", "organiser").json["items"]
    assert [task["subject_id"] for task in tasks if task["kind"] == "records_hold"] == [
        hold["hold_id"]
    ]
    assert f"/office{confirmation}" in browser_as(service, "organiser").get(f"/office{HOLDS}").text
    assert service.call("POST", confirmation, "organiser").status_code == 204
    assert service.call("GET", HOLDS, "root").json["items"] == []


def test_a_coordinator_who_was_just_removed_is_told_too(service):
    service.call("DELETE", appoint(service, "organiser", "东一村"), "root")
    close(service, "东一镇")
    assert list_told(service) == [service.person("organiser")["_id"]]


def leave_root_alone(service):
    root_id = service.person("root")["_id"]
    service.store.database["people"].update_many(
        {"_id": {"$ne": root_id}}, {"$set": {"grants": []}}
    )
    return root_id


def test_a_colleague_still_counts_after_her_town_is_moved_away(service):
    root_id = leave_root_alone(service)
    appoint(service, "organiser", "东一镇")
    county = service.store.organisations.get(service.organisation_id("东区"))
    town = f"/organisations/{service.organisation_id('东一镇')}"
    service.call("PATCH", town, "root", json={"parent_id": service.organisation_id("西区")})
    assert find_colleagues(root_id, county["path"], service.context).waiting_ends is not None


def test_an_office_of_one_waits_only_while_a_former_colleague_counts(service):
    leave_root_alone(service)
    service.call("DELETE", appoint(service, "organiser", "东一村"), "root")
    removed_at = service.clock.now
    service.clock.now += timedelta(days=5)
    close(service, "东一村")
    [village] = service.store.organisations.list_held()
    assert village["holds"][0]["until"] == removed_at + timedelta(days=7)
    service.clock.now += timedelta(days=2)
    close(service, "东一镇")
    assert "东一镇" not in [row["name"] for row in service.store.organisations.list_held()]
