"""Open items stay with somebody who may act on them when their organisation moves or merges.

VOLUNTEER serves in TOWN, under COUNTY. NEIGHBOUR and THIRD_TOWN are towns of the county ELSEWHERE.
``reorganise`` delivers the events of one of CHANGES and returns the path of the organisation that
now has TOWN's members. A merged organisation is closed and put under its successor.
"""

import pytest

from deploy.verify.organisations import check_moves_followed
from deploy.verify.readers import Databases
from services.hours.store.format import STEPS
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix.callers import COUNTY, ELSEWHERE, PATH, TOWN, VOLUNTEER
from tests.integration.hours.corrections.requests import (
    check,
    credit_attendance,
    request_correction,
)
from tests.integration.hours.office_api import APPROVER, CHECKER, FILER, replicate_activity
from tests.integration.hours.public_notices.jobs import NoticeJobs
from tests.integration.hours.rewards.shop import set_served_minutes
from tests.integration.hours.service import organisation, person
from tests.support.migrations import check_migration
from tests.unit.hours.attendances import attendance

NEIGHBOUR, THIRD_TOWN = "6" * 24, "7" * 24
NEIGHBOUR_PATH, THIRD_PATH = f"/{ELSEWHERE}/{NEIGHBOUR}/", f"/{ELSEWHERE}/{THIRD_TOWN}/"


def merged(path):
    """Describe a merged organisation, whose successor precedes it in ``path``."""
    return organisation("镇", path, revision=2, status="closed", successor_id=path.split("/")[-3])


def active(path):
    return organisation("镇", path, revision=2)


CHANGES = {
    "move": [active(f"/{ELSEWHERE}/{TOWN}/")],
    "merger": [active(NEIGHBOUR_PATH), merged(f"{NEIGHBOUR_PATH}{TOWN}/")],
    "chain of mergers": [
        active(THIRD_PATH),
        merged(f"{THIRD_PATH}{NEIGHBOUR}/{TOWN}/"),
        merged(f"{THIRD_PATH}{NEIGHBOUR}/"),
    ],
    "merger, then a move": [
        active(f"/{COUNTY}/{NEIGHBOUR}/") | {"revision": 3},
        merged(f"/{COUNTY}/{NEIGHBOUR}/{TOWN}/") | {"revision": 3},
        active(NEIGHBOUR_PATH),  # overtaken
        merged(f"{NEIGHBOUR_PATH}{TOWN}/"),
    ],
    "closure": [active(PATH) | {"status": "closed"}],
}
every_change = pytest.mark.parametrize("change", CHANGES)


def reorganise(service, change):
    for state in CHANGES[change]:
        service.replicate(OrganisationChanged, state)
    home = CHANGES[change][0]["path"]
    members = (person(key, home, revision=9) for key in (VOLUNTEER, FILER))
    service.replicate(VolunteerRegistered, *members)
    return home


def items(client, path, by):
    response = client.request("GET", path, by=by)
    assert response.status_code == 200, response.json
    return response.json["items"]


def object_to(office_api, journal_id):
    body = {"journal_id": journal_id, "reason": "当天没有看到她"}
    return office_api.request("POST", "objections", body, by=office_api.headers_for(FILER))


def serve_a_long_day(service):
    """Credit ten hours, two of which need the approval of TOWN's parent."""
    place = {"volunteer_id": VOLUNTEER, "organisation_id": TOWN, "organisation_path": PATH}
    service.credit(attendance("06:00", "16:00", ("06:00", "16:00"), **place))


@every_change
def test_coordinator_finds_and_handles_what_was_open_before(office_api, change):
    service, journal_id = office_api.service, credit_attendance(office_api)
    NoticeJobs(service, service.store).open_notices()
    request_correction(office_api, journal_id=journal_id)
    object_to(office_api, journal_id)
    office_api.file(volunteer_id=CHECKER)
    coordinator = office_api.headers_for(APPROVER, ("coordinator", reorganise(service, change)))
    assert {duty["kind"] for duty in items(office_api, "duties", coordinator)} == {
        *("close_activity", "approve_back_entry", "check_correction", "decide_objection")
    }
    assert len(items(office_api, "back-entries", coordinator)) == 1
    assert len(items(office_api, "notices", office_api.volunteer)) == 1
    [correction] = items(office_api, "corrections", coordinator)
    assert check(office_api, correction["correction_id"], by=coordinator).status_code == 200


