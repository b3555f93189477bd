"""Statutory deadlines and their reminders (order 67, articles 11 to 13).

Order 67 is the Ministry of Civil Affairs' regulation on volunteer service records and
certificates. It requires hours to be recorded within ten working days of an activity's end.
``town`` is the hours service with a county, a town and VOLUNTEER (王秀英). ``due()`` returns the
deadline list as a county coordinator sees it; an item's ``turn`` is the role that must act.
``remind`` runs the reminder job and returns all reminders so far.
"""

from datetime import datetime
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.hours.oversight.deadlines.operations import remind_of_deadlines
from services.hours.oversight.public_notices.cases import OBJECTIONS
from services.hours.oversight.public_notices.operations import open_new_notices
from shared.cases import CaseRepository
from shared.contracts import volunteers
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import format_instant, new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.security.auth import Identity
from tests.contracts.examples import EXAMPLES
from tests.integration.hours.access_matrix.callers import COUNTY, OTHER, PATH, TOWN, VOLUNTEER
from tests.integration.hours.service import AT, HoursService, organisation, person
from tests.support.piles import pile_up
from tests.unit.hours.attendances import ZONE, attendance


def replicate_activity(
    service: HoursService, name: str, end: datetime, status: str = "ended"
) -> None:
    """Replicate an activity that ends at ``end``, with VOLUNTEER in charge."""
    start = format_instant(end.replace(hour=end.hour - 2))
    data = {
        **EXAMPLES["activities.activity_changed"],
        "activity_id": name,
        "title": name,
        "organisation_id": TOWN,
        "organisation_path": PATH,
        "person_in_charge_id": VOLUNTEER,
        "status": status,
        "shifts": [{"shift_id": f"s-{name}", "start": start, "end": format_instant(end)}],
        "revision": 2 if status == "closed" else 1,
    }
    kind, handler = "activities.activity_changed", "hours.keep_activity"
    event = new_event(CONTRACTS[kind], "x", data, event_id=new_id(), at=AT, request_id="")
    process_events(handler, service.handlers[handler], [event])


@pytest.fixture
def town(service: HoursService) -> HoursService:
    service.replicate(
        volunteers.OrganisationChanged,
        organisation("县", f"/{COUNTY}/"),
        organisation("镇", PATH),
    )
    service.replicate(volunteers.VolunteerRegistered, person(VOLUNTEER, PATH))
    return service


@pytest.fixture
def due(api: FlaskClient, bearer: Any) -> Any:
    def get(language: str = "en") -> Any:
        headers = bearer(OTHER, [("coordinator", f"/{COUNTY}/")]) | {"Accept-Language": language}
        return api.get("/api/v1/duties", headers=headers).json

    return get


def remind(service: HoursService) -> list[dict[str, Any]]:
    remind_of_deadlines(context=service.context)
    return list(service.database["reminders"].find().sort("at", 1))


@pytest.mark.parametrize(
    ("ended", "last_day", "days_off"),
    [
        ((2025, 9, 26), "2025-10-16", "National Day and Mid-Autumn"),
        ((2025, 12, 31), "2026-01-15", "New Year"),
        ((2026, 2, 13), "2026-03-05", "Spring Festival"),
    ],
)
def test_order_67_article_11(
    town: HoursService, due: Any, ended: tuple[int, int, int], last_day: str, days_off: str
) -> None:
    replicate_activity(town, "sweeping", datetime(*ended, 17, tzinfo=ZONE))
    town.clock.now = datetime(*ended, 18, tzinfo=ZONE)
    deadlines = due()
    [item] = deadlines["items"]
    assert (item["kind"], item["turn"], item["person"]) == ("close_activity", "organiser", "王秀英")
    assert (item["due"], item["working_days_left"]) == (last_day, 10), days_off
    assert deadlines["warning"] is None
    town.clock.now = datetime.fromisoformat(last_day).replace(hour=23, tzinfo=ZONE)
    assert not due()["items"][0]["late"], "the deadline includes its last day"
    town.clock.advance(minutes=90)
    assert due()["items"][0]["late"]
    assert due()["late"] == 1


