"""Help requests on the whole system, through nginx, with a stand-in for the SMS vendor.

The tests share one installation and run in order: its clock only moves forward, and the last test
replaces it with a restored backup.

A rights desk is the group of staff who may read an organisation's cases; a seat is one person's
membership. ``desks.head`` and ``deputy`` sit on the county's desk, ``desks.city_member`` on the
city's, ``town_member`` on the town's and ``director`` on the village's. ``desks.colleague`` is a
coordinator on no desk.

``desks.record(by)`` records a help request and returns its API path; ``accepted`` also accepts it.
``get`` and ``post`` must succeed, while ``call`` returns any response. ``access`` is "content" for
someone who may read the case and None if it is hidden. ``vendor.texts`` holds the SMS requests. A
petition is a formal complaint with statutory deadlines.
"""

import io
import re
import shutil
from concurrent.futures import ThreadPoolExecutor

import docx
import pytest
import requests
from rich.console import Console

from deploy.county.client import Client
from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import open_demo_stack
from deploy.local.stack import Stack
from deploy.verify.idle import is_idle
from deploy.verify.readers import open_databases
from tests.integration.notifications.vendors import vendors
from tests.journeys.backup_helpers import run_command, use_data_folder
from tests.journeys.desks import REQUEST, STORY, Desks
from tests.support.moments import START

pytestmark = pytest.mark.timeout(600)
GENERAL_TEMPLATE, ALERT_TEMPLATE = "1110", "3330"  # the vendor's ids of two SMS texts
SMS = {
    "SMS_APP_ID": "1400006666",
    "SMS_SECRET_ID": "our-id",
    "SMS_SECRET_KEY": "our-secret",
    "SMS_SIGN": "爱心计时",
    "SMS_TEMPLATE": GENERAL_TEMPLATE,
    "SMS_ALERT_TEMPLATE": ALERT_TEMPLATE,
    "SMS_DAILY_LIMIT": "10",
}
CONTACT = {"name": "Li Na", "address": "12 Shelter Lane", "phone": "13800000421"}
ANSWER = {"outcome": "advice", "text": "Explained the law"}
REASON = {"reason": "As discussed"}
PLAN = {"options": ["police", "shelter"], "decision": "no_police", "text": "Call at her sister's"}


@pytest.fixture(scope="module")
def vendor():
    with vendors() as vendor:
        yield vendor


@pytest.fixture(scope="module")
def installation(vendor):
    settings = SMS | {"SMS_ADDRESS": vendor.address}
    with open_demo_stack(
        1, Console(quiet=True), begins=START, settings=settings, is_disposable=True
    ) as demo:
        yield demo


@pytest.fixture(scope="module")
def desks(installation):
    return Desks(installation)


@pytest.fixture(scope="module")
def town_member(desks):
    member = desks.make_coordinator(desks.register_volunteer(), "town")
    desks.known["town_seat"] = desks.appoint(member, "town", desks.administrator)
    return member


@pytest.fixture(scope="module")
def director(desks):
    director = desks.make_coordinator(desks.register_volunteer(), "village")
    desks.appoint(director, "village", desks.administrator)
    return director


@pytest.fixture(scope="module")
def deputy(desks):
    deputy = desks.make_coordinator(desks.register_volunteer(), "county")
    desks.appoint(deputy, "county", desks.head)
    return deputy


def post(desks, **values):
    """Submit the public help form anonymously. Equal ``command`` values mark a repeated tap."""
    return requests.post(f"{desks.url}/help?lang=en", {"story": STORY, **values}, timeout=60)


def receipt_in(response):
    assert response.status_code == 200
    return re.search(r'id="receipt">([\d ]{19})<', response.text)[1]


def wait_until_idle(desks):
    databases, amqp_uri = desks.live_system.county.databases, desks.live_system.stack.run.amqp_uri
    wait_for(lambda: is_idle(databases, amqp_uri), "all messages")


def due_days(case):
    """Return each of the case's deadlines as MM-DD."""
    return {name: state["due"][5:10] for name, state in case["deadlines"].items()}


