"""Data stored by an earlier release opens completely.

``old`` is the current code, in this process, on a migrated backup from each earlier release.
``old.get(path, role)`` makes a request as that role's initial account; the last of ``ROLES`` is the
anonymous visitor. A journal is an hours ledger entry, and a replica is one service's copy of
another's records. ``Crawler`` requests a service's routes and pages and reports the failures.
"""

from io import BytesIO
from typing import Any

import pytest
from pypdf import PdfReader

from deploy.verify.idle import is_idle
from deploy.verify.verifier import Evidence
from services.hours.benefits.certificates.views.signatures import read_key, verify_file, verify_text
from services.registers.core.figures.domain.figures import DUTIES, TRAINING
from services.volunteers.core.people.domain.volunteers import awaits_confirmation, is_listed
from shared.contracts.catalogue import SERVICES
from shared.replicas.left_off_names import LeftOffNames
from tests.releases.accounts import INVITED_NAME, NOTE
from tests.releases.activity_details import CO_HOST
from tests.releases.crawl import Crawler
from tests.releases.credentials import SHIFT_TITLE
from tests.releases.door import DOOR_TITLE, WAITING_TITLE
from tests.releases.duties import DUTY_TITLE
from tests.releases.earlier import released_set
from tests.releases.erasure import sign_in_as
from tests.releases.handovers import MONTHLY_TEMPLATE_NAME
from tests.releases.imports import UNDOABLE_FILE
from tests.releases.in_process import InProcess
from tests.releases.installation import ROLES
from tests.releases.listed_people import CONFIRMED_NAME, IMPORTED_NAMES, UNCONFIRMED_NAME
from tests.releases.local_settings import LOCAL_SETTINGS
from tests.releases.praise import COMMENDATION_TITLE
from tests.releases.reporting import ADDED_WORDS, BOXES
from tests.releases.rotas import ROTA_DUTY_TITLE
from tests.releases.selection import since
from tests.releases.staff_changes import CLOSED_UNIT

pytestmark = pytest.mark.timeout(600)
with_credentials = since("0.4")


def test_all_hours_survive_the_upgrade(old: InProcess) -> None:
    assert old.list_findings(Evidence()) == []
    assert is_idle(old.databases, old.amqp_uri)
    assert old.databases.hours["journals"].count_documents({}) > 100


def test_an_upgraded_office_keeps_its_rule_about_ids(old: InProcess) -> None:
    """Up to 0.4, hours always required an ID. Such an office is asked once whether they should."""
    required_an_id = old.release.name in ("0.1", "0.2", "0.3", "0.4")
    tasks = old.get("/api/v1/today/hours", "administrator").json()["items"]
    assert [task["kind"] for task in tasks].count("identity_rule") == int(required_an_id)
    replica = old.databases.activities["identity_rule"]
    old.settle(all_jobs=True)
    assert bool(replica.find_one({"default": True})) is required_an_id


def test_new_handlers_receive_past_events(old: InProcess) -> None:
    """Rosters show credits from before their service consumed credit events."""
    rows = old.databases.activities["sign_ups"]

    def credits_on_rosters() -> set[str]:
        steps = [{"$unwind": "$intervals"}, {"$match": {"intervals.credited": {"$exists": True}}}]
        return {row["intervals"]["attendance_id"] for row in rows.aggregate(steps)}

    on_rosters = {"kind": "credit", "checked_in_by": {"$ne": "visit"}}
    credited = {*old.databases.hours["journals"].distinct("attendance_id", on_rosters)}
    assert credited
    old.wait_for(lambda: credited <= credits_on_rosters(), "the credits to reach the rosters")


def test_existing_volunteers_can_be_reached_by_sms(old: InProcess) -> None:
    """Their phone events were published before notifications subscribed to them."""
    phones = old.databases.notifications["phones"]
    everybody = old.databases.volunteers["people"].count_documents({})
    old.wait_for(lambda: phones.count_documents({}) == everybody > 10, "everybody's phone")


