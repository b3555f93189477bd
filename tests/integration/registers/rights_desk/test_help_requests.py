"""Desks and help requests, through the API and the pages.

A desk is an organisation's team for confidential cases. In ``office`` (office.py), ``head`` (Zhao)
and ``deputy`` (Qian Li) form the county's desk and ``town`` (Sun) the town's. ``lawyer`` (Wu) has
no role, and ``administrator`` is the city's. The clock starts on 28 September 2026 at 10:00.

The first argument of each call is the caller. ``record`` creates a request and returns its API
path, and ``accepted`` also accepts it. ``ok`` returns the body of a successful call, ``refusal``
the problem type of a failed one. ``access`` returns "content", "metadata" (number and progress
only) or None. ``messages`` lists the notifications for a person. A request excludes people by id,
by organisation or by name in ``keep_from``.
"""

import io
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zipfile import ZipFile

import docx
import pytest
from python_calamine import CalamineWorkbook

from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.upkeep import (
    maintain_desks,
    report_account_changes,
)
from shared.cases import SYSTEM, CaseRepository
from shared.ids import id_from
from tests.integration.registers.desks import (
    CITY,
    COUNTY,
    OTHER_TOWN,
    TOWN,
    VILLAGE,
    add_member,
    add_person,
)
from tests.integration.registers.rights_desk.office import (
    ANSWER,
    CONTACT,
    REASON,
    REQUEST,
    STORY,
    office,
)
from tests.support.gathering import open_tasks

__all__ = ["office"]
REPORT = {"reported_at": "2026-09-28T01:00:00Z", "station": "East station", "reporter": "Zhao"}
PLAN = {"options": ["police", "shelter"], "decision": "no_police", "text": "Call at her sister's"}
REFERRAL = {"body": "Labour bureau", "basis": "consent", "text": "Unpaid wages"}


def page_of(case):
    return case.replace("help-requests", "/desk/requests")


def seat_of(member):
    return f"desk-members/{id_from('seat', member.name)}"


def excluding(*people):
    return [{"person_id": person.volunteer_id} for person in people]


def due_days(case):
    return {name: state["due"][:10] for name, state in case["deadlines"].items()}


def test_an_excluded_village_notices_nothing(office):
    director = add_member(office.database, "Zheng", VILLAGE)

    def observe():
        work = open_tasks(office.browser(director), "registers").text
        return (
            office.ok(director, "help-requests"),
            office.messages(director),
            office.figures(director, VILLAGE),
            work,
        )

    before, village = observe(), [{"organisation_id": VILLAGE}]
    case = office.record(
        office.lawyer, organisation_id=VILLAGE, excluded_organisations=village, dangers=["violence"]
    )
    maintain_desks(context=office.context)
    assert observe() == before
    assert [office.access(user, case) for user in (director, office.lawyer, office.town)] == [
        None,
        None,
        "content",
    ]
    offer = {"to_id": VILLAGE, "basis": "consent", **REASON}
    assert office.refusal(office.town, f"{case}/hand_over", offer) == "desk-cannot-receive"


@pytest.mark.parametrize("tie", ["home", "role"])
def test_a_member_tied_to_an_excluded_organisation_cannot_read_the_request(office, tie):
    roles = [{"role": "coordinator", "organisation_id": COUNTY}]
    change = {
        "home": {"organisation_id": VILLAGE},
        "role": {"roles": [*roles, {"role": "organiser", "organisation_id": VILLAGE}]},
    }[tie]
    office.database.people.update_one({"_id": office.deputy.volunteer_id}, {"$set": change})
    case = office.record(office.head, excluded_organisations=[{"organisation_id": TOWN}])
    assert [office.access(user, case) for user in (office.head, office.deputy)] == ["content", None]
    assert office.ok(office.deputy, "help-requests")["items"] == []
    invitation = {"adviser_id": office.town.volunteer_id, "until": "2026-09-30", "basis": "consent"}
    assert office.refusal(office.head, f"{case}/invite", invitation) == "adviser-not-eligible"


