"""Incidents, their alerts and the deadline job.

An incident is a report of harm to a woman or child. With a danger ticked it alerts the desks, and
escalates every 30 minutes until it is acknowledged. ``keep_from`` names people who must not see it.
MARKER stands for confidential text.

A desk is an organisation's team for confidential cases. In ``city`` (city.py), ``town``,
``county``, ``colleague`` (also of the county) and ``city`` are desk members, and ``director`` is a
village organiser on no desk. ``city.notified()`` names those sent a danger alert (or the given
event) since the last call, and ``city.wait(minutes)`` advances the clock and runs the deadline job.
"""

import io
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from dataclasses import replace
from datetime import timedelta
from unittest.mock import Mock
from urllib.parse import quote

import pytest
from docx import Document

from services.registers.casework.rights_desk.cases.incidents import reported_by
from services.registers.casework.rights_desk.cases.upkeep import maintain_desks
from services.registers.casework.rights_desk.domain.errors import PoliceReportNeeded
from services.registers.store import Store
from shared.cases import Access, deadline_job
from shared.cases.refusals import ActionNotAllowed, NoSuchCase
from shared.cases.retention import ChildTooYoung
from shared.security.auth import PasswordSignInNeeded
from tests.integration.registers.desks import CITY, COUNTY, KEYS, TOWN, VILLAGE
from tests.integration.registers.rights_desk.city import MARKER, City, credentials

DANGER = {"what": MARKER, "dangers": ["minor"]}
COUNTY_DESK = ["colleague", "county"]


@pytest.fixture
def store(store):
    return Store(store.database, KEYS)


@pytest.fixture
def city(store, clock):
    return City(store, clock)


@pytest.fixture
def api(client, bearer):
    def call(user, path="", body=None):
        headers = bearer(*credentials(user)) | {"Idempotency-Key": "the same"}
        method = "GET" if body is None else "POST"
        return client.open(f"/api/v1/incidents{path}", method=method, json=body, headers=headers)

    return call


def report(city, **values):
    """Report a danger to a child as the village's director, and return the incident's id."""
    return city.incidents.create(DANGER | values, by=city.director)["_id"]


@pytest.mark.parametrize(("age", "alerted"), [(15, ["town"]), (18, []), (None, [])])
def test_domestic_violence_alerts_without_a_ticked_danger_only_for_a_child(city, age, alerted):
    request = {"channel": "visit", "category": "domestic_violence", "story": MARKER, "age": age}
    city.requests.create(request, by=city.director)
    assert city.notified() == alerted
    city.wait(30)
    # If the town was alerted, the escalation repeats that and adds the county.
    assert city.notified() == (alerted and [*COUNTY_DESK, "town"])


def test_session_without_a_password_can_report_a_danger_but_read_no_incident(city):
    reporter = replace(city.director, grants=(), limited=True)
    key = city.incidents.create(DANGER, by=reporter)["_id"]
    assert city.notified() == [*COUNTY_DESK, "town"]
    assert city.incidents.get(key, by=city.town).has_content
    with pytest.raises(PasswordSignInNeeded):
        city.incidents.get(key, by=replace(city.town, limited=True))


def test_danger_escalates_until_the_county_or_above_acknowledges(city):
    """An incident alerts each desk up to the county at once. The town alone cannot stop it."""
    key = report(city)
    assert city.notified() == [*COUNTY_DESK, "town"]
    city.wait(29)
    city.incidents.apply(key, "acknowledge", by=city.town)
    assert city.notified() == []
    with pytest.raises(NoSuchCase):
        city.incidents.get(key, by=city.city)
    city.clock.now += timedelta(minutes=1)
    with ThreadPoolExecutor() as workers:
        list(workers.map(city.wait, (0, 0, 0)))
    assert city.notified() == ["city", *COUNTY_DESK]
    city.wait(300)  # an outage causes one round, not ten
    assert city.notified() == ["city", *COUNTY_DESK]
    assert city.notified("alert_unanswered") == ["director"]
    assert city.incidents.apply(key, "acknowledge", by=city.city)["what"] == MARKER
    city.wait(30)
    assert city.notified() == []


