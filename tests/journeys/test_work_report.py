"""A volunteer's service appears in the organisation's work report, which follows later changes.

``live_system`` is the running installation. A ``Walkthrough`` makes the API calls of one new
volunteer and the organiser; its ``volunteer`` and ``organiser`` are their access tokens, and its
shift lasts ``MINUTES``.

A coordinator adds a task (``item``) to the annual plan, and the organiser publishes an activity
under it. ``lines(what, take)`` queries that task's figures: "presence" is volunteers' attendance
and "session" an activity held. Each figure in the report links to the query behind it.
"""

from datetime import timedelta
from typing import Any

from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import DemoStack
from tests.journeys.api_walkthrough import MINUTES, Walkthrough

Plain = dict[str, Any]


def test_the_work_report_follows_a_check_out_and_reported_counts(live_system: DemoStack) -> None:
    walkthrough = Walkthrough(live_system, number=7_300)
    walkthrough.register()
    client, year = walkthrough.client, walkthrough.clock.now().year
    who = live_system.first("coordinator")
    signed = client.send_ok(
        "POST", "/api/v1/sessions", {"phone": who.phone, "password": who.password}
    )
    token = signed["access_token"]
    task = {"title": "环湖守护", "year": year, "first_month": 1, "last_month": 12}
    where = {"organisation_id": walkthrough.organisation_id}
    item = client.send_ok("POST", "/api/v1/tasks", task | where, token=token)["task_id"]
    replicas = live_system.county.databases.activities["cases"]
    wait_for(lambda: replicas.find_one({"_id": item}), "the item where activities are published")

    def lines(what: str, take: str = "rows") -> Plain:
        period = f"first={year}-01-01&last={year}-12-31"
        return client.get(f"/api/v1/figures?what={what}&take={take}&ids={item}&{period}", token)

    activity = walkthrough.publish(belongs_to=[item])
    shift_id = activity["shifts"][0]["shift_id"]
    walkthrough.sign_up(shift_id)
    walkthrough.clock.move_to(walkthrough.clock.now() + timedelta(hours=1))
    walkthrough.check_in(shift_id)
    walkthrough.clock.move_to(walkthrough.clock.now() + timedelta(minutes=MINUTES))
    walkthrough.check_out(shift_id)
    path = f"/api/v1/activities/{activity['activity_id']}/results"
    client.send_ok("PUT", path, {"guests": 120}, token=walkthrough.organiser)
    client.send_ok("POST", path.replace("results", "close"), token=walkthrough.organiser)

    wait_for(lambda: lines("presence", "sum:minutes")["value"] >= 1.9, "her hours in the figures")
    wait_for(lambda: lines("session", "sum:people")["value"] == 120, "its guests")
    report = client.get(
        f"/api/v1/reports/{year}?organisation_id={walkthrough.organisation_id}", token
    )
    assert "环湖守护1场，受益120人次。" in [sentence["text"] for sentence in report["sentences"]]
    for figure in [figure for sentence in report["sentences"] for figure in sentence["figures"]]:
        assert client.get(figure["lines"], token)["value"] == figure["value"]