@pytest.mark.parametrize("named_by", ["id", "text", "duplicate"])
def test_an_accused_member_is_shut_out_while_colleagues_work_on(office, named_by):
    accused, duplicate = office.deputy, add_person(office.database, "Old record", TOWN)
    office.database.people.update_one(
        {"_id": accused.volunteer_id}, {"$set": {"merged_ids": [duplicate.volunteer_id]}}
    )
    exclusion = {
        "id": {"excluded_people": excluding(accused)},
        "text": {"keep_from": "my husband QIAN  li"},
        "duplicate": {"excluded_people": excluding(duplicate)},
    }[named_by]
    case = office.accepted(office.head, **CONTACT, **exclusion)
    for path, body in (("", None), ("/history", None), ("/answer", ANSWER), ("/record", REASON)):
        assert office.refusal(accused, case + path, body) == "no-such-case"
    replaced = REQUEST | {"excluded_people": excluding(office.lawyer)}
    assert office.refusal(office.head, case, replaced, "PUT") == "exclusion-permanent"
    form = office.browser(office.head).get(f"{page_of(case)}/change").forms[0]
    form["keep_from"] = ""
    form.submit(status=303)
    second = page_of(office.record(office.head, **CONTACT))
    assert "求2026-0001" in office.browser(office.head).get(second)
    assert "求2026-0001" not in office.browser(accused).get(second)
    assert office.ok(office.head, f"{case}/answer", ANSWER)["status"] == "answered"


def test_recusal_moves_a_case_up_but_never_leaves_it_unread(office):
    case = office.record(office.town)
    for member in (office.town, office.head):
        office.ok(member, f"{case}/recuse", REASON)
        assert office.access(member, case) is None
    assert office.refusal(office.deputy, f"{case}/recuse", REASON) == "no-reader-left"
    assert office.access(office.deputy, case) == "content"


def test_an_adviser_reads_and_adds_notes_until_the_last_day(office, clock):
    case, other, lawyer = office.record(office.head), office.record(office.head), office.lawyer
    office.invite_lawyer(office.head, case)
    [invitation] = office.messages(lawyer)
    assert STORY in office.browser(lawyer).get(invitation["case_url"])
    office.ok(lawyer, f"{case}/note", {"text": "Met her"})
    assert office.refusal(lawyer, case, REQUEST, "PUT") == "action-not-allowed"
    assert office.access(lawyer, other) is None
    # The invitation runs until 30 September; this is the local midnight that ends it.
    clock.now = datetime(2026, 9, 30, 16, tzinfo=UTC)
    assert office.access(lawyer, case) is None


def test_a_child_cannot_be_an_adviser(office):
    case, adviser_id = office.record(office.head), office.lawyer.volunteer_id
    office.database.people.update_one({"_id": adviser_id}, {"$set": {"birth_date": "2010-01-01"}})
    body = {"adviser_id": adviser_id, "until": "2026-09-30", "basis": "consent"}
    assert office.refusal(office.head, f"{case}/invite", body) == "adviser-not-eligible"


def test_a_reset_account_opens_nothing_and_the_desk_is_notified_once(office):
    case = office.record(office.head, excluded_people=excluding(office.deputy))
    office.invite_lawyer(office.head, case)
    reset = {"id": id_from("reset"), "data": {"volunteer_id": office.lawyer.volunteer_id}}
    report_account_changes([reset, reset], context=office.context)
    refusal = office.call(replace(office.lawyer, provisional=True), case)
    assert refusal.json["type"] == "/problems/not-vouched"
    assert office.access(office.administrator, case) is None
    assert [notice["number"] for notice in office.messages(office.head)] == [office.lawyer.number]
    assert office.messages(office.deputy) == []


def test_an_appointment_gives_no_access_until_a_member_confirms(office):
    case = office.record(office.head)
    proposer, friend = (
        add_person(office.database, name, COUNTY, "coordinator") for name in ("Feng", "Chen")
    )
    seat = office.propose(proposer, friend, COUNTY)
    for outsider in (proposer, friend, office.administrator, office.town):
        assert office.call(outsider, f"{seat}/confirm", {}).status_code == 403
    assert office.access(friend, case) is None
    office.ok(office.head, f"{seat}/confirm", {})
    assert office.access(friend, case) == "content"
    notices = office.messages(office.deputy, "desk_changed")
    assert [notice["change"] for notice in notices] == ["propose", "confirm"]
    assert office.access(replace(friend, grants=()), case) is None
    assert office.refusal(proposer, f"{seat}/end", {}) == "only-desk-members"
    office.ok(office.administrator, f"{seat}/end", {})
    assert office.access(friend, case) is None