def test_incident_without_danger_escalates_only_once_danger_is_added(city):
    key = report(city, dangers=[])
    city.wait(60)
    assert city.notified() == []
    assert city.notified("incident_reported") == [*COUNTY_DESK, "town"]
    city.incidents.apply(key, "acknowledge", by=city.county)
    city.incidents.edit(key, {"dangers": ["violence"]}, by=city.town)
    assert city.notified() == COUNTY_DESK
    city.wait(30)
    assert "city" in city.notified()


def test_excluded_people_get_no_alert_and_cannot_silence_one(city, api):
    key = report(city, keep_from="town", excluded_organisations=[{"organisation_id": VILLAGE}])
    assert city.notified() == COUNTY_DESK
    assert api(city.town, f"/{key}/acknowledge", {}).status_code == 404
    city.incidents.apply(key, "acknowledge", by=city.county)
    city.incidents.apply(key, "recuse", {"reason": "my cousin"}, by=city.county)
    assert city.notified() == ["colleague"]
    city.wait(30)
    assert city.notified() == ["city", "colleague"]
    assert city.notified("alert_unanswered") == []
    assert api(city.director, "/reported").json["items"] == []


def test_alert_survives_the_departure_of_whole_desks(city):
    key = report(city)
    city.notified()
    city.database.desk_members.update_many({}, {"$set": {"status": "ended"}})
    city.wait(30)
    city.database.desk_members.update_one({"organisation_id": CITY}, {"$set": {"status": "active"}})
    maintain_desks(context=city.context)
    assert city.notified() == ["city"]
    assert city.incidents.get(key, by=city.city)["organisation_id"] == CITY


def test_reporter_sees_only_who_has_acknowledged(city, api):
    first, retry = (api(city.director, body=DANGER).json for _ in range(2))
    assert first == retry
    assert city.notified() == [*COUNTY_DESK, "town"]
    path = f"/{first['incident_id']}"
    assert api(city.director, path).status_code == 404
    assert api(city.director).json == {"items": [], "next_cursor": None}
    alerts = api(city.county, f"{path}/acknowledge", {}).json["alerts"]
    assert [alert["acknowledged_by"] for alert in alerts] == [None, city.county.volunteer_id]
    [progress] = api(city.director, "/reported").json["items"]
    assert progress.keys() == {"number", "at", "alerts"}
    assert [(alert["desk_id"], bool(alert["acknowledged_at"])) for alert in progress["alerts"]] == [
        (TOWN, False),
        (COUNTY, True),
    ]
    assert api(city.town, "/reported").json["items"] == []


@pytest.mark.parametrize("session", [{"limited": True}, {"proof": "phone"}])
def test_phone_shows_a_report_only_while_its_reporter_awaits_the_desk(city, session):
    phone = replace(city.director, grants=(), **session)
    report(city)
    city.wait(119)
    assert len(reported_by(phone, city.context)["items"]) == 1
    city.wait(2)
    assert reported_by(phone, city.context)["items"] == []
    assert len(reported_by(city.director, city.context)["items"]) == 1


@pytest.mark.parametrize(
    "values",
    [
        {"what": " "},
        {"occurred_at": "2027-01-01T00:00:00Z"},
        {"place_id": "0" * 24},
        {"dangers": ["x"]},
    ],
)
def test_invalid_report_stores_nothing(city, api, values):
    assert api(city.director, body=DANGER | values).status_code in (404, 422)
    assert city.database.incidents.count_documents({}) == 0


def test_closing_needs_a_police_report_and_the_export_omits_internal_notes(city, api):
    key, cases = report(city, persons="李小花", keep_from="某某某"), city.incidents
    cases.apply(key, "act", {"text": "送往卫生院"}, by=city.town)
    cases.correct(key, 1, "应为县医院", by=city.town)
    cases.correct(key, 2, "应为县中医院", by=city.town)
    assert (
        cases.apply(key, "state_position", {"text": "严厉谴责"}, by=city.county)["status"]
        == "acting"
    )
    cases.apply(key, "note", {"text": "内部意见"}, by=city.town)
    with pytest.raises(PoliceReportNeeded):
        cases.apply(key, "close", {"text": "已安置"}, by=city.town)
    early = Document(io.BytesIO(api(city.town, f"/{key}/report", {"reason": "初报"}).data))
    assert "尚未向公安机关报案" in early.element.xml
    police = {"reported_at": city.clock.now, "station": "青禾派出所", "reporter": "王主任"}
    cases.apply(key, "police_report", police, by=city.town)
    with pytest.raises(ActionNotAllowed):
        cases.apply(key, "close", {"text": "已安置"}, by=city.county)
    assert cases.apply(key, "close", {"text": "已安置"}, by=city.town)["next_due"] is None
    assert api(city.city, f"/{key}/report", {"reason": "报送"}).status_code == 404
    document = Document(io.BytesIO(api(city.county, f"/{key}/report", {"reason": "报送"}).data))
    text = "\n".join(paragraph.text for paragraph in document.paragraphs)
    for expected in (
        "City 0：",
        MARKER,
        "李小花",
        "严厉谴责",
        "应为县医院",
        "应为县中医院",
        "青禾派出所",
        "已安置",
    ):
        assert expected in text
    assert not any(private in text for private in ("内部意见", "某某某", "director"))
    assert "报送" in [entry["reason"] for entry in cases.access_log(key, by=city.town)["items"]]
    assert not city.stores(MARKER)


