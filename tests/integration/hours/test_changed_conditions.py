"""A decision checks its conditions when it is made, and the decider sees them beforehand.

``change(service, …)`` replicates a new state of VOLUNTEER, whose hours date from 3 May 2026.
``shop`` and ``office_site`` call the API; ``shop.officer`` and ``office_site.approver`` decide.
``unmet(record)`` lists a response's unmet conditions as (detail, whether it blocks).
"""

import pytest

from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix.callers import COUNTY, OTHER, PATH, TOWN, VOLUNTEER
from tests.integration.hours.corrections.requests import (
    check,
    credit_attendance,
    decide,
    request_correction,
)
from tests.integration.hours.office_api import APPROVER, FILER
from tests.integration.hours.rewards.shop import TRAINING, attend, set_rules, set_served_minutes
from tests.integration.hours.service import organisation, person
from tests.unit.hours.attendances import attendance

DIED_EARLIER = {"status": "left", "closed": "deceased", "died_on": "2026-05-02"}
AFTER_DEATH = "Volunteer V1 died on 2 May 2026. Hours cannot be dated after that."
DECEASED = "Volunteer V1 is recorded as deceased."


def change(service, who=VOLUNTEER, revision=9, **state):
    service.replicate(VolunteerRegistered, person(who, PATH, revision=revision, **state))


def merged_into(kept):
    return {"status": "left", "merged_into": kept, "merge_chain": [kept], "merge_targets": [kept]}


def unmet(record):
    return [(row["detail"], row["blocks"]) for row in record["unmet_conditions"]]


@pytest.mark.parametrize(
    ("happen", "cause"),
    [
        (
            lambda service: service.credit(attend(VOLUNTEER, revision=2, void=True, reason="误记")),
            "now has 0 h",
        ),
        (
            lambda service: set_rules(service, stars=[60, 600], stars_on_application=True),
            "now has 2.4 h",
        ),
        (lambda service: change(service, status="suspended"), "is suspended"),
        (lambda service: change(service, status="left", closed="erased"), "was deleted"),
    ],
    ids=["hours reversed", "rules changed", "suspended", "erased"],
)
def test_a_coordinator_can_only_reject_a_star_that_is_no_longer_earned(
    shop, visitor, happen, cause
):
    set_rules(shop.service, stars=[60, 120], stars_on_application=True)
    shop.service.credit(attend(VOLUNTEER))
    key = shop.request("POST", "stars/applications").json["application_id"]
    happen(shop.service)
    url = f"stars/applications/{key}"
    [(detail, blocks)] = unmet(shop.request("GET", url, by=shop.officer).json)
    assert (cause in detail, blocks) == (True, True)
    browser = visitor(shop.api.application, OTHER, [("coordinator", "/")], language="en")
    page = browser.get(f"/office/hours/stars/{key}").html
    assert cause in page.select_one(".alert-danger").text
    assert [control["value"] for control in page.select("[name=verdict]")] == ["declined"]
    refused = shop.request("POST", f"{url}/decide", {"verdict": "granted"}, by=shop.officer)
    assert (refused.json["detail"], shop.event_types("star_applications")) == (detail, [])
    rejection = {"verdict": "declined", "reason": "条件已变"}
    assert shop.request("POST", f"{url}/decide", rejection, by=shop.officer).status_code == 200


def test_a_coordinator_cannot_accept_a_transfer_to_a_closed_organisation(shop):
    body = {"from_organisation_id": COUNTY, "to_organisation_id": TOWN}
    url = "transfers/" + shop.request("POST", "transfers", body).json["transfer_id"]
    closed = organisation("湖镇", PATH, revision=9, status="closed")
    shop.service.replicate(OrganisationChanged, closed)
    assert unmet(shop.request("GET", url, by=shop.officer).json) == [("湖镇 has closed.", True)]
    for verdict, status in (("accepted", 409), ("declined", 200)):
        body = {"verdict": verdict, "reason": "已核对"}
        assert shop.request("POST", f"{url}/decide", body, by=shop.officer).status_code == status


def test_a_back_entry_counts_only_up_to_the_day_of_a_death(office_site):
    key, service = office_site.file_with_proof(), office_site.service
    change(service, **DIED_EARLIER)
    page = office_site.open().get(f"/office/back-entries/batches/{key}").html
    assert AFTER_DEATH in page.select_one("#lines .wrong").text
    assert "王秀英" in page.select_one("#lines tbody th").text
    assert "Approve and credit hours" not in page.text
    assert page.select_one("[name=do][value=decline]")
    assert office_site.approve(key).json["detail"] == AFTER_DEATH
    other = office_site.file(check_out_at="2026-05-03T10:30:00+08:00")
    assert other.json["detail"] == AFTER_DEATH
    change(service, revision=10, **DIED_EARLIER | {"died_on": "2026-05-03"})
    shown = office_site.request("GET", f"back-entries/{key}", by=office_site.approver)
    assert unmet(shown.json) == [(DECEASED, False)]
    page = office_site.open().get(f"/office/back-entries/batches/{key}").html
    assert DECEASED in page.select_one("#lines").text
    assert not page.select("#lines .wrong")
    assert "Approve and credit hours" in page.text
    assert (office_site.approve(key).status_code, service.minutes(VOLUNTEER)) == (200, 90)