def test_a_member_can_only_reject_a_nominee_who_was_suspended_since(office):
    nominee = add_person(office.database, "Chen", COUNTY, "coordinator")
    seat = office.propose(office.deputy, nominee, COUNTY)
    office.database.people.update_one(
        {"_id": nominee.volunteer_id}, {"$set": {"status": "suspended"}}
    )
    shown = office.call(office.head, seat).json["unmet_conditions"]
    assert "/problems/not-active" in [condition["type"] for condition in shown]
    assert office.call(office.head, f"{seat}/confirm", {}).status_code == 422
    office.ok(office.head, f"{seat}/reject", {})


def test_a_desks_first_member_is_proposed_and_confirmed_by_two_other_people(office):
    first = add_person(office.database, "Feng", OTHER_TOWN, "coordinator")

    def propose(person):
        body = {"volunteer_id": person.volunteer_id, "organisation_id": OTHER_TOWN}
        return office.call(office.administrator, "desk-members", body)

    for person in (office.lawyer, office.town):
        assert propose(person).json["type"].endswith("coordinator")
    assert propose(office.administrator).status_code == 403
    with ThreadPoolExecutor() as pool:
        created, repeated = sorted(
            pool.map(propose, [first] * 2), key=lambda response: response.status_code
        )
    assert repeated.status_code == 409
    seat = f"desk-members/{created.json['desk_member_id']}"
    assert office.refusal(office.administrator, f"{seat}/confirm", {}) == "own-case"
    office.ok(office.head, f"{seat}/confirm", {})
    office.ok(first, f"{seat}/set_contact", {"hours": "Weekdays 9-17"})
    page = office.browser(first).get("/desk/members")
    page.mustcontain("Feng (head)", "Weekdays 9-17", no="Zhao")
    page = office.browser(first).get(f"/desk/members/{created.json['desk_member_id']}/set_contact")
    assert page.html.find(id="f-hours")["value"] == "Weekdays 9-17"


@pytest.mark.parametrize("departure", [None, {"status": "suspended"}, {"roles": []}])
def test_the_county_inherits_cases_and_deadlines_from_an_empty_desk(office, clock, departure):
    case = office.accepted(office.town, petition=True)
    deadlines = office.ok(office.town, case)["deadlines"]
    clock.now += timedelta(days=5)
    if departure:
        office.database.people.update_one({"_id": office.town.volunteer_id}, {"$set": departure})
    else:
        office.ok(office.town, f"{seat_of(office.town)}/end", {})
    assert (office.access(office.town, case), office.access(office.head, case)) == (None, "content")
    maintain_desks(context=office.context)
    inherited = office.ok(office.head, case)
    assert (inherited["organisation_id"], inherited["deadlines"]) == (COUNTY, deadlines)


def test_a_case_moves_up_when_only_an_excluded_member_remains(office):
    accused = add_member(office.database, "Zheng", TOWN)
    cases = office.record(office.town, excluded_people=excluding(accused)), office.record(accused)
    office.ok(office.town, f"{seat_of(office.town)}/end", {})
    maintain_desks(context=office.context)
    assert [office.access(office.head, case) for case in cases] == ["content", "metadata"]


def test_without_a_desk_a_request_is_refused_and_its_text_kept(office):
    browser = office.browser(office.lawyer)
    form = browser.get("/desk/requests/new").forms[0]
    form["story"] = STORY
    office.database.desk_members.delete_many({})
    form.submit(status=409).mustcontain(STORY, "Not saved", "12338")
    for path in ("/desk/requests/new", "/help"):
        browser.get(path).mustcontain("12338", no="<textarea")
    assert not office.database.help_requests.count_documents({})


def test_only_the_desk_directly_above_opens_a_case_with_a_reason(office):
    city, case = add_member(office.database, "Zheng", CITY), office.record(office.town)
    assert "category" not in office.ok(office.head, "help-requests")["items"][0]
    assert office.access(city, case) is None
    assert office.ok(office.head, f"{case}/request-access", REASON)["story"] == STORY
    assert len(office.messages(office.town, "case_opened")) == 1
    for action, body in (("accept", {}), ("record", REASON)):
        assert office.refusal(office.head, f"{case}/{action}", body) == "action-not-allowed"


