"""An administrator cannot gain minutes without a second person.

Each command is sent by the volunteer it concerns, who holds every role. It must be listed as either
refused or harmless.

The caller is VOLUNTEER, as administrator (``own_headers``). The route names are those of the
access matrix (ROUTES), whose ``prepare`` functions create the records for a valid request.
``balances`` returns (credited minutes, time credits in the wallet). A back-entry records hours
afterwards for a volunteer who did not check in. FILER files it and APPROVER approves it.
"""

from collections.abc import Callable
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.hours.core.time_credits.cases import FREEZES
from services.hours.core.time_credits.domain.journals import volunteer_wallet
from services.hours.oversight.public_notices.operations import open_new_notices
from services.hours.oversight.rule_simulations.operations.recount import recount_by_rules
from services.hours.oversight.rule_simulations.operations.requests import simulate_rules
from shared.cases import CaseRepository
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix import rules
from tests.integration.hours.access_matrix import time_credits as ledger
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN, VOLUNTEER
from tests.integration.hours.access_matrix.notices import OBJECTOR
from tests.integration.hours.access_matrix.routes import FEATURES, ROUTES
from tests.integration.hours.office_api import APPROVER, FILER, OfficeApi
from tests.integration.hours.service import HoursService, organisation, person
from tests.integration.hours.time_credits.wallets import NUMBERS
from tests.support.samples import sample
from tests.unit.hours.attendances import at, attendance

REFUSED = {
    "reversal": "own-hours",
    "dismissing a finding": "concerned-herself",
    "freezing for a finding": "concerned-herself",
    "rejecting self-approved hours": "concerned-herself",
    "filing a back-entry": "own-hours",
    "withdrawing a back-entry": "not-hers-to-withdraw",
    "approving a back-entry": "own-hours",
    "declining a back-entry": "own-hours",
    "checking a correction": "own-hours",
    "deciding a correction": "own-hours",
    "handing over": "own-reservation",
    "awarding an honour": "about-oneself",
    "commending": "about-oneself",
    "revoking a commendation": "about-oneself",
    "recording a training": "about-oneself",
    "evaluating": "about-oneself",
    "revoking honours": "about-oneself",
    "revoking trainings": "about-oneself",
    "reinstating a training": "about-oneself",
    "revoking evaluations": "about-oneself",
    "deciding about a long day": "own-hours",
    "objecting": "own-line",
    "deciding an objection": "needs-another-person",
    "freezing": "own-purse",
    "deciding a transfer": "own-transfer",
    "deciding about a star": "own-application",
    "revoking a certificate": "own-hours",
}
"""The problem type with which each of these routes refuses the volunteer."""
NO_GAIN = {
    "confirming the clock": "only lets the periodic jobs run again",
    "confirming unchecked secrets": "only ends a reminder",
    "requesting a scan": "only scans",
    "uploading a back-entry's proof": "another person looks at the proof and approves",
    "uploading a correction's proof": "another person looks at it and decides",
    "asking for a correction": "two others check and decide it",
    "withdrawing a correction": "only withdraws the caller's request",
    "donation": "gives away",
    "team's donation": "gives away; a team can only donate",
    "transfer": "gives away; a transfer to oneself is refused, see below",
    "offering": "another person hands the goods over",
    "changing an offer": "what is reserved keeps its price, another person hands it over",
    "reserving": "pays",
    "setting rules": "they hold when another person confirms them before their day",
    "confirming rules": "another person's; one's own is refused, see below",
    "keeping the ID rule": "only ends a reminder",
    "simulating rules": "changes nothing; another person applies it",
    "applying rules": "refused if the caller would gain, see below",
    "withdrawing rules": "only days to come",
    "unfreezing": "another person's; one's own is refused, see below",
    "applying for a star": "another coordinator decides",
    "issuing certificates": "only states what is credited",
    "printing certificates": "only states what is credited",
    "previewing certificates": "only reads",
    "previewing a print": "only reads",
    "my certificate with my ID number": "only reads",
    "a print with ID numbers": "only reads",
    "confirming a template": "only says what its columns hold",
    "deleting a template": "changes no hours",
    "handing hours over": "only states what is credited",
    "a hand-over's file": "only reads",
    "a month's file": "only reads",
    "undoing a hand-over": "only makes the same hours new for the next file",
    "settling": "only marks a correction as passed on",
    "reminding the town": "only sends a message",
    "setting signatories": "changes no hours",
    "asking for a transfer": "moves who certifies, no minutes",
    "withdrawing a transfer": "only withdraws the caller's request",
    "naming a successor": "moves who certifies, no minutes",
    "revoking a succession": "moves who certifies, no minutes",
    "adding a calendar exception": "moves the ends of public notice, no minutes",
    "removing a calendar exception": "moves the ends of public notice, no minutes",
}
"""Why each of these routes cannot give its caller minutes."""
RETURNS = {"refunding": "refunds the 60 minutes paid, once"}
COMMANDS = sorted(name for name, route in ROUTES.items() if route.method != "GET")


@pytest.fixture
def own_headers(bearer: Callable[..., dict[str, str]]) -> dict[str, str]:
    return bearer(VOLUNTEER, [("administrator", "/")], "en")