@pytest.mark.parametrize(
    ("kept", "problem"), [(VOLUNTEER, "witness-is-volunteer"), (APPROVER, "needs-second-person")]
)
def test_a_merge_of_the_submitter_does_not_evade_the_second_person(office_site, kept, problem):
    key = office_site.file_with_proof()
    change(office_site.service, FILER, **merged_into(kept))
    assert office_site.approve(key).json["type"] == f"/problems/{problem}"


@pytest.mark.parametrize(
    ("state", "problem"),
    [(DIED_EARLIER, "dated-after-death"), ({"birth_date": "2026-05-04"}, "dated-before-birth")],
)
def test_an_organiser_cannot_record_training_outside_a_lifetime(shop, state, problem):
    change(shop.service, **state)
    body = {**TRAINING, "volunteer_ids": [VOLUNTEER]}
    refused = shop.request("POST", "trainings", body, by=shop.organiser)
    assert refused.json["type"] == f"/problems/{problem}"


def test_a_coordinator_sees_that_a_correction_concerns_hours_reversed_since(office_site):
    journal_id = credit_attendance(office_site)
    key = request_correction(office_site, journal_id=journal_id).json["correction_id"]
    check(office_site, key)
    office_site.request(
        "POST", f"journals/{journal_id}/reverse", {"reason": "未到场"}, by=office_site.approver
    )
    assert (
        "reversed after this request" in office_site.open().get(f"/office/corrections/{key}").text
    )
    change(office_site.service, **DIED_EARLIER)
    page = office_site.open().get(f"/office/corrections/{key}").html
    assert "王秀英" in page.select_one(".panel dd").text.split()
    assert [control["value"] for control in page.select("[name=decision]")] == ["decline"]
    assert decide(office_site, key).json["detail"] == AFTER_DEATH
    assert decide(office_site, key, "decline").json["status"] == "declined"


def test_a_coordinator_cannot_approve_extra_hours_after_a_death(office_site):
    home = {"volunteer_id": VOLUNTEER, "organisation_id": TOWN, "organisation_path": PATH}
    office_site.service.credit(attendance("06:00", "17:50", ("06:00", "17:50"), **home))
    change(office_site.service, **DIED_EARLIER)
    path, approver = f"approvals/{VOLUNTEER}/2026-05-03", office_site.approver
    [day] = office_site.request("GET", "approvals", by=approver).json["items"]
    assert unmet(day) == [(AFTER_DEATH, True)]
    page = office_site.open().get(f"/office/{path}").html
    assert AFTER_DEATH in page.select_one(".alert-danger").text
    [choice] = page.select("[name=decision]")
    assert (choice["value"], choice.has_attr("checked")) == ("decline", False)
    for decision, status in (("approve", 409), ("decline", 200)):
        body = {"decision": decision, "reason": "已核对"}
        assert office_site.request("POST", path, body, by=approver).status_code == status


@pytest.mark.parametrize(
    ("wallet", "minutes", "problem"),
    [
        ({}, 99, "service-now-too-low"),
        ({"minutes": -30}, 100, "payment-reclaimed"),
        ({"frozen": {"reason": "核查中"}}, 100, "payer-frozen"),
    ],
)
def test_an_organiser_cannot_hand_over_a_reward_that_is_no_longer_earned(
    shop, wallet, minutes, problem
):
    set_rules(shop.service, redeem_from=100)
    set_served_minutes(shop.service, VOLUNTEER, 100)
    reservation = shop.reserve(shop.offer()).json
    set_served_minutes(shop.service, VOLUNTEER, minutes)
    shop.service.database["purses"].update_one({"_id": f"volunteer:{VOLUNTEER}"}, {"$set": wallet})
    listed = shop.request("GET", f"reservations?organisation_id={TOWN}", by=shop.organiser)
    [condition] = listed.json["items"][0]["unmet_conditions"]
    url = f"reservations/{reservation['reservation_id']}"
    refused = shop.request(
        "POST", f"{url}/hand-over", {"code": reservation["code"]}, by=shop.organiser
    )
    assert refused.json["type"] == condition["type"] == f"/problems/{problem}"
    assert shop.request("POST", f"{url}/give-back", {}).json["status"] == "given_back"