def test_the_desk_above_learns_the_village_only_by_giving_a_reason(office):
    case = office.record(add_member(office.database, "Zheng", VILLAGE))
    name = office.context.store.replicas.known_organisation(VILLAGE)["name"]
    browser, by_village = office.browser(office.town), f"help-requests?organisation_id={VILLAGE}"
    for path in ("help-requests", case):
        assert VILLAGE not in str(office.ok(office.town, path))
        page = browser.get(page_of(path)).html
        for option in page.select("option"):
            option.decompose()
        assert "求2026-0001" in page.text
        assert name not in page.text
    browser.get(f"{page_of(case)}/change", status=403)
    assert office.ok(office.town, by_village)["items"] == []
    assert office.ok(office.town, f"{case}/request-access", REASON)["organisation_id"] == VILLAGE
    assert len(office.ok(office.town, by_village)["items"]) == 1


def test_an_offer_to_a_village_is_not_shown_to_the_desk_above(office):
    director, case = add_member(office.database, "Zheng", VILLAGE), office.record(office.town)
    form = office.browser(office.town).get(f"{page_of(case)}/hand_over").forms[0]
    assert {option[0] for option in form["to_id"].options} == {"", COUNTY, VILLAGE}
    office.ok(office.town, f"{case}/hand_over", {"to_id": VILLAGE, "basis": "consent", **REASON})
    assert VILLAGE not in str(office.ok(office.head, case))
    assert office.ok(director, case)["offered_to"] == VILLAGE


@pytest.mark.parametrize("named_by", ["id", "text"])
def test_excluding_an_adviser_ends_the_invitation(office, named_by):
    case = office.record(office.head)
    office.invite_lawyer(office.head, case)
    if named_by == "id":
        office.ok(office.head, f"{case}/exclude", excluding(office.lawyer)[0] | REASON)
    else:
        office.ok(office.head, case, REQUEST | {"keep_from": "Lawyer Wu"}, "PUT")
    assert office.access(office.lawyer, case) is None
    assert "access until" not in office.browser(office.head).get(page_of(case))


def test_the_form_of_a_finished_step_leads_back_to_the_case(office):
    page = page_of(office.accepted(office.town))
    case = office.browser(office.town).get(f"{page}/accept").follow()
    assert "already done" in case
    assert STORY in case
    office.browser(office.head).get(f"{page}/accept", status=403)


def test_the_register_names_the_member_who_accepted_a_web_request(office):
    for story in ("First", "Second"):
        form = office.browser(office.lawyer).get("/help").forms[0]
        form["story"] = story
        form.submit()
    case_id = office.database.help_requests.find_one({"number": "求2026-0001"})["_id"]
    office.ok(office.head, f"help-requests/{case_id}/accept", {"category": "property"})
    body = {"first_day": "2026-09-01", "last_day": "2026-09-30", "format": "docx", **REASON}
    document = docx.Document(io.BytesIO(office.ok(office.head, "help-requests/register", body)))
    columns = {column.cells[0].text: column for column in document.tables[0].columns}
    assert [cell.text for cell in columns["Received by"].cells[1:-1]] == ["Zhao", ""]
    assert max(columns, key=lambda name: columns[name].width) == "Matter"


def test_a_declined_hand_over_notifies_the_members_who_may_read_the_case(office):
    case = office.record(office.head, excluded_people=excluding(office.deputy))
    office.ok(office.head, f"{case}/hand_over", {"to_id": TOWN, "basis": "consent", **REASON})
    assert len(office.messages(office.town, "hand_over_offered")) == 1
    office.ok(office.town, f"{case}/decline_hand_over", REASON)
    [message] = office.messages(office.head, "hand_over_declined")
    assert REASON["reason"] in office.browser(office.head).get(message["case_url"])
    assert office.messages(office.deputy) == []


