"""A merge keeps a back-entry that a colleague approved, and holds one that she approved herself.

FILER submits 90 minutes for VOLUNTEER, and APPROVER approves them. SECOND is another coordinator.
Held hours are an anomaly of the kind ``own_approval``, which is confirmed by dismissing it.
"""

import pytest

from services.hours.core.profile_merges.operations.moves import move_leftovers
from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import PATH, VOLUNTEER
from tests.integration.hours.corrections import requests
from tests.integration.hours.corrections.voiding import RESTORED, VOIDED, deliver
from tests.integration.hours.merges import set_merged
from tests.integration.hours.office_api import APPROVER, CHECKER, COORDINATOR, FILER
from tests.integration.hours.office_site import SECOND, submit
from tests.integration.hours.service import person

BOTH_DIRECTIONS = pytest.mark.parametrize(
    ("duplicate", "kept"), [(VOLUNTEER, APPROVER), (APPROVER, VOLUNTEER)], ids=["staff", "listed"]
)


@pytest.fixture
def office(office_site):
    """Return the office, with the approved back-entry."""
    assert office_site.approve(office_site.file_with_proof()).status_code == 200
    office_site.service.replicate(VolunteerRegistered, person(SECOND, PATH))
    yield office_site
    office_site.service.verify_ledger()


def list_held(office):
    by = office.headers_for(SECOND, *COORDINATOR)
    return office.request("GET", "findings?kind=own_approval&status=open", by=by).json["items"]


def decide(office, action, who=SECOND):
    [finding] = list_held(office)
    path = f"findings/{finding['finding_id']}/{action}"
    by = office.headers_for(who, *COORDINATOR)
    return office.request("POST", path, {"reason": "已核对签到表"}, by=by)


def test_the_entrys_page_names_the_submitter_and_the_approver(office):
    [journal] = office.service.journals()
    page = office.open(VOLUNTEER).get(f"/hours/{journal['_id']}")
    assert "Entered by 李主任, approved by 陈书记" in page.text
    assert "V111111" not in page.text


@pytest.mark.parametrize(("duplicate", "kept"), [(VOLUNTEER, FILER), (FILER, VOLUNTEER)])
def test_what_she_submitted_and_a_colleague_approved_stays(office, duplicate, kept):
    set_merged(office.service, duplicate, kept)
    assert office.service.minutes(kept) == 90
    assert list_held(office) == []


@BOTH_DIRECTIONS
def test_what_she_approved_is_held_for_review_until_the_merge_is_undone(office, duplicate, kept):
    service = office.service
    set_merged(service, duplicate, kept)
    set_merged(service, duplicate, kept)
    assert (service.minutes(duplicate), service.minutes(kept)) == (0, 0)
    assert len(list_held(office)) == 1
    assert "Self-approved hours" in office.open(SECOND).get("/office/hours").text
    assert "You approved these hours yourself" in office.open(kept).get("/hours").text
    assert "approved these hours herself" in office.open(SECOND).get(f"/hours/people/{kept}").text
    balance = office.request("GET", f"hours/volunteers/{kept}", by=office.headers_for(kept))
    assert balance.json["waiting_minutes"] == 90

    set_merged(service, duplicate, kept, is_merged=False)
    assert (service.minutes(VOLUNTEER), service.minutes(APPROVER)) == (90, 0)
    assert list_held(office) == []


@BOTH_DIRECTIONS
def test_only_a_colleague_confirms_the_hours(office, duplicate, kept):
    set_merged(office.service, duplicate, kept)
    assert decide(office, "dismiss", kept).status_code == 403
    assert decide(office, "freeze").json["type"].endswith("finding-holds-hours")

    page = office.open(SECOND).get("/office/hours").click(href="/office/findings/", index=0)
    assert "90 minutes back-entered for “敬老院陪伴”" in page.text
    forms = [form for form in page.forms.values() if "reason" in form.fields]
    assert [form["form"].value for form in forms] == ["dismiss", "decline"]
    submit(forms[0], reason="已核对签到表")
    assert office.service.minutes(kept) == 90
    set_merged(office.service, duplicate, kept)
    assert (office.service.minutes(kept), list_held(office)) == (90, [])


