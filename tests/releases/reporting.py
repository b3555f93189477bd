"""Plan links, a venue, typed figures, the work report's own words and an archive, for a release."""

from datetime import timedelta

from deploy.county.waiting import wait_for
from tests.browser.sample_office import SampleOffice

BOXES = {"opening": "在区委领导下", "problems": "骨干年龄偏大", "closing": "恳请继续支持"}
ADDED_WORDS = "群众反响良好。"
TICKED_ITEM = "助老行动"
UNTICKED_ITEM = "护苗行动"


def add_plan_links(office: SampleOffice) -> None:
    """Link a duty and an activity to a plan item, and declare another to be outside the plan."""
    organiser, item_id = office.organiser, office.known["task_id"]
    path = f"/api/v1/schedule/duties/{office.known['duty_id']}"
    office.client.send_ok("PATCH", path, {"plan_item_id": item_id}, token=organiser.token)
    links = [
        {"activity_id": _record_activity(office, "家教讲座"), "item_id": item_id},
        {"activity_id": _record_activity(office, "邻里茶话"), "outside_plan": True},
    ]
    year = office.clock.now().year
    office.post("activities/plan-links", {"year": year, "links": links}, organiser)


def add_new_venue(office: SampleOffice) -> None:
    """Record a venue that opened this year."""
    venue = {
        "title": "河东妇女之家",
        "type": "women",
        "address": "河东路2号",
        "organisation_id": office.organiser.organisation_id,
        "opened_on": f"{office.clock.now().year}-01",
    }
    office.post("places", venue, office.organiser)


def add_report_words(office: SampleOffice) -> None:
    """Fill the work report's three boxes, and extend its first paragraph."""
    coordinator = office.coordinator
    path = f"reports/{office.clock.now().year}"
    boxes = {"boxes": BOXES}
    report = office.client.send_ok("PATCH", f"/api/v1/{path}", boxes, token=coordinator.token)
    paragraphs = [row for section in report["sections"] for row in section["paragraphs"]]
    [opening] = [row for row in paragraphs if row["name"] == "held"]
    edit = {"name": "held", "text": opening["template"] + ADDED_WORDS}
    office.post(f"{path}/sentences", edit, coordinator)


def add_typed_figures(office: SampleOffice) -> None:
    """Type a unit's job posts and the county's total that includes them, and correct that total."""
    year = office.clock.now().year
    entry = {"fact": "job_posts", "day": f"{year}-01-01", "paper": "招聘会汇总表"}
    part = entry | {"organisation_id": office.organiser.organisation_id, "number": 40}
    office.post("reported", part, office.coordinator)
    total = entry | {"organisation_id": office.coordinator.organisation_id, "is_total": True}
    total["first"] = f"{year}-01-01"
    mistaken = office.post("reported", total | {"number": 3000}, office.coordinator)
    office.post(f"reported/{mistaken['reported_id']}/take_back", {}, office.coordinator)
    office.post("reported", total | {"number": 300}, office.coordinator)
    office.post("reported", part | {"fact": "loans", "number": 12.5}, office.coordinator)


def add_ticked_target(office: SampleOffice) -> None:
    """Plan two items for last year that missed their targets, and let its report state one."""
    coordinator = office.coordinator
    year = office.clock.now().year - 1
    item = {"organisation_id": coordinator.organisation_id, "year": year, "sessions": 3}
    item |= {"first_month": 1, "last_month": 12}
    for title in (TICKED_ITEM, UNTICKED_ITEM):
        office.post("tasks", item | {"title": title}, coordinator)
    shortfalls = office.get(f"reports/{year}", coordinator)["shortfalls"]
    ticked = {"shortfalls": [row["name"] for row in shortfalls if row["title"] == TICKED_ITEM]}
    assert ticked["shortfalls"], shortfalls
    office.client.send_ok("PATCH", f"/api/v1/reports/{year}", ticked, token=coordinator.token)


def add_archive(office: SampleOffice) -> None:
    """Archive the unit's year without a fonds number, listing each duty once a month."""
    wanted = {
        "organisation_id": office.organiser.organisation_id,
        "year": office.clock.now().year,
        "duties": "monthly",
    }
    path = f"archives/{office.post('archives', wanted, office.coordinator)['archive_id']}"
    wait_for(lambda: office.get(path, office.coordinator)["state"] == "ready", "the archive")


def _record_activity(office: SampleOffice, title: str) -> str:
    start = office.clock.now() - timedelta(hours=3)
    activity = {
        "title": title,
        "kind": "助老",
        "organisation_id": office.organiser.organisation_id,
        "start": start.isoformat(),
        "end": (start + timedelta(hours=1)).isoformat(),
        "results": {"guests": 20},
    }
    return str(office.post("activities/held", activity, office.organiser)["activity_id"])