def test_an_action_page_shows_only_what_the_record_shows_and_logs_the_read(app, city, visitor):
    key = report(city)
    city.incidents.apply(key, "note", {"text": "内部意见"}, by=city.town)
    url = f"/desk/incidents/{key}"
    member = visitor(app, *credentials(city.town))

    def logged():
        entries = city.incidents.access_log(key, by=city.town)["items"]
        return Counter(entry["action"] for entry in entries)

    before = logged()
    page = member.get(f"{url}/recuse")
    assert MARKER in page.html.find(id="record-summary").text
    assert "不能撤销" in page.html.find(id="effect").text
    assert logged() - before == {"view": 1}
    [note] = city.incidents.history(key, by=city.town, transitions=["note"])["items"]
    before = logged()
    page = member.get(f"{url}/history/{note.sequence}")
    assert "内部意见" in page.html.find(id="corrected").text
    assert (logged() - before)["history"] == 1
    counts = member.get(f"{url}/accesses").html.select(".access-actions .badge")
    assert sum(int(count.text.removesuffix("次")) for count in counts) == logged().total()
    # A refused POST shows the form again, even to someone who may not read the record.
    for outsider in (city.director, city.city):
        browser = visitor(app, *credentials(outsider))
        form = browser.get("/desk/incidents/new").html.find("input", attrs={"name": "csrf"})
        for path in ("recuse", f"history/{note.sequence}"):
            refused = browser.post(f"{url}/{path}", {"csrf": form["value"]}, expect_errors=True)
            assert 'name="command"' in refused.text
            assert MARKER not in refused.text
            assert "内部意见" not in refused.text


def test_the_written_report_is_prose_that_adds_no_fact_and_has_no_name_in_its_title(city, api):
    key = report(city, what="李小花被打伤", persons="李小花", source="visit")
    response = api(city.town, f"/{key}/report", {"reason": "初报", "next_steps": "每周回访"})
    document = Document(io.BytesIO(response.data))
    title, _, _, *body, _, _ = (paragraph.text for paragraph in document.paragraphs)
    assert title.endswith("\n关于一起未成年人疑似受侵害事件的报告")
    assert body[:3] == [
        "一、基本情况",
        "线索来自走访。据反映，李小花被打伤。",
        "事件涉及李小花。所反映的情况中有未成年人疑似受到侵害的情形。",
    ]
    assert body[-4:] == [
        "三、下一步工作",
        "该事件尚未办结。目前尚未向公安机关报案，须立即报案。妇联尚需表明态度。",
        "每周回访。",
        "特此报告。",
    ]
    assert "：" not in "".join(body)
    assert "报County" in "".join(body)
    assert title.partition("\n")[0] not in "".join(body)
    assert response.headers["Content-Disposition"].endswith(quote("情况报告.docx"))
    assert not city.stores("每周回访")


def test_help_request_escalates_one_desk_at_a_time_showing_only_metadata(city):
    values = {"channel": "referral", "story": MARKER, "dangers": ["violence"]}
    key = city.requests.create(values, by=city.director)["_id"]
    assert city.notified() == ["town"]
    with pytest.raises(ActionNotAllowed):
        city.requests.apply(key, "acknowledge", by=city.county)
    city.wait(30)
    assert city.notified() == [*COUNTY_DESK, "town"]
    city.wait(30)
    assert city.notified() == ["city", *COUNTY_DESK, "town"]
    assert city.requests.get(key, by=city.city).access is Access.METADATA
    assert (
        city.requests.apply(key, "take_charge", {"reason": "no answer"}, by=city.city)["story"]
        == MARKER
    )
    city.wait(30)
    assert city.notified() == []
    assert city.requests.count(by=city.town) == city.requests.count(by=city.county) == 0