def test_a_hand_over_to_a_lower_desk_needs_consent_and_acceptance(office, clock):
    case, offer = office.accepted(office.head), {"to_id": TOWN, "basis": "safety", **REASON}
    assert office.refusal(office.head, f"{case}/hand_over", offer) == "consent-needed"
    due = office.ok(office.head, f"{case}/hand_over", offer | {"basis": "consent"})["next_due"]
    assert office.refusal(office.head, f"{case}/take_over", {}) == "action-not-allowed"
    office.browser(office.town).get(page_of(case)).mustcontain("Accept hand-over", no=STORY)
    clock.now += timedelta(days=3)
    assert office.ok(office.town, f"{case}/take_over", {})["next_due"] == due
    assert office.access(office.head, case) == "metadata"


@pytest.mark.parametrize(
    "harm",
    [
        {"dangers": ["minor"]},
        {"dangers": ["incapacity"]},
        {"category": "domestic_violence", "age": 15},
    ],
)
def test_harm_to_a_child_closes_only_after_a_police_report(office, harm):
    case, head = office.accepted(office.town, **harm), office.head
    office.ok(office.town, f"{case}/safety_plan", PLAN)
    office.ok(office.town, f"{case}/hand_over", {"to_id": COUNTY, "basis": "law", **REASON})
    office.ok(head, f"{case}/take_over", {})
    office.ok(head, case, REQUEST, "PUT")  # unticks the danger
    # Dropping the duty to report needs a second member's confirmation.
    assert office.refusal(head, f"{case}/cancel_police_report", REASON) == "own-case"
    office.browser(office.deputy).get(page_of(case)).mustcontain("Confirm that no report")
    for action, body in (("answer", ANSWER), ("void", REASON)):
        assert office.refusal(head, f"{case}/{action}", body) == "police-report-needed"
    office.ok(head, f"{case}/police_report", REPORT)
    assert office.ok(head, f"{case}/answer", ANSWER)["status"] == "answered"


def test_a_competent_adult_decides_and_nothing_is_referred(office):
    head = office.head
    case = office.accepted(head, category="domestic_violence")
    assert office.refusal(head, f"{case}/answer", ANSWER) == "safety-plan-needed"
    office.ok(head, f"{case}/safety_plan", PLAN)
    assert office.refusal(head, f"{case}/refer", REFERRAL | {"basis": "law"}) == "consent-needed"
    assert office.refusal(head, f"{case}/act", ANSWER | {"outcome": "mediation"}) == "no-mediation"
    office.browser(head).get(f"{page_of(case)}/answer").mustcontain("Legal aid", no="Mediation")
    office.ok(head, f"{case}/answer", ANSWER)
    closed = office.ok(head, f"{case}/follow_up", {"satisfaction": "unsafe"})
    assert (closed["status"], closed["referred"], closed["police_report"]) == ("closed", None, None)
    assert PLAN in [entry["values"] for entry in office.ok(head, f"{case}/history")["items"]]


def test_a_case_stays_open_until_every_referral_is_answered(office):
    case = office.accepted(office.head)
    for _ in range(2):
        office.ok(office.head, f"{case}/refer", REFERRAL)
    for _ in range(2):
        assert office.refusal(office.head, f"{case}/answer", ANSWER) == "referral-unanswered"
        office.ok(office.head, f"{case}/referral_reply", {"body": "Labour bureau", "text": "Paid"})
    assert office.ok(office.head, f"{case}/answer", ANSWER)["status"] == "answered"


def test_a_reply_closes_only_the_referral_to_its_agency(office):
    head, case = office.head, office.accepted(office.head)
    for body in ("Labour bureau", "County court"):
        office.ok(head, f"{case}/refer", REFERRAL | {"body": body})
    reply = {"body": "Labour bureau", "text": "Paid"}
    office.ok(head, f"{case}/referral_reply", reply)
    assert office.refusal(head, f"{case}/referral_reply", reply) == "no-such-referral"
    assert office.ok(head, case)["awaited_agencies"] == ["County court"]
    assert "County court" not in str(office.database.help_requests.find_one())
    office.browser(head).get(page_of(case)).mustcontain("Awaiting a reply from")
    form = office.browser(head).get(f"{page_of(case)}/referral_reply").forms[0]
    assert [option[0] for option in form["body"].options] == ["County court"]
    form["body"], form["text"] = "County court", "Order granted"
    form.submit(status=303)
    assert office.ok(head, f"{case}/answer", ANSWER)["status"] == "answered"


