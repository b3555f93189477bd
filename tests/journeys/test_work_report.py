"""What somebody did stands in the work report of her organisation, and changes with its record."""

from datetime import timedelta
from typing import Any

from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import DemoStack
from tests.journeys.api_walkthrough import MINUTES, Road

Plain = dict[str, Any]


def test_it_follows_a_check_out_and_what_was_counted(live_system: DemoStack) -> None:
    road = Road(live_system, number=7_300)
    road.register()
    client, year = road.client, road.clock.now().year
    who = live_system.first("coordinator")
    signed = client.send_ok(
        "POST", "/api/v1/sessions", {"phone": who.phone, "password": who.password}
    )
    token = signed["access_token"]
    task = {"title": "环湖守护", "year": year, "first_month": 1, "last_month": 12}
    where = {"organisation_id": road.organisation_id}
    item = client.send_ok("POST", "/api/v1/tasks", task | where, token=token)["task_id"]
    heard = live_system.county.databases.activities["cases"]
    wait_for(lambda: heard.find_one({"_id": item}), "the item where activities are published")

    def lines(what: str, take: str = "rows") -> Plain:
        period = f"first={year}-01-01&last={year}-12-31"
        return client.get(f"/api/v1/figures?what={what}&take={take}&ids={item}&{period}", token)

    made = road.publish(belongs_to=[item])
    shift_id = made["shifts"][0]["shift_id"]
    road.sign_up(shift_id)
    road.clock.move_to(road.clock.now() + timedelta(hours=1))
    road.check_in(shift_id)
    road.clock.move_to(road.clock.now() + timedelta(minutes=MINUTES))
    road.check_out(shift_id)
    path = f"/api/v1/activities/{made['activity_id']}/results"
    client.send_ok("PUT", path, {"guests": 120}, token=road.organiser)
    client.send_ok("POST", path.replace("results", "close"), token=road.organiser)

    wait_for(lambda: lines("presence", "sum:minutes")["value"] >= 1.9, "her hours in the figures")
    wait_for(lambda: lines("session", "sum:people")["value"] == 120, "its guests")
    report = client.get(f"/api/v1/reports/{year}?organisation_id={road.organisation_id}", token)
    assert "环湖守护1场，受益120人次。" in [one["text"] for one in report["sentences"]]
    for figure in [figure for one in report["sentences"] for figure in one["figures"]]:
        assert client.get(figure["lines"], token)["value"] == figure["value"]