def test_request_recorded_by_a_member_alerts_colleagues_but_does_not_escalate(city):
    city.requests.create(
        {"channel": "phone", "story": MARKER, "dangers": ["violence"]}, by=city.county
    )
    city.wait(30)
    assert city.notified() == ["colleague"]


def test_job_recomputes_after_a_calendar_change(city):
    """The follow-up is due ten working days after the answer, so a new holiday adds a day."""
    cases, job = city.requests, city.job()
    key = cases.create({"channel": "phone", "category": "labour"}, by=city.county)["_id"]
    cases.apply(key, "accept", by=city.county)
    before = cases.apply(key, "answer", {"outcome": "advice", "text": "done"}, by=city.county)
    job.run()
    job.run()
    assert cases.get(key, by=city.county)["revision"] == before["revision"]
    holiday = {
        "calendar_id": "published_calendar",
        "overrides": {"2026-10-12": False},
        "revision": 1,
    }
    city.context.store.calendar.replica.keep([holiday])
    job.run()
    job.run()
    assert cases.get(key, by=city.county)["next_due"] == before["next_due"] + timedelta(days=1)


def test_recomputing_visits_each_case_once_although_it_moves_their_deadlines(city, monkeypatch):
    monkeypatch.setattr(deadline_job, "_BATCH_SIZE", 1)
    cases, job, keys = city.requests, city.job(), []
    for _ in range(2):
        keys.append(cases.create({"channel": "phone", "category": "labour"}, by=city.county)["_id"])
        cases.apply(keys[-1], "accept", by=city.county)
        cases.apply(keys[-1], "answer", {"outcome": "advice", "text": "done"}, by=city.county)
    holiday = {"calendar_id": "published_calendar", "overrides": {"2026-10-12": False}}
    city.context.store.calendar.replica.keep([holiday | {"revision": 1}])
    spy = Mock(wraps=deadline_job.update_deadlines)
    monkeypatch.setattr(deadline_job, "update_deadlines", spy)
    for _ in range(5):
        job.run()
    assert sorted(call.args[1]["_id"] for call in spy.call_args_list) == sorted(keys)


@pytest.mark.parametrize(
    ("values", "is_kept"),
    [({"dangers": ["incapacity"]}, True), ({"dangers": ["incapacity"], "age": 70}, False)],
)
def test_a_dangerous_request_without_an_age_is_kept_as_a_childs(city, values, is_kept):
    """An adult's case is kept for ten years; a child's, without a date of birth, for 21."""
    cases = city.requests
    key = cases.create({"channel": "visit", "story": MARKER, **values}, by=city.town)["_id"]
    police = {"reported_at": city.clock.now, "station": "青禾派出所", "reporter": "王主任"}
    cases.apply(key, "police_report", police, by=city.town)
    cases.apply(key, "void", {"reason": "Entered twice"}, by=city.town)
    city.clock.now += timedelta(days=11 * 366)
    proposal = {"decision": "propose", "reason": "Period over"}
    with pytest.raises(ChildTooYoung) if is_kept else nullcontext():
        cases.decide_retention(key, proposal, by=city.town)


def test_an_incident_without_an_age_is_kept_until_a_date_of_birth_allows(city):
    """Eleven years suffice for an adult, but a child's case is kept until the child turns 21."""
    cases, key = city.incidents, report(city, dangers=[])
    cases.apply(key, "act", {"text": "送往卫生院"}, by=city.town)
    cases.apply(key, "state_position", {"text": "严厉谴责"}, by=city.town)
    cases.apply(key, "close", {"text": "已安置"}, by=city.town)
    city.clock.now += timedelta(days=11 * 366)
    proposal = {"decision": "propose", "reason": "Period over"}
    with pytest.raises(ChildTooYoung):
        cases.decide_retention(key, proposal, by=city.town)
    adult = proposal | {"child_born_on": "1980-01-01"}
    assert cases.decide_retention(key, adult, by=city.town)["stage"] == "proposed"