@pytest.fixture
def town(service: HoursService) -> HoursService:
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("镇", PATH)
    )
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))
    return service


@pytest.fixture
def office_api(
    service: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]
) -> OfficeApi:
    return OfficeApi(service, api, bearer)


def balances(service: HoursService) -> tuple[int, int]:
    """Return the volunteer's credited minutes and wallet balance."""
    wallet = service.database["purses"].find_one({"_id": volunteer_wallet(VOLUNTEER)})
    return service.minutes(VOLUNTEER), wallet["minutes"] if wallet else 0


def problem_type(response: Any) -> str:
    return str((response.get_json(silent=True) or {}).get("type", "")).removeprefix("/problems/")


def test_every_command_is_classified() -> None:
    assert sorted([*REFUSED, *NO_GAIN, *RETURNS]) == COMMANDS


@pytest.mark.parametrize("route", sample(COMMANDS, "self-credit"))
def test_no_command_gives_its_sender_a_minute(
    route: str, town: HoursService, api: FlaskClient, own_headers: dict[str, str]
) -> None:
    town.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    prepare = next((feature.prepare for feature in FEATURES if route in feature.ROUTES), None)
    own = {"journal": f"{attendance()['attendance_id']}-000"}
    path, body = ROUTES[route].filled(prepare(town) if prepare else own)
    minutes, wallet = balances(town)
    response = api.open(path, method=ROUTES[route].method, headers=own_headers, json=body)
    if route in REFUSED:
        assert (response.status_code, problem_type(response)) == (403, REFUSED[route])
    returned = 60 if route in RETURNS else 0
    assert balances(town)[0] == minutes
    assert balances(town)[1] <= wallet + returned


def test_administrator_cannot_transfer_to_own_wallet(
    town: HoursService, api: FlaskClient, own_headers: dict[str, str]
) -> None:
    ledger.prepare(town)
    body = {"minutes": 5, "number": NUMBERS[VOLUNTEER]}
    assert (
        problem_type(api.post("/api/v1/currency/transfers", json=body, headers=own_headers))
        == "to-oneself"
    )


def test_administrator_cannot_unfreeze_own_wallet(
    town: HoursService, api: FlaskClient, own_headers: dict[str, str]
) -> None:
    frozen = {"volunteer_id": VOLUNTEER, "reason": "正在核实"}
    CaseRepository(FREEZES, town.context).create(frozen, by=OBJECTOR)
    url, body = f"/api/v1/hours/volunteers/{VOLUNTEER}/unfreeze", {"reason": "已核实"}
    assert problem_type(api.post(url, json=body, headers=own_headers)) == "own-purse"


def test_administrator_cannot_confirm_own_rule_change(
    town: HoursService, api: FlaskClient, own_headers: dict[str, str]
) -> None:
    town.clock.now = at("12:00")
    tomorrow = at("12:00", day=1).date().isoformat()
    body = {"organisation_id": TOWN, "from": tomorrow, "values": {"travel_minutes": 600}}
    row = api.post("/api/v1/rules", headers=own_headers, json=body).get_json()
    response = api.post(f"/api/v1/rules/{row['row_id']}/confirm", headers=own_headers)
    assert problem_type(response) == "same-person-twice"
    town.clock.now = at("08:00", day=1)
    town.credit(
        attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH, day=1)
    )
    assert town.minutes(VOLUNTEER) == 148  # the attendance alone, without the travel time


def test_administrator_cannot_apply_rules_that_increase_own_hours(
    town: HoursService, api: FlaskClient, own_headers: dict[str, str]
) -> None:
    rules.prepare(town)
    days = (at("12:00", day=-2).date(), at("12:00").date())
    trial = simulate_rules(
        TOWN, *days, {"day_limit": 700}, by=rules.ROOT, context=town.context)  # fmt: skip
    recount_by_rules(context=town.context)
    url, body = f"/api/v1/rules/trials/{trial['_id']}/apply", {"reason": "放宽"}
    assert problem_type(api.post(url, json=body, headers=own_headers)) == "gains-by-it"


def test_filer_and_approver_cannot_decide_an_objection_to_their_back_entry(
    town: HoursService, office_api: OfficeApi
) -> None:
    """Only a third person may decide the objection."""
    town.clock.now = at("18:00")
    entry = office_api.file_with_proof()
    assert office_api.approve(entry).status_code == 200
    open_new_notices(context=town.context)
    line = {"journal_id": f"{entry}-000", "reason": "没有来"}
    objection = office_api.request("POST", "objections", line, by=office_api.checker).json[
        "objection_id"
    ]
    path, body = f"objections/{objection}/decide", {"verdict": "dismissed", "reason": "来了"}
    for who in (FILER, APPROVER):
        response = office_api.request(
            "POST", path, body, by=office_api.headers_for(who, ("administrator", "/"))
        )
        assert problem_type(response) == "needs-another-person"
    third = office_api.headers_for("f1" * 12, ("coordinator", f"/{COUNTY}/"))
    assert office_api.request("POST", path, body, by=third).status_code == 200