def test_the_activities_services_copies_of_people_gain_the_sex_field(old: InProcess) -> None:
    people = old.databases.activities["people"]
    assert people.find_one()
    old.wait_for(lambda: not people.find_one({"sex": {"$exists": False}}), "every volunteer's sex")


def test_existing_coordinators_can_open_the_rights_desk_set_up_without_a_key_warning(old):
    holders = old.databases.volunteers["people"].distinct("_id", {"grants.role": "coordinator"})
    replicas = old.databases.of("registers")["people"]
    assert holders
    assert replicas.distinct("_id", {"roles.role": "coordinator"}) == holders
    page = old.get("/desk/members", "coordinator")
    assert page.ok
    assert "开启加密" not in page.text
    assert "needs encryption" not in page.text


def test_existing_users_can_sign_in(old: InProcess) -> None:
    for role in ROLES[:-1]:
        me = old.get("/api/v1/volunteers/me", role).json()
        assert me["name"] == next(person.name for person in old.people if person.role == role)


def test_existing_certificates_verify(old: InProcess) -> None:
    certificates = [*old.databases.hours["certificates"].find()]
    assert certificates
    for certificate in certificates:
        answer = old.get(
            f"/api/v1/certificates/{certificate['_id']}/check?c={certificate['code']}"
        ).json()
        ended = certificate["revoked"] or certificate["superseded_at"]
        assert (answer["state"] == "stands") is not bool(ended)
        printed = answer["certificate"]
        assert printed["minutes"] == certificate["minutes"]
        assert sum(row["minutes"] for row in printed["summary"]) == certificate["minutes"]
        assert (
            verify_text(printed["text"], public_key(old, printed["key_id"])) == certificate["text"]
        )


def public_key(old: InProcess, key_id: str) -> Any:
    return read_key(old.get(f"/api/v1/certificates/keys/{key_id}.pem").content)


def test_an_existing_certificate_downloads_and_its_file_verifies(old: InProcess) -> None:
    certificate = old.databases.hours["certificates"].find_one(
        {"superseded_at": None, "revoked": None}
    )
    holder = old.databases.volunteers["people"].find_one(certificate["volunteer_id"])
    token = sign_in_as(old, holder)
    pdf = old.send("GET", f"/api/v1/certificates/{certificate['_id']}.pdf", token).content
    assert verify_file(pdf, public_key(old, certificate["key_id"])) == certificate["text"]
    front = PdfReader(BytesIO(pdf)).pages[0].extract_text()
    for text in (
        certificate["_id"],
        certificate["person"]["name"],
        *certificate["issuer"].values(),
    ):
        assert text in front


@with_credentials
def test_existing_calendar_links_work_and_replaced_ones_do_not(old: InProcess) -> None:
    held = released_set(old.release)["credentials"]
    assert SHIFT_TITLE in old.get(held["calendar_link"]).text
    assert old.get(held["organiser_calendar_link"]).text.startswith("BEGIN:VCALENDAR")
    assert old.get(held["replaced_calendar_link"]).status_code == 404


@with_credentials
def test_an_existing_kiosk_accepts_an_existing_code_but_not_a_replaced_one(old: InProcess) -> None:
    held = released_set(old.release)["credentials"]
    scan = {"token": held["kiosk_token"], "code": held["replaced_kiosk_code"]}
    refusal = old.send("POST", "/api/v1/kiosks/scans", body=scan).json()
    assert refusal["type"] == "/problems/no-shift-at-kiosk"
    accepted = old.call("POST", "kiosks/scans", **scan | {"code": held["kiosk_code"]})
    assert (accepted["action"], accepted["is_repeat"]) == ("in", False)


@with_credentials
def test_an_existing_api_key_works(old: InProcess) -> None:
    key = released_set(old.release)["credentials"]["api_key"]
    assert old.call("GET", "activities", key)["items"]


@with_credentials
@pytest.mark.parametrize("role", ["coordinator", "volunteer"])
def test_an_existing_session_goes_on(old: InProcess, role: str) -> None:
    token = released_set(old.release)["credentials"][f"{role}_refresh_token"]
    session = old.call("POST", "sessions/refresh", refresh_token=token)
    me = old.call("GET", "volunteers/me", session["access_token"])
    assert me["volunteer_id"] == session["volunteer_id"]