def test_a_petition_has_deadlines_that_only_the_head_extends_by_up_to_30_days(office):
    """A petition is a formal complaint, due for a decision 60 days from acceptance (today).

    Until it is accepted, the target is 60 days from receipt. A sender who gave a name and address
    is owed an acknowledgement 15 days from receipt.
    """
    head, petition = office.head, {"petition": True, "received_on": "2026-09-18"}
    assert due_days(office.ok(head, office.record(head, **petition))) == {"target": "2026-11-17"}
    case = office.accepted(head, **petition, **CONTACT)
    assert due_days(office.ok(head, case)) == {
        "acknowledgement": "2026-10-03",
        "decision": "2026-11-27",
    }
    extension = {"days": 30, "notified_on": "2026-09-28", **REASON}
    assert office.refusal(office.deputy, f"{case}/extend", extension) == "only-the-head"
    assert due_days(office.ok(head, f"{case}/extend", extension))["decision"] == "2026-12-27"
    assert office.refusal(head, f"{case}/extend", extension | {"days": 1}) == "extension-too-long"
    # An answer can be dated neither before the acceptance nor in the future.
    for day in ("2026-09-27", "2026-09-29"):
        assert office.refusal(head, f"{case}/answer", ANSWER | {"day": day}) == "date-out-of-order"
    office.ok(head, f"{case}/answer", ANSWER)
    assert office.ok(head, f"{case}/reopen", {})["next_due"][:10] == "2026-12-27"


def test_a_date_with_only_one_possible_day_names_that_day(office):
    """An acceptance is dated between receipt and today, which are the same day here."""
    refused = office.call(
        office.head, f"{office.record(office.head)}/accept", {"day": "2026-09-27"}
    )
    assert "only be 28 Sep 2026" in refused.json["detail"]


def test_a_petition_is_reviewed_twice_each_time_one_level_higher(office, clock):
    """The petitioner has 30 days from delivery to ask for a review, and the reviewer 30 more."""
    case, head = office.accepted(office.town, petition=True), office.head
    office.ok(office.town, f"{case}/answer", ANSWER)
    clock.now += timedelta(days=31)
    path, review = f"{case}/request_review", {"delivered_on": "2026-09-28", **REASON}
    assert office.refusal(office.town, path, review) == "review-too-late"
    office.ok(office.town, path, review | {"day": "2026-10-28"})
    moved = office.ok(head, case)
    assert (moved["organisation_id"], moved["next_due"][:10]) == (COUNTY, "2026-11-27")
    office.ok(head, f"{case}/decide_review", {"text": "Upheld"})
    review |= {"delivered_on": "2026-10-29", "body": "Provincial federation"}
    office.ok(head, path, review)
    office.ok(head, f"{case}/decide_review", {"text": "Upheld"})
    assert office.refusal(head, path, review) == "step-taken"


def test_a_call_answered_on_the_spot_counts_once_in_the_work_report(office):
    form = office.browser(office.head).get("/desk/requests/new").forms[0]
    form["category"], form["story"] = "domestic_violence", STORY
    form.submit("next", status=409).mustcontain(STORY, "cannot be closed on the spot")
    form["category"] = "labour"
    for _ in range(2):
        form.submit("next").follow().mustcontain("求2026-0001 recorded and closed")
    office.record(office.head)
    office.ok(office.head, f"{office.record(office.head)}/void", REASON)
    # The voided request does not count. So few are not broken down by channel or outcome.
    assert office.figures(office.head, COUNTY) == [2, None, None, None]


def test_each_member_gets_one_digest_a_day_without_excluded_cases(office, clock):
    """Digests go out from 08:00. The town's request of 1 July is past its 60-day target."""
    office.record(office.head, excluded_people=excluding(office.deputy))
    office.accepted(office.town, received_on="2026-07-01")
    for hours in (0, 1, 15):  # the last is 02:00 on the next day
        clock.now += timedelta(hours=hours)
        maintain_desks(context=office.context)

    def digests(member):
        return [
            {name: count for name, count in digest["counts"].items() if count}
            for digest in office.messages(member, "desk_work_due")
        ]

    assert digests(office.head) == [{"new": 1, "overdue_elsewhere": 1}]
    assert digests(office.deputy) == [{"overdue_elsewhere": 1}]
    clock.now += timedelta(hours=6)
    maintain_desks(context=office.context)
    assert digests(office.town) == [{"overdue": 1}] * 2


