"""The roster shows the minutes and back-entries that the hours service has credited."""

from typing import Any

import pytest

from services.activities.attendance.operations.after_shift import mark_no_shows
from shared.contracts.envelope import Event
from shared.contracts.hours import HoursCorrected, HoursCredited
from shared.ids import new_id
from shared.storage import outbox
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import kinds, problem
from tests.integration.activities.scenario import Site

ENTRY = "be" * 12


@pytest.fixture
def site(office: Office) -> Site:
    """A shift from 10:00 to 12:00 where the first came for 30 minutes; it is evening."""
    made = Site(office, people=2)
    made.come(made.people[0])
    made.later(minutes=30)
    made.go(made.people[0])
    made.later(hours=8)
    mark_no_shows(context=office.context)
    office.publish_events()
    return made


def credit(site: Site, who: str, attendance: str, entry: int = 0, minutes: int = 120) -> Event:
    data = {
        "journal_id": f"{attendance}-{entry:03}",
        "attendance_id": attendance,
        "volunteer_id": who,
        "activity_id": site.activity_id,
        "activity_title": "重阳节敬老",
        "shift_id": site.shift_id,
        "organisation_id": site.activity["organisation_id"],
        "organisation_path": "/x/",
        "check_in_at": "2026-11-23T10:00:00+08:00",
        "check_out_at": "2026-11-23T12:00:00+08:00",
        "minutes": minutes,
        "explanation": {"zh": "两小时", "en": "two hours"},
    }
    more = {"minutes_before": 120, "reason": "x"} if entry else {}
    contract = HoursCorrected if entry else HoursCredited
    return outbox.unpack_events(
        [outbox.outbox_entry(contract, ENTRY, data | more, at=site.office.clock.now)]
    )[0]


def line(site: Site, who: str) -> Any:
    found = site.office.ask("GET", f"/rosters?shift_id={site.shift_id}", by=site.chief()).json
    return next(one for one in found["items"] if one["volunteer_id"] == who)


def test_back_entry_turns_a_no_show_into_attendance(site: Site) -> None:
    absent = site.people[1]
    assert line(site, absent)["status"] == "no_show"
    event = credit(site, absent, ENTRY)
    site.office.hand_over([event, event])
    told = line(site, absent)
    assert (told["status"], told["minutes_present"]) == ("accepted", 120)
    assert told["marks"] == ["back_entry"]
    site.office.hand_over([event])
    assert line(site, absent) == told
    assert site.office.publish_events() == []
    mine = site.office.ask("GET", "/sign-ups/mine?past=true", by=absent).json["items"]
    assert mine[0]["status"] == "accepted"


def test_back_entry_adds_a_volunteer_without_a_sign_up_to_the_roster(site: Site) -> None:
    her = site.office.volunteer(name="赵六")
    site.office.hand_over([credit(site, her, ENTRY)])
    assert (line(site, her)["name"], line(site, her)["minutes_present"]) == ("赵六", 120)


def test_reversed_back_entry_leaves_a_no_show(site: Site) -> None:
    absent = site.people[1]
    entered, taken = credit(site, absent, ENTRY), credit(site, absent, ENTRY, 1, minutes=0)
    site.office.hand_over([taken])
    site.office.hand_over([entered])
    assert line(site, absent)["status"] == "no_show"
    another = credit(site, absent, "bf" * 12, minutes=60)
    site.office.hand_over([another])
    assert line(site, absent)["status"] == "accepted"


def test_interval_keeps_the_newest_credited_minutes(site: Site) -> None:
    key = site.row()["intervals"][0]["attendance_id"]
    came = site.people[0]
    events = [credit(site, came, key, 2, minutes=25), credit(site, came, key, minutes=30)]
    for event in events:
        site.office.hand_over([event])
    [interval] = site.row()["intervals"]
    assert (interval["credited"], interval["revision"]) == (25, 1)


def test_back_entry_cannot_be_corrected_in_this_service(site: Site) -> None:
    site.office.hand_over([credit(site, site.people[1], ENTRY)])
    body = {"void": True, "reason": "认错人了"}
    answer = site.office.ask("POST", f"/attendances/{ENTRY}/correct", body, by=site.chief())
    assert problem(answer) == "entered-afterwards"


def test_voiding_the_only_attendance_makes_a_no_show_until_restored(site: Site) -> None:
    office, key = site.office, site.row()["intervals"][0]["attendance_id"]
    path = f"/attendances/{key}/correct"
    office.ask("POST", path, {"void": True, "reason": "认错人了"}, by=site.chief())
    assert mark_no_shows(context=office.context) == 1
    assert kinds(office.publish_events()) == ["attendance_recorded", "no_show_marked"]
    assert line(site, site.people[0])["status"] == "no_show"
    back = {"check_out_at": "2026-11-23T11:00:00+08:00", "reason": "核实"}
    assert office.ask("POST", path, back, by=site.chief()).status_code == 200
    assert line(site, site.people[0])["status"] == "accepted"


def test_credit_for_an_unknown_activity_is_ignored(site: Site) -> None:
    event = credit(site, stranger := new_id(), new_id())
    event["data"]["activity_id"] = new_id()
    site.office.hand_over([event])
    rows = site.office.context.store.database["sign_ups"]
    assert rows.count_documents({}) == len(site.people)
    assert rows.find_one({"volunteer_id": stranger}) is None
