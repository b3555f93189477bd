"""Today's reminder to confirm a duty's draft."""

from datetime import timedelta

from services.activities.workspace.turnout.operations import count_turnout
from shared.pages.gathering import decode
from shared.storage.mongo import without_snapshots
from tests.integration.activities.browsers import browser_for, organiser_browser
from tests.integration.activities.duties.office import DutyOffice
from tests.integration.activities.samples import PATHS, TOWN
from tests.support.gathering import open_tasks
from tests.support.piles import pile_up


def list_tasks(service):
    response = service.request("GET", "/today/activities", by=service.organiser_headers())
    return [task for task in response.json["items"] if task["kind"] == "unconfirmed_duty"]


def test_a_standing_assignment_is_a_task_until_the_new_month_is_confirmed(service):
    duty, mei, month = DutyOffice(service), service.put_volunteer(), "2026-11"
    duty.assign(30, mei)
    assert list_tasks(service) == []
    shift = duty.shifts(month)[25]
    seat = {"shift_id": shift["shift_id"], "volunteer_id": mei, "repeat": "weekly"}
    duty.act("assignments", seat, month)
    duty.act("confirm", {}, month)

    [task] = list_tasks(service)

    assert (task["title"], task["href"]) == (
        "“妇女之家值班”未来两周有 1 人次的排班尚未确认",
        duty.url,
    )
    elsewhere = browser_for(service, mei, [("organiser", f"{PATHS[TOWN]}{'f' * 24}/")])
    assert "妇女之家值班" not in open_tasks(elsewhere, "activities").text
    duty.act("confirm", {})
    assert list_tasks(service) == []


def test_more_duties_cost_no_more_queries(service):
    def count_queries():
        DutyOffice(service).assign(2, service.put_volunteer())
        database = service.store.database
        database.command("profile", 2)
        tasks = list_tasks(service)
        database.command("profile", 0)
        names = ("activities", "duty_entries", "sign_ups", "people")
        query = {"op": "query", "ns": {"$in": [f"{database.name}.{name}" for name in names]}}
        count = without_snapshots(database)["system.profile"].count_documents(query)
        database.drop_collection("system.profile")
        return len(tasks), count

    (one, few), (two, more) = count_queries(), count_queries()
    assert (one, two, more) == (1, 2, few)


def test_a_drafted_shift_is_not_also_short_of_people(service):
    duty = DutyOffice(service)
    shift_id = duty.shifts("2026-11")[25]["shift_id"]

    def is_listed_as_short():
        count_turnout(service.store.activities.rows.distinct("_id"), context=service.context)
        share = organiser_browser(service).get("/activities/parts/tasks?cards=1").text
        return shift_id in decode(share)["cards"]["short_shifts"]

    assert is_listed_as_short()
    duty.act(
        "assignments", {"shift_id": shift_id, "volunteer_id": service.put_volunteer()}, "2026-11"
    )
    assert not is_listed_as_short()


def test_a_draft_is_a_task_however_many_days_other_duties_have(service):
    duty = DutyOffice(service)
    duty.assign(2, service.put_volunteer())
    assert len(list_tasks(service)) == 1

    def earlier_day(number):
        other = {"series": "other", "duty_id": "other", "shifts": []}
        return other | {"starts_at": service.clock.now - timedelta(hours=1)}

    pile_up(service.store.activities.rows, {"series": {"$type": "string"}}, 500, earlier_day)
    assert len(list_tasks(service)) == 1