def test_a_year_without_a_calendar_gives_a_warning(town: HoursService, due: Any) -> None:
    replicate_activity(town, "sweeping", datetime(2035, 2, 5, 17, tzinfo=ZONE))
    town.clock.now = datetime(2035, 2, 5, 18, tzinfo=ZONE)
    deadlines = due("zh")
    assert deadlines["items"][0]["due"] == "2035-02-19", "plain weekdays"
    assert "2035" in deadlines["warning"]
    assert "请系统管理员升级系统" in deadlines["warning"]


def test_closed_cancelled_and_future_activities_have_no_deadline(
    town: HoursService, due: Any
) -> None:
    end = datetime(2026, 5, 3, 17, tzinfo=ZONE)
    replicate_activity(town, "closed", end, "closed")
    replicate_activity(town, "cancelled", end, "cancelled")
    replicate_activity(town, "later", datetime(2026, 6, 3, 17, tzinfo=ZONE), "published")
    town.clock.now = datetime(2026, 5, 9, tzinfo=ZONE)
    assert due()["items"] == []


def test_person_in_charge_is_reminded_once_before_and_once_after_the_deadline(
    town: HoursService, due: Any
) -> None:
    replicate_activity(town, "sweeping", datetime(2026, 11, 6, 17, tzinfo=ZONE))
    town.clock.now = datetime(2026, 11, 16, 9, tzinfo=ZONE)
    assert remind(town) == [], "four working days are left"
    town.clock.now = datetime(2026, 11, 17, 9, tzinfo=ZONE)
    assert len(remind(town)) == len(remind(town)) == 1
    town.clock.now = datetime(2026, 11, 23, 9, tzinfo=ZONE)
    remind(town)
    reminders = remind(town)
    assert [item["_id"] for item in reminders] == [
        "close_activity:sweeping:soon",
        "close_activity:sweeping:late",
    ]
    assert {item["outbox"][0]["type"] for item in reminders} == {"hours.record_due"}
    replicate_activity(town, "sweeping", datetime(2026, 11, 6, 17, tzinfo=ZONE), "closed")
    assert due()["items"] == []


@pytest.mark.parametrize(
    ("remaining_ids", "count"), [([], 0), (["5" * 24], 0), ([TOWN], 1), ([COUNTY], 1)]
)
def test_someone_who_lost_her_role_is_reminded_only_if_another_lets_her_close(
    town: HoursService, remaining_ids: list[str], count: int
) -> None:
    replicate_activity(town, "sweeping", datetime(2026, 11, 6, 17, tzinfo=ZONE))
    roles = [{"role": "organiser", "organisation_id": key} for key in remaining_ids]
    ended = [{"id": TOWN, "until": format_instant(AT)}]
    leaver = person(VOLUNTEER, PATH, roles=roles, ended_roles=ended, revision=2)
    town.replicate(volunteers.VolunteerRegistered, leaver)
    town.clock.now = datetime(2026, 11, 17, 9, tzinfo=ZONE)
    assert len(remind(town)) == count


def test_coordinators_tasks_are_listed_most_urgent_first(town: HoursService, due: Any) -> None:
    town.clock.now = datetime(2026, 5, 6, 9, tzinfo=ZONE)
    town.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    open_new_notices(context=town.context)
    line = attendance()["attendance_id"] + "-000"
    by = Identity("f" * 24, "V0")
    town.replicate(volunteers.VolunteerRegistered, person(by.volunteer_id, PATH))
    CaseRepository(OBJECTIONS, town.context).create({"journal_id": line, "reason": "没有来"}, by=by)
    replicate_activity(town, "older", datetime(2026, 4, 3, 17, tzinfo=ZONE))
    deadlines = due()["items"]
    assert [item["kind"] for item in deadlines] == ["close_activity", "decide_objection"]
    assert deadlines[1]["title"] == "敬老院陪伴"
    assert deadlines[0]["late"]


def test_older_open_activities_do_not_hold_up_a_reminder(town: HoursService) -> None:
    replicate_activity(town, "sweeping", datetime(2026, 11, 6, 17, tzinfo=ZONE))
    forgotten = {"end": datetime(2026, 5, 3, 17, tzinfo=ZONE), "person_in_charge_id": None}
    pile_up(town.database["activities"], {}, 1_000, lambda number: forgotten)
    town.clock.now = datetime(2026, 11, 17, 9, tzinfo=ZONE)
    assert [item["_id"] for item in remind(town)] == ["close_activity:sweeping:soon"]