def test_without_a_desk_there_are_only_telephone_numbers(installation):
    page = requests.get(f"{installation.stack.url}/help", timeout=30).text
    assert "tel:12338" in page
    assert "<form" not in page


def test_petition_deadlines_ignore_holidays_and_extend_by_30_days_at_most(desks):
    """The acknowledgement is due 15 days from receipt, the decision 60 from acceptance (today)."""
    desks.move_to_next(9, 28, 10)
    head, year = desks.head, desks.today().year
    desks.sign_in(*desks.people.values())
    case = desks.accepted(head, petition=True, received_on=f"{year}-09-18", **CONTACT)
    assert due_days(desks.get(case, head)) == {"acknowledgement": "10-03", "decision": "11-27"}
    extension = {"days": 30, "notified_on": f"{year}-09-28", **REASON}
    assert due_days(desks.post(f"{case}/extend", extension, head))["decision"] == "12-27"
    second_extension = desks.call(f"{case}/extend", head, extension | {"days": 1})
    assert second_extension.problem == "extension-too-long"


def test_danger_on_a_holiday_night_escalates_across_a_restart(desks, vendor):
    """A danger alerts the county's desk by SMS at once, here at 02:00 on National Day.

    After 30 minutes without an acknowledgement it escalates: the county is alerted again, the city
    for the first time, and a signed-in reporter is asked to telephone.
    """

    def texts_to(person):
        return [text for text in vendor.texts if text["PhoneNumberSet"] == [f"+86{person.phone}"]]

    def sms_statuses():
        report = desks.get("incidents/reported", reporter)["items"][0]
        return [alert["sms"] for alert in report["alerts"]]

    county, city, reporter = desks.head, desks.city_member, desks.people["volunteer"]
    desks.move_to_next(10, 1, 2)
    # When the vendor rejects the alert template, alerts fall back to the general one.
    vendor.answers[ALERT_TEMPLATE] = "FailedOperation.TemplateIncorrectOrUnapproved"
    page = post(desks, dangers="violence").text
    assert all(text in page for text in ("tel:110", "8:30-17:00", "cannot promise"))
    wait_for(lambda: texts_to(county), "the first SMS to the county")
    incident = desks.post("incidents", {"what": STORY, "dangers": ["minor"]}, reporter)
    wait_for(lambda: len(texts_to(county)) == 2, "SMS to the county")
    assert {text["TemplateId"] for text in vendor.texts} == {GENERAL_TEMPLATE}
    assert not texts_to(city)
    wait_for(lambda: sms_statuses() == ["sent"], "the reporter's confirmation")
    vendor.answers.clear()
    desks.live_system.stack.process("registers.worker").kill_group()
    desks.advance_clock(minutes=30)
    # The reporter sees one status for each alerted desk: now the county and the city.
    wait_for(lambda: sms_statuses() == ["sent", "sent"], "the second round", seconds=120)
    wait_for(lambda: texts_to(reporter) and len(texts_to(county)) > 2, "the repeats")
    # One SMS stands for all the cases that are waiting when it is sent. The county has had two
    # first alerts and one repeat; the city's two first alerts may or may not share an SMS.
    assert [len(texts_to(person)) for person in (county, reporter)] == [3, 1]
    assert len(texts_to(city)) in (1, 2)
    assert all(text["TemplateParamSet"] == [] for text in vendor.texts)
    request = desks.get("help-requests", county)["items"][0]
    desks.post(f"help-requests/{request['help_request_id']}/acknowledge", None, county)
    desks.post(f"incidents/{incident['incident_id']}/acknowledge", None, county)