@with_credentials
def test_an_open_staff_invitation_can_be_accepted(old: InProcess) -> None:
    link = released_set(old.release)["credentials"]["staff_invitation_link"]
    assert old.get(link).status_code == 200
    colleague = {"name": "孙玉兰", "phone": "13915770001", "password": "xi-nan-2026-yun"}
    colleague |= {"sex": "female", "birth_date": "1981-09-12", "consent_version": "1"}
    token = link.partition("token=")[2]
    account = old.call("POST", "grants/invitations/register", token=token, **colleague)
    assert [grant["role"] for grant in account["roles"]] == ["organiser"]


@since("0.5")
def test_a_duty_keeps_its_assignments_leave_and_draft(old: InProcess) -> None:
    duty = old.databases.activities["duties"].find_one({"title": DUTY_TITLE})
    path = f"schedule/duties/{duty['_id']}"
    month_path = f"{path}/months/{max(duty['months'])}"
    token = old.token("organiser")
    people = old.call("GET", f"{path}/people", token)["items"]
    assert sorted(len(person["leave"]) for person in people) == [0, 0, 1]

    month = old.call("GET", month_path, token)
    first, second, third, *_ = (shift["people"] for shift in month["shifts"])
    assert [seat["state"] for seat in first] == ["removing", "drafted"]
    assert [(seat["name"], seat["state"]) for seat in second] == [(IMPORTED_NAMES[0], "confirmed")]
    assert [(seat["is_standing"], seat["state"]) for seat in third] == [(True, "confirmed")]

    month = old.call("POST", f"{month_path}/confirm", token, version=month["version"])
    [substitute] = month["shifts"][0]["people"]
    assert substitute["volunteer_id"] == first[1]["volunteer_id"]
    assert substitute["state"] == "confirmed"


@since("0.5")
def test_listed_people_stay_listed_and_an_unconfirmed_entry_still_waits(old: InProcess) -> None:
    people = old.databases.volunteers["people"]
    for name in (*IMPORTED_NAMES, CONFIRMED_NAME, UNCONFIRMED_NAME):
        person = people.find_one({"name": name, "by_name_only": True})
        assert is_listed(person) is (name != UNCONFIRMED_NAME), name
        assert awaits_confirmation(person) is (name == UNCONFIRMED_NAME), name
        assert name in old.get(f"/office/people/{person['_id']}", "coordinator").text


@since("0.5")
def test_a_custom_register_keeps_its_columns_and_rows(old: InProcess) -> None:
    token = old.token("coordinator")
    registers = old.call("GET", "custom-registers", token)["items"]
    [register] = [register for register in registers if register["title"] == "Reading clubs"]
    assert [column["name"] for column in register["columns"]] == ["Name", "Members"]
    path = f"custom-registers/{register['custom_register_id']}/rows"
    rows = [row["values"] for row in old.call("GET", path, token)["items"]]
    assert {"c1": "Riverside readers", "c2": "14"} in rows
    assert len(rows) == (1 if old.release.name == "0.5" else 2)  # later releases import a row


@since("0.5")
def test_a_county_keeps_its_local_settings(old: InProcess) -> None:
    branches = old.call("GET", "branches", old.token("administrator"))["items"]
    [county] = [branch for branch in branches if branch["own"]["name"]]
    assert county["own"].items() >= LOCAL_SETTINGS.items()
    assert county["effective"]["logo_version"]
    assert LOCAL_SETTINGS["name"] in old.get("/activities", "volunteer").text


@since("0.6")
def test_an_invited_woman_gets_her_account_and_the_office_keeps_its_note(old: InProcess) -> None:
    invitation = released_set(old.release)["credentials"]["account_invitation"]
    password = "xi-nan-2026-yun"
    body = invitation | {"new_password": password}
    assert old.send("POST", "/api/v1/volunteers/invitations/accept", body=body).ok
    person = old.databases.volunteers["people"].find_one({"name": INVITED_NAME})
    session = old.call("POST", "sessions", phone=person["phone"], password=password)
    path = f"volunteers/{session['volunteer_id']}/note"
    assert old.call("GET", path, old.token("coordinator"))["note"] == NOTE