def test_items_raised_after_a_merger_about_earlier_hours_reach_the_successor(office_api):
    service, journal_id = office_api.service, credit_attendance(office_api)
    coordinator = office_api.headers_for(APPROVER, ("coordinator", reorganise(service, "merger")))
    replicate_activity(service, revision=2)  # a late event, with the former path
    NoticeJobs(service, service.store).open_notices()
    assert len(items(office_api, "notices", office_api.volunteer)) == 1
    assert request_correction(office_api, journal_id=journal_id).status_code == 201
    assert object_to(office_api, journal_id).status_code == 201
    assert {duty["kind"] for duty in items(office_api, "duties", coordinator)} == {
        *("close_activity", "check_correction", "decide_objection")
    }


def test_member_of_a_merged_towns_village_may_still_object(office_api):
    service, journal_id = office_api.service, credit_attendance(office_api)
    NoticeJobs(service, service.store).open_notices()
    village = f"{reorganise(service, 'merger')}{'8' * 24}/"
    service.replicate(VolunteerRegistered, person(FILER, village, revision=10))
    assert object_to(office_api, journal_id).status_code == 201
    service.replicate(VolunteerRegistered, person(CHECKER, THIRD_PATH, revision=3))
    stranger = office_api.headers_for(CHECKER)
    response = office_api.request("GET", f"notices?organisation_id={TOWN}", by=stranger)
    assert response.status_code == 403


@pytest.mark.parametrize("is_credited_late", [False, True])
def test_successors_parent_approves_extra_hours_and_the_successor_cannot(
    office_api, is_credited_late
):
    service = office_api.service
    if not is_credited_late:
        serve_a_long_day(service)
    home = reorganise(service, "merger")
    if is_credited_late:
        serve_a_long_day(service)
    body = {"decision": "approve", "reason": "防汛值守"}
    for path, listed, status in (
        (f"/{COUNTY}/", 0, 403),
        (home, 0, 403),
        (f"/{ELSEWHERE}/", 1, 200),
    ):
        by = office_api.headers_for(APPROVER, ("coordinator", path))
        assert len(items(office_api, "approvals", by)) == listed
        response = office_api.request("POST", f"approvals/{VOLUNTEER}/2026-05-03", body, by=by)
        assert response.status_code == status


@pytest.mark.parametrize("change", ["chain of mergers", "closure"])
def test_former_member_redeems_a_reward_that_the_present_staff_hand_over(shop, change):
    offer_id = shop.offer()
    set_served_minutes(shop.service, VOLUNTEER, 6_000)  # the successor requires 100 hours
    home = reorganise(shop.service, change)
    assert [offer["offer_id"] for offer in items(shop, "offers", VOLUNTEER)] == [offer_id]
    reservation = shop.reserve(offer_id).json
    staff, query = shop.bearer(APPROVER, [("organiser", home)]), home.split("/")[-2]
    for name in ("offers/all", "reservations"):
        assert len(items(shop, f"{name}?organisation_id={query}", staff)) == 1
    path = f"reservations/{reservation['reservation_id']}/hand-over"
    assert shop.request("POST", path, {"code": reservation["code"]}, by=staff).status_code == 200


def test_verify_reports_orphans_of_an_earlier_release_and_the_migration_repairs_them(
    office_api, make_database
):
    service = office_api.service
    serve_a_long_day(service)
    office_api.file(volunteer_id=CHECKER)
    service.store.replicas.kept["organisations"].keep(CHANGES["merger"])  # all that 0.3 did
    names = ("organisations", "activities", "approvals", "back_entries")
    before = {name: service.database[name].find().to_list() for name in names}
    scratch, empty = make_database("hours"), make_database("empty")

    def orphans(hours):
        findings = check_moves_followed(Databases(empty, empty, hours, empty, empty))
        return [finding.what.split()[0] for finding in findings]

    assert orphans(service.database) == [
        "activities",
        "back_entries",
        "back_entry_batches",
        "extra",
    ]
    [step] = (step for step in STEPS if step.says == "records follow their organisation")
    after = check_migration(scratch, step, before)
    assert after["back_entries"][0]["organisation_path"] == f"{NEIGHBOUR_PATH}{TOWN}/"
    assert orphans(scratch) == []