def test_a_dated_record_is_issued_and_logged_four_years_later(office, clock):
    head, values = office.head, {"category": "domestic_violence", **CONTACT}
    case = office.accepted(head, **values)
    office.ok(head, case, REQUEST | values | {"story": "It was Monday"}, "PUT")
    steps = {
        "note": {"text": "Internal"},
        "safety_plan": PLAN,
        "answer": ANSWER,
        "follow_up": {"satisfaction": "satisfied"},
    }
    for action, body in steps.items():
        office.ok(head, f"{case}/{action}", body)
    clock.now = clock.now.replace(year=2030)
    form = office.browser(head).get(f"{page_of(case)}/record").forms[0]
    form["reason"] = "Protection order"
    footer = f"Exported by Zhao {head.number} on 2030-09-28 10:00"
    form.submit().mustcontain(
        "Li Na",
        STORY,
        "It was Monday",
        "2026-09-28 10:00",
        footer,
        no=["Internal", "sister", "Shelter Lane", "0421"],
    )
    document = docx.Document(io.BytesIO(office.ok(head, f"{case}/record", REASON)))
    assert footer in document.sections[0].footer.paragraphs[0].text
    log = office.ok(head, f"{case}/accesses")["items"]
    assert {entry["reason"] for entry in log if entry["action"] == "export"} == {
        "Protection order",
        REASON["reason"],
    }


def test_the_register_holds_only_the_exporters_own_cases(office):
    case = office.record(office.head, **CONTACT | {"name": "=1+1"})
    office.record(office.town)
    office.record(office.head, received_on="2026-08-31")
    office.record(office.deputy, excluded_people=excluding(office.head))
    path, body = (
        "help-requests/register",
        {"first_day": "2026-09-01", "last_day": "2026-09-30", "format": "xlsx", **REASON},
    )
    assert office.refusal(office.administrator, path, body) == "only-desk-members"
    workbook = office.ok(office.head, path, body)
    rows = CalamineWorkbook.from_filelike(io.BytesIO(workbook)).get_sheet_by_index(0).to_python()
    assert (rows[1][1], rows[1][4], rows[2][0]) == ("=1+1", CONTACT["phone"], "")
    sheet = ZipFile(io.BytesIO(workbook)).read("xl/worksheets/sheet1.xml").decode()
    assert 'ht="32.25"' in sheet.partition('<row r="2"')[2].partition(">")[0], "two lines"
    assert "Exported by Zhao" in sheet.partition("<oddFooter>")[2]
    form = office.browser(office.head).get("/desk/requests/register").forms[0]
    form["format"], form["reason"] = "docx", "Monthly file"
    _heads, _request, signatures = docx.Document(io.BytesIO(form.submit().body)).tables[0].rows
    assert (
        "\u3000" in signatures.cells[0].text
    )  # room to sign, in the table so that it stays with it
    assert office.ok(office.head, f"{case}/accesses")["items"][0]["reason"] == "Monthly file"


def test_a_member_named_while_suspended_stays_excluded(office):
    people, deputy = office.database.people, {"_id": office.deputy.volunteer_id}
    people.update_one(deputy, {"$set": {"status": "suspended"}})
    case = office.record(office.head, keep_from=office.deputy.name)
    people.update_one(deputy, {"$set": {"status": "active"}})
    assert office.access(office.deputy, case) is None


def test_a_named_member_appointed_while_the_case_is_locked_cannot_unlock_it(office):
    accused = add_person(office.database, "Zheng", COUNTY, "coordinator")
    case = office.record(office.head, keep_from=accused.name)
    CaseRepository(HELP_REQUESTS, office.context).lock(case.rpartition("/")[2], by=SYSTEM)
    office.ok(office.deputy, f"{office.propose(office.head, accused, COUNTY)}/confirm", {})
    hold = {"decision": "hold", **REASON}
    assert office.refusal(accused, f"{case}/retention", hold) == "no-such-case"