@since("0.6")
def test_an_earlier_import_can_be_undone(old: InProcess) -> None:
    query = {"name": "volunteers", "file_name": UNDOABLE_FILE}
    path = f"imports/volunteers/{old.databases.volunteers['imports'].find_one(query)['_id']}/undo"
    token = old.token("administrator")
    preview = old.call("POST", f"{path}/preview", token)
    old.wait_for(lambda: old.call("GET", path, token)["state"] == "previewed", "the preview")
    old.call("POST", path, token, preview_id=preview["id"])
    old.wait_for(lambda: old.call("GET", path, token)["state"] == "done", "the undo")
    [count] = old.call("GET", path, token)["counts"]
    assert (count["undone"], count["staying"]) == (1, 0)


@since("0.6")
def test_a_duty_keeps_its_earlier_settings_and_its_closure(old: InProcess) -> None:
    stored = old.databases.activities["duties"].find_one({"title": ROTA_DUTY_TITLE})
    duty = old.call("GET", f"schedule/duties/{stored['_id']}", old.token("organiser"))
    [earlier] = duty["earlier"]
    assert earlier["settings"]["address"] != duty["address"]
    assert [closure["first_day"] for closure in duty["closures"]] == [duty["ends_on"]]


@since("0.6")
def test_a_hand_over_keeps_its_one_unsettled_correction(old: InProcess) -> None:
    templates = old.databases.hours["handover_templates"]
    [template_id] = templates.distinct("_id", {"name": {"$ne": MONTHLY_TEMPLATE_NAME}})
    path = f"records/templates/{template_id}/corrections"
    corrections = old.call("GET", path, old.token("coordinator"))["items"]
    assert [correction["activity_title"] for correction in corrections] == [ROTA_DUTY_TITLE]


@since("0.6")
def test_an_issued_bulletin_names_its_co_host(old: InProcess) -> None:
    bulletins = [
        old.call("GET", f"activities/bulletins/{bulletin_id}", old.token("coordinator"))
        for bulletin_id in old.databases.activities["bulletins"].distinct("_id")
    ]
    [text] = [bulletin["text"] for bulletin in bulletins if bulletin["issued"]]
    assert CO_HOST in text


@since("0.7")
def test_own_approvals_keep_their_decisions_and_an_open_one_can_be_decided(old: InProcess) -> None:
    findings = old.databases.hours["findings"]
    own = {"kind": "own_approval"}
    assert sorted(row["status"] for row in findings.find(own)) == ["declined", "dismissed", "open"]
    [finding_id] = findings.distinct("_id", own | {"status": "open"})
    path = f"findings/{finding_id}/dismiss"
    decided = old.call("POST", path, old.token("coordinator"), reason="已核对签到表")
    assert decided["status"] == "dismissed"


@since("0.6")
@pytest.mark.parametrize("service", SERVICES)
def test_every_service_learns_the_names_that_were_left_off(old: InProcess, service: str) -> None:
    left_off = LeftOffNames(getattr(old.databases, service)).load()
    name = IMPORTED_NAMES[0]
    assert left_off.find_names([f"{name}老师剪纸课"]) == {name}
    assert old.databases.notifications["names"].find_one({"name": name})["_id"] in left_off.ids


@since("0.7")
def test_an_activity_keeps_its_arrivals_and_its_closed_door(old: InProcess) -> None:
    activity = old.databases.activities["activities"].find_one({"title": DOOR_TITLE})
    assert activity["is_joining_off"]
    arrivals = old.databases.activities["sign_ups"].find({"activity_id": activity["_id"]})
    credited = [
        [interval["credited"] for interval in row["intervals"] if interval.get("credited")]
        for row in arrivals
    ]
    assert sorted(credited) == [[], [], [40]]


