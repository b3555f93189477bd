"""Recording afterwards raises no lead. A real sign does, and goes to somebody else."""

from tests.integration.activities.back_entries.town import DUTY_DAYS, at
from tests.integration.activities.duties.office import DUTY
from tests.simulation.features.programme import build_shift, publish

NEWCOMERS = [
    f"{surname}{name}" for surname in "钱周吴郑冯" for name in ("秀英", "桂兰", "玉梅", "春花")
]
HAINING = {"latitude": 30.51, "longitude": 120.68}
HANGZHOU = {"latitude": 30.25, "longitude": 120.17}


def scan(town):
    """Run the detectors, and return the kinds of all stored findings."""
    town.call("POST findings/look")
    town.county.wait_until(town.county.from_now(minutes=1))
    town.county.bus.settle(all_jobs=True)
    return town.county.db.hours["findings"].distinct("kind")


def hold_activity(town, start, hours=2):
    times = {"start": start.isoformat(), "end": start.replace(hour=start.hour + hours).isoformat()}
    host = {"organisation_id": town.county.organisation("East Town").id, "kind": "宣传"}
    [shift] = town.call("POST activities/held", title="普法宣传", **host, **times)["shifts"]
    return shift["shift_id"]


def record_month(town, duty_shift_ids, activity_start, *, is_first):
    """Confirm a duty of the same three women, and enter an activity of twenty, with the cadre."""
    regulars = (town.mei, town.fang, town.lan)
    duty = [{"shift_id": key, "volunteer_id": row.id} for key in duty_shift_ids for row in regulars]
    town.submit(*duty, alone_reason="")
    shift_id = hold_activity(town, activity_start)
    lines = [{"shift_id": shift_id, "person": name, "new": is_first} for name in NEWCOMERS]
    town.submit(*lines, {"shift_id": shift_id, "volunteer_id": town.cadre.id}, alone_reason="带队")


def test_two_ordinary_months_of_a_lone_cadre_raise_no_lead(town):
    days = {"starts_on": "2026-04-01", "ends_on": "2026-04-29"}
    host = {"organisation_id": town.county.organisation("East Town").id}
    duty_id = town.call("POST schedule/duties", **DUTY | days | host)["duty_id"]
    april = town.call(f"GET schedule/duties/{duty_id}/months/2026-04")["shifts"]

    record_month(town, [town.shift_ids[day] for day in DUTY_DAYS[1:]], at(28, 14), is_first=True)
    assert scan(town) == []
    town.county.wait_until(at(30, 15).replace(month=4))
    record_month(
        town, [row["shift_id"] for row in april], at(25, 14).replace(month=4), is_first=False
    )

    assert town.minutes(town.lan) > 40 * 60
    assert scan(town) == []
    town.appoint(town.sun)  # nor is anything held back for a colleague
    assert scan(town) == []


def serve_in_two_places(town, person):
    """Back-enter two shifts that follow each other without a break, 57 km apart."""
    county = town.county
    host = county.organisation("East Town")
    lines = []
    for hour, point in ((16, HAINING), (17, HANGZHOU)):
        shifts = [build_shift(at(31, hour), hours=1)]
        [shift] = publish(county, town.cadre, host, point=point, shifts=shifts)["shifts"]
        lines.append({"shift_id": shift["shift_id"], "volunteer_id": person.id})
    county.wait_until(at(31, 19))
    return town.submit(*lines, alone_reason="只有我一名干部")


def test_a_volunteer_in_two_places_is_a_lead_that_the_cadre_dismisses_in_one_step(town):
    serve_in_two_places(town, town.fang)
    assert scan(town) == ["too_far_apart"]

    [lead] = town.call("GET findings")["items"]
    assert town.call(f"POST findings/{lead['finding_id']}/dismiss")["status"] == "dismissed"


def test_the_cadre_in_two_places_is_a_lead_only_for_somebody_else(town):
    serve_in_two_places(town, town.cadre)
    assert scan(town) == []

    colleague = town.appoint(town.sun)
    assert scan(town) == ["too_far_apart"]
    assert "anomaly" in {task["kind"] for task in town.tasks("hours", colleague)}
    assert town.call("GET findings")["items"] == []
    assert "anomaly" not in {task["kind"] for task in town.tasks("hours")}


def test_the_approver_reviews_it_if_every_colleague_recorded_it_too(town):
    colleague = town.appoint(town.sun)
    town.approve(serve_in_two_places(town, town.fang), colleague)
    scan(town)

    [lead] = town.call("GET findings", colleague)["items"]
    dismissed = town.call(f"POST findings/{lead['finding_id']}/dismiss", colleague)
    assert dismissed["status"] == "dismissed"