def test_confirmed_hours_are_shown_as_confirmed(office):
    set_merged(office.service, APPROVER, VOLUNTEER)
    finding = decide(office, "dismiss").json
    assert finding["status"] == "dismissed"
    browser = office.open(SECOND)
    page = browser.get(f"/office/findings/{finding['finding_id']}")
    assert "Confirmed" in page.text
    assert "Dismissed" not in page.text
    listed = browser.get("/office/findings?status=dismissed")
    assert "Confirmed" in listed.html.select_one("main table").text
    assert "Dismissed" not in browser.get("/office/findings?kind=own_approval").text


def test_rejected_hours_stay_out_and_are_not_raised_again(office):
    set_merged(office.service, APPROVER, VOLUNTEER)
    assert decide(office, "decline").json["status"] == "declined"
    set_merged(office.service, APPROVER, VOLUNTEER)
    assert (office.service.minutes(VOLUNTEER), list_held(office)) == (0, [])


def test_hours_are_held_again_if_the_confirmer_is_her_too(office):
    set_merged(office.service, APPROVER, VOLUNTEER)
    decide(office, "dismiss", CHECKER)
    assert office.service.minutes(VOLUNTEER) == 90
    set_merged(office.service, CHECKER, VOLUNTEER)
    assert office.service.minutes(VOLUNTEER) == 0
    decide(office, "dismiss")
    assert office.service.minutes(VOLUNTEER) == 90


def test_hours_are_held_if_both_are_merged_into_a_third_profile(office):
    set_merged(office.service, VOLUNTEER, CHECKER)
    set_merged(office.service, APPROVER, CHECKER)
    assert (office.service.minutes(CHECKER), len(list_held(office))) == (0, 1)
    set_merged(office.service, APPROVER, CHECKER, is_merged=False)
    assert (office.service.minutes(CHECKER), list_held(office)) == (90, [])


def test_undo_credits_nothing_for_an_activity_that_was_voided_meanwhile(office):
    set_merged(office.service, APPROVER, VOLUNTEER)
    deliver(office, VOIDED)
    assert list_held(office) == []
    set_merged(office.service, APPROVER, VOLUNTEER, is_merged=False)
    assert office.service.minutes(VOLUNTEER) == 0
    deliver(office, RESTORED)
    assert office.service.minutes(VOLUNTEER) == 90


def test_restoring_an_activity_does_not_credit_what_she_approved(office):
    deliver(office, VOIDED)
    set_merged(office.service, APPROVER, VOLUNTEER)
    deliver(office, RESTORED)
    assert (office.service.minutes(VOLUNTEER), len(list_held(office))) == (0, 1)


def test_undo_does_not_bring_back_times_that_a_correction_replaced(office):
    set_merged(office.service, APPROVER, VOLUNTEER)
    credit = office.service.journals()[0]
    request = requests.request_correction(
        office, journal_id=credit["_id"], check_out_at=credit["check_in_at"].isoformat()
    )
    key = request.json["correction_id"]
    requests.check(office, key)
    requests.decide(office, key, by=office.headers_for(SECOND, *COORDINATOR))
    assert (office.service.minutes(VOLUNTEER), list_held(office)) == (30, [])
    set_merged(office.service, APPROVER, VOLUNTEER, is_merged=False)
    assert office.service.minutes(VOLUNTEER) == 30


def test_a_job_checks_the_merges_of_earlier_releases_once(office):
    service = office.service
    people = service.database["people"]
    merged = {"merged_into": VOLUNTEER, "merge_chain": [VOLUNTEER], "merge_targets": [VOLUNTEER]}
    people.update_one({"_id": APPROVER}, {"$set": merged | {"status": "left"}})
    people.update_one({"_id": VOLUNTEER}, {"$set": {"merged_ids": [APPROVER], "merge_targets": []}})
    assert move_leftovers(context=service.context) == 1
    assert (service.minutes(VOLUNTEER), len(list_held(office))) == (0, 1)
    assert move_leftovers(context=service.context) == 0