@since("0.7")
def test_somebody_who_waited_at_the_door_has_her_stay_uncounted(old: InProcess) -> None:
    query = {"activity_title": DOOR_TITLE, "arrival.waits_for": "digits"}
    row = old.databases.activities["sign_ups"].find_one(query)
    arrival = row["arrival"]
    [interval] = arrival["uncounted"]["intervals"]
    assert interval["check_in_at"] == arrival["at"]
    assert interval["check_out_at"] == arrival["left_at"]
    assert row["intervals"] == []


@since("0.8")
def test_somebody_who_returned_to_the_door_can_still_be_accepted(old: InProcess) -> None:
    sign_ups = old.databases.activities["sign_ups"]
    [shift_id] = sign_ups.distinct("shift_id", {"activity_title": WAITING_TITLE})
    path, token = f"shifts/{shift_id}/arrivals", old.token("organiser")
    arrivals = old.call("GET", path, token)["arrivals"]
    waiting_ids = [row["sign_up_id"] for row in arrivals if row["state"] == "waiting"]
    assert old.call("POST", f"{path}/accept", token, sign_up_ids=waiting_ids)["accepted"] == 1


@since("0.8")
def test_a_commendation_keeps_its_year_and_its_recipients(old: InProcess) -> None:
    honour = old.databases.hours["honours"].find_one({"title": COMMENDATION_TITLE})
    path = f"honours/commendations/{honour['commendation_id']}"
    commendation = old.call("GET", path, old.token("coordinator"))
    assert commendation["for_year"] == int(commendation["date"][:4]) - 1
    assert len(commendation["recipients"]) == 2


@since("0.8")
def test_hand_overs_of_work_keep_their_states(old: InProcess) -> None:
    handovers = old.call("GET", "grants/hand-overs", old.token("administrator"))["items"]
    assert [handover["status"] for handover in handovers] == ["open", "completed"]


@since("0.8")
def test_a_closed_units_records_still_wait_for_a_second_person(old: InProcess) -> None:
    holds = old.call("GET", "organisations/holds", old.token("coordinator"))["items"]
    [hold] = [hold for hold in holds if hold["organisation"] == CLOSED_UNIT]
    assert (hold["change"], hold["can_confirm"]) == ("closed", True)


@since("0.8")
def test_a_work_report_keeps_its_boxes_and_its_edited_paragraph(old: InProcess) -> None:
    year = old.databases.registers["reports"].find_one({"boxes.zh": BOXES})["year"]
    report = old.call("GET", f"reports/{year}", old.token("coordinator"))
    assert report["boxes"] == BOXES
    assert any(sentence["text"].endswith(ADDED_WORDS) for sentence in report["sentences"])


@pytest.mark.parametrize("service", SERVICES)
def test_every_route_and_page_works_on_the_old_data(old: InProcess, service: str) -> None:
    crawler = Crawler(old, service)
    assert [*crawler.routes(), *crawler.pages()] == []


def test_registers_records_survive_the_upgrade(old):
    """The first release had no registers service; every later one has a record of each kind."""
    has_registers = old.release.name != "0.1"
    for kind in ("tasks", "projects", "places", "calls", "applications", "expenses", "reported"):
        records = old.get(f"/api/v1/{kind}", "coordinator").json()["items"]
        if status := {"places": "done", "reported": "void"}.get(kind):  # these are listed apart
            records += old.get(f"/api/v1/{kind}?status={status}", "coordinator").json()["items"]
        assert len(records) == old.databases.registers[kind].count_documents({}), kind
        assert bool(records) == has_registers, kind


@since("0.7")
def test_stored_duties_and_classes_are_counted_apart_from_activities(old: InProcess) -> None:
    rows = old.databases.of("registers")["lines"]
    shifts = {"what": "session", "ids": DUTIES}
    assert rows.find_one(shifts)
    old.wait_for(lambda: not rows.find_one(shifts | {"duty_id": None}), "each shift's duty")
    course_ids = [row["ids"][0] for row in rows.find({"what": "course"})]
    assert course_ids
    assert not rows.find_one({"what": "session", "ids": {"$in": course_ids, "$ne": TRAINING}})
    assert old.list_findings(Evidence()) == []