def test_thirty_people_at_one_address_get_thirty_receipts(desks):
    def count_online():
        cases = desks.get("help-requests", desks.head)["items"]
        return sum(case["channel"] == "web" for case in cases)

    before = count_online()
    with ThreadPoolExecutor(30) as crowd:  # everyone taps twice
        receipts = {*crowd.map(lambda tap: receipt_in(post(desks, command=tap // 2)), range(60))}
    assert len(receipts) == count_online() - before == 30


def test_a_receipt_shows_no_story_name_category_or_note(desks):
    desks.advance_clock(hours=1)  # the previous test used up this IP address's hourly limit
    receipt = receipt_in(post(desks, command="found by her husband", **CONTACT))
    newest = desks.get("help-requests", desks.head)["items"][0]
    case = f"help-requests/{newest['help_request_id']}"
    for step, values in {
        "accept": {"category": "divorce"},
        "note": {"text": "Internal"},
        "reply": {"text": "Come on Monday"},
    }.items():
        desks.post(f"{case}/{step}", values, desks.head)
    page = post(desks, form="lookup", receipt=receipt).text
    assert "In progress" in page
    assert "Come on Monday" in page
    secrets = (STORY, *CONTACT.values(), "Divorce", "Internal", newest["number"])
    assert [text for text in secrets if text in page] == []


def test_an_outage_shows_the_hotlines_and_claims_no_delivery(desks):
    """110 is the police, and 12338 the federation's hotline."""
    web = desks.live_system.stack.process("registers.web")

    def shows_error_page_after_kill():
        web.kill_group()  # the supervisor restarts it
        response = post(desks, command="during the outage")
        return response.status_code == 503 and all(
            text in response.text
            for text in ("tel:110", "tel:12338", "quick-exit", "may not have reached us")
        )

    wait_for(shows_error_page_after_kill, "the error page")


def test_a_proposed_member_gets_no_access_until_a_current_member_confirms(desks):
    case, friend = (
        desks.record(desks.head),
        desks.make_coordinator(desks.register_volunteer(), "county"),
    )
    seat = desks.propose(friend, "county")
    for outsider in (desks.colleague, friend, desks.administrator):
        assert desks.call(f"{seat}/confirm", outsider, {}).status == 403
    assert desks.access(case, friend) is None
    desks.post(f"{seat}/confirm", None, desks.head)
    assert desks.access(case, friend) == "content"
    desks.post(f"{seat}/end", {}, desks.head)
    assert desks.access(case, friend) is None


def test_an_accused_member_is_shut_out_while_colleagues_work_on(desks, deputy):
    accesses = desks.get("volunteers/me/accesses", deputy)
    case = desks.accepted(desks.head, excluded_people=[{"person_id": deputy.volunteer_id}])
    for path, body in (("", None), ("/history", None), ("/answer", ANSWER), ("/record", REASON)):
        assert desks.call(case + path, deputy, body).status == 404
    assert case.partition("/")[2] not in str(desks.get("help-requests", deputy))
    assert desks.post(f"{case}/answer", ANSWER, desks.head)["status"] == "answered"
    wait_until_idle(desks)
    assert desks.get("volunteers/me/accesses", deputy) == accesses


def test_an_excluded_village_notices_nothing(desks, town_member, director, vendor):
    """A request that excludes its own village goes to the desk above, the town's."""

    def observe():
        wait_until_idle(desks)
        return (
            [desks.get(path, director) for path in ("help-requests", "incidents", "messages")],
            desks.figures("village", director),
            [text for text in vendor.texts if director.phone in str(text)],
        )

    before, neighbour = observe(), desks.people["volunteer"]
    village = {"organisation_id": desks.units["village"]}
    case = desks.record(
        neighbour, **village, excluded_organisations=[village], dangers=["violence"]
    )
    wait_for(lambda: town_member.phone in str(vendor.texts), "the alert to the town")
    desks.post(f"{case}/acknowledge", None, town_member)
    assert observe() == before
    readers = (director, neighbour, town_member)
    assert [desks.access(case, by) for by in readers] == [None, None, "content"]


def test_outsiders_get_the_same_answers_whether_cases_exist_or_not(desks, town_member, director):
    """A coordinator on no desk gets case totals only for a half-year that has ended.

    It is October, so nothing that she can query may change when cases are recorded.
    """
    desks.advance_clock(days=1)
    today = desks.today().date()
    days = (today.replace(day=today.day - 1), today, today.replace(month=12, day=31))

    def answers():
        responses = []
        for unit in desks.units.values():
            scope = f"organisation_id={unit}"
            # Case statistics for July to December: of the unit's own desk, and of its whole area.
            tables = [
                f"figures/cases?{scope}&year={today.year}&half=2&scope={name}"
                for name in ("desk", "area")
            ]
            # The number of people who came for help in person, up to each of ``days``.
            visits = f"figures?{scope}&what=reported&kind=visits&take=sum:people"
            paths = [f"{visits}&first={today.year}-07-01&last={day}" for day in days]
            responses += [desks.call(path, desks.colleague) for path in (*tables, *paths)]
            assert {response.status for response in responses[-5:-3]} == {403}  # both tables
        reports = [desks.figures(level, desks.colleague) for level in desks.units]
        return reports, [response.problem or response.data for response in responses]

    before, own = answers(), desks.figures("town", town_member)
    # Statistics treat fewer than five cases specially, so the town gets six and the village one.
    for member in (*[town_member] * 6, director):
        desks.record(member)
    assert answers() == before
    assert desks.figures("town", town_member) != own


def test_harm_to_a_child_closes_only_after_a_police_report(desks, town_member):
    case, head = desks.accepted(town_member, dangers=["minor"]), desks.head
    desks.post(f"{case}/safety_plan", PLAN, town_member)  # the mother refuses the police
    assert desks.call(f"{case}/answer", town_member, ANSWER).problem == "police-report-needed"
    offer = {"to_id": desks.units["county"], "basis": "law", **REASON}
    desks.post(f"{case}/hand_over", offer, town_member)
    desks.post(f"{case}/take_over", {}, head)
    for step, body in (("answer", ANSWER), ("void", REASON)):
        assert desks.call(f"{case}/{step}", head, body).problem == "police-report-needed"
    report = {"reported_at": desks.today().isoformat(), "station": "East", "reporter": "Zhao"}
    desks.post(f"{case}/police_report", report, head)
    assert desks.post(f"{case}/answer", ANSWER, head)["status"] == "answered"


def test_a_competent_adult_decides_and_nothing_is_referred(desks):
    """An adult in danger chooses a safety plan, and a referral needs her consent."""
    head = desks.head
    case = desks.accepted(head, category="domestic_violence")
    assert desks.call(f"{case}/answer", head, ANSWER).problem == "safety-plan-needed"
    desks.post(f"{case}/safety_plan", PLAN, head)
    referral = {"body": "Police", "basis": "law", "text": "Against her will"}
    assert desks.call(f"{case}/refer", head, referral).problem == "consent-needed"
    desks.post(f"{case}/answer", ANSWER, head)
    closed = desks.post(f"{case}/follow_up", {"satisfaction": "unsafe"}, head)  # unsafe to contact
    assert (closed["status"], closed["referred"], closed["police_report"]) == ("closed", None, None)
    assert PLAN in [entry["values"] for entry in desks.get(f"{case}/history", head)["items"]]


def test_the_county_inherits_cases_and_deadlines_from_an_empty_desk(desks, town_member):
    case = desks.accepted(town_member, petition=True)
    deadlines = desks.get(case, town_member)["deadlines"]
    desks.advance_clock(days=5)
    desks.post(f"{desks.known['town_seat']}/end", {}, town_member)
    assert [desks.access(case, by) for by in (town_member, desks.head)] == [None, "content"]
    desks.run_job("maintain_desks")
    inherited = desks.get(case, desks.head)
    assert inherited["organisation_id"] == desks.units["county"]
    assert inherited["deadlines"] == deadlines


def test_a_dated_record_is_issued_and_logged_four_years_later(desks):
    """A dated record is a Word copy of the person's account, without notes, for use in court.

    It outlasts the three years after which advice given on the spot is destroyed.
    """
    head, day = desks.head, f"{desks.today():%Y-%m-%d}"
    case = desks.accepted(head, category="domestic_violence", **CONTACT)
    for step, values in {
        "note": {"text": "Internal"},
        "safety_plan": PLAN,
        "answer": ANSWER,
        "follow_up": {"satisfaction": "satisfied"},
    }.items():
        desks.post(f"{case}/{step}", values, head)
    desks.pass_years(4, head)
    desks.run_job("enforce_retention")
    file = desks.post(f"{case}/record", {"reason": "Protection order"}, head)
    document = docx.Document(io.BytesIO(file))
    text = document.element.xml
    assert all(part in text for part in (STORY, CONTACT["name"], day))
    assert "Internal" not in text
    footer = document.sections[0].footer.paragraphs[0].text
    assert head.number in footer
    assert f"{desks.today():%Y-%m-%d}" in footer
    log = desks.get(f"{case}/accesses", head)["items"]
    assert ("export", "Protection order") in [(entry["action"], entry["reason"]) for entry in log]


def test_no_log_or_sms_has_a_story_or_a_visit_to_the_public_page(desks, vendor):
    logs = {
        path.stem: path.read_text() for path in desks.live_system.stack.folder.glob("logs/*.log")
    }
    assert not re.search(r"/help(?!-requests)", logs["nginx"])
    assert STORY not in str([logs, vendor.texts])


def test_a_restored_backup_does_not_revive_a_destroyed_case(desks, deputy, tmp_path, monkeypatch):
    """A closed case is kept for ten years, then two members agree to destroy it, which locks it.

    Its encryption key is deleted 35 days later. A backup from those days has the key but also the
    lock, which nobody can lift once the 35 days are over.
    """
    head, year, old = desks.head, desks.today().year, desks.live_system.stack
    desks.sign_in(head)
    case, other = desks.accepted(head, **CONTACT), desks.record(head)
    desks.post(f"{case}/answer", ANSWER, head)
    desks.post(f"{case}/follow_up", {"satisfaction": "satisfied"}, head)
    desks.pass_years(10, head, deputy)
    figures = desks.figures("county", head, year)
    assert figures
    for decision, by in (("propose", head), ("approve", deputy)):
        desks.post(f"{case}/retention", {"decision": decision, **REASON}, by)

    def has_key(stack):
        databases = open_databases(stack.run.mongo_uri)
        with databases.registers.client:
            query = {"_id": {"$regex": case.partition("/")[2]}}
            return bool(databases.registers["data_keys"].count_documents(query))

    desks.advance_clock(days=16)  # any day within the lock period
    file, folder = tmp_path / "night.kindhours", tmp_path / "restored"
    use_data_folder(old.folder, monkeypatch)
    run_command("backup", str(file), MONGO_URI=old.run.mongo_uri, AMQP_URI=old.run.amqp_uri)
    assert has_key(old)
    desks.advance_clock(days=19)  # day 35: the key is due for deletion
    desks.run_job("enforce_retention")
    assert not has_key(old)
    desks.advance_clock(days=1)  # the restore comes after the lock period
    old.stop()

    folder.mkdir()
    shutil.copy(old.folder / "secrets.json", folder)
    use_data_folder(folder, monkeypatch)
    clock = {"KINDHOURS_CLOCK_FILE": str(desks.clock.path)}
    run_command("restore", str(file), **clock)
    with Stack(folder, environment=clock) as restored:
        desks.client = Client(restored.url, connections=1)
        desks.sign_in(head)
        assert desks.get(other, head)["story"] == REQUEST["story"]
        for path, body in (
            ("", None),
            ("/history", None),
            ("/record", REASON),
            ("/reveal", {"field": "phone"}),
        ):
            response = desks.call(case + path, head, body)
            assert not response.ok or path in ("", "/history")
            assert not any(text in str(response.data) for text in (STORY, ANSWER["text"]))
        for decision in ("cancel", "hold"):
            body = {"decision": decision, **REASON}
            assert desks.call(f"{case}/retention", head, body).problem == "case-locked"
        restored.run_module("registers", "tests.journeys.run_job", JOB="enforce_retention")
        assert not has_key(restored)
        assert desks.figures("county", head, year) == figures
