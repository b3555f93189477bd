"""The case framework (shared/cases), tested with a small sample type: equipment loans.

A case is a record that one person files and others move through steps. From the definition LOAN,
the framework generates the API routes and office pages. ``call_api(path, body)`` sends a POST,
or a GET without a body, by default as the user VOLUNTEER in the role of organiser. OTHER decides
as a coordinator, and THIRD (number V8) is the equipment's keeper.
"""

from collections.abc import Callable, Iterator
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from services.hours.core.page_components.pages.office import OfficeContext
from shared.cases import NOT_THE_CREATOR, CaseChange, CaseField, CaseType, RolePolicy, Transition
from shared.cases.pages import pages
from shared.cases.routes import routes
from shared.contracts.hours_people import TransferDecided
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.pages import register_pages
from shared.storage.outbox import unpack_events
from shared.web import create_app
from tests.integration.hours.access_matrix.callers import (
    COUNTY,
    ELSEWHERE,
    OTHER,
    PATH,
    TOWN,
    VOLUNTEER,
)
from tests.integration.hours.service import HoursService, organisation, person
from tests.unit.hours.attendances import ZONE

CallApi = Callable[..., Any]
THIRD = "8" * 24
ORGANISER, COORDINATOR = ("organiser", PATH), ("coordinator", f"/{COUNTY}/")


def publish_lent(change: CaseChange) -> None:
    change.record["lent_on"] = change.at
    data = {"organisation": change.record["title"], "verdict": "accepted", "reason": "-"}
    change.publish(TransferDecided, volunteer_id=change.record["by"], **data)


WHY = CaseField(name="reason", zh="理由", en="reason", minimum=2, maximum=500)
LOAN = CaseType(
    "loan",
    ("物资借用", "Loans"),
    "loans",
    fields=(
        CaseField(name="title", zh="物资", en="what", minimum=1, maximum=100),
        CaseField(name="organisation_id", zh="借用单位", en="organisation", kind="organisation"),
        CaseField(
            name="keeper_id", zh="保管人", en="keeper", kind="person", required=False, blank=None
        ),
        CaseField(name="pieces", zh="数量", en="pieces", kind="number", minimum=1, maximum=1000),
        CaseField(name="until", zh="归还日期", en="back by", kind="date"),
        CaseField(
            name="way",
            zh="领取方式",
            en="how",
            kind="choice",
            choices={"fetch": ("自取", "fetched"), "send": ("配送", "sent")},
        ),
    ),
    states={
        "open": ("待审核", "Waiting"),
        "lent": ("已借出", "Lent"),
        "declined": ("未批准", "Declined"),
        "back": ("已归还", "Back"),
    },
    transitions=(
        Transition(
            "lend", "批准", "Lend it", target="lent", barred=NOT_THE_CREATOR, on_apply=publish_lent
        ),
        Transition(
            "decline", "不批准", "Decline", target="declined", barred=NOT_THE_CREATOR, inputs=(WHY,)
        ),
        Transition(
            "return", "归还", "It is back", target="back", sources=("lent",), role="organiser"
        ),
    ),
    policy=RolePolicy(create_role="organiser", read_role="organiser"),
    review_queue=True,
)
LOAN_FIELDS = {
    "title": "帐篷", "organisation_id": TOWN, "pieces": 3, "until": "2026-12-01", "way": "fetch"
}  # fmt: skip


@pytest.fixture
def app(service: HoursService, shared_app: Any) -> Iterator[Flask]:
    """Build an application with only the loan routes, on the service's store."""
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("湖镇", PATH)
    )
    people = (
        person(who, PATH, number=f"V{who[0]}", name=who[0]) for who in (VOLUNTEER, OTHER, THIRD)
    )
    service.replicate(VolunteerRegistered, *people)
    context = OfficeContext(
        service.store, service.clock, service.settings, ZONE, "http://kindhours.test"
    )
    settings = shared_app.app.extensions["kindhours"].settings
    created = routes(LOAN, context, "loans")
    loans_app = create_app(
        settings,
        title="Loans",
        blueprints=[created],
        database=service.database,
        clock=service.clock,
    )
    folder = shared_app.app.extensions["pages"][1]
    register_pages(loans_app, [pages(LOAN, context, "loans")], service="hours", folder=folder)
    yield loans_app
    service.database["loans"].drop()


@pytest.fixture
def call_api(app: Flask, api: FlaskClient, bearer: Callable[..., dict[str, str]]) -> CallApi:
    def send(
        path: str, body: Any = None, *, by: str = VOLUNTEER, grant: Any = ORGANISER, **h: str
    ) -> Any:
        headers = bearer(by, [grant] if grant else [], "en") | h
        way = "GET" if body is None else "POST"
        return api.open(f"/api/v1/loans{path}", method=way, json=body, headers=headers)

    return send


@pytest.mark.usefixtures("check_openapi")
def test_case_is_filed_approved_by_a_second_person_and_closed(
    call_api: CallApi, service: HoursService
) -> None:
    created = call_api("", LOAN_FIELDS)
    assert created.status_code == 201, created.text
    assert (
        created.json.items()
        >= {**LOAN_FIELDS, "status": "open", "lent": None, "keeper_id": None}.items()
    )
    loan_id = created.json["loan_id"]
    own = call_api(f"/{loan_id}/lend", {}, grant=COORDINATOR)
    assert (own.status_code, own.json["type"]) == (403, "/problems/own-case")
    assert call_api(f"/{loan_id}/lend", {}, by=OTHER).json["type"] == "/problems/role-missing"
    away = call_api(f"/{loan_id}/lend", {}, by=OTHER, grant=("coordinator", f"/{ELSEWHERE}/"))
    assert away.json["type"] == "/problems/out-of-scope"
    assert call_api(f"/{loan_id}/return", {}).json["type"] == "/problems/step-taken"
    lent = call_api(f"/{loan_id}/lend", {}, by=OTHER, grant=COORDINATOR)
    assert (lent.json["status"], lent.json["lent"]["at"]) == ("lent", lent.json["at"])
    [row] = service.database["loans"].find()
    assert row["lent_on"] == row["at"]
    assert [event["data"]["organisation"] for event in unpack_events(row["outbox"])] == ["帐篷"]
    assert call_api(f"/{loan_id}/return", {}).json["status"] == "back"
    assert [item["loan_id"] for item in call_api("?status=back").json["items"]] == [loan_id]
    assert call_api("").json["items"] == []


def test_invalid_or_missing_fields_are_refused(call_api: CallApi) -> None:
    for wrong in (
        {**LOAN_FIELDS, "way": "fly"},
        {**LOAN_FIELDS, "until": "soon"},
        {**LOAN_FIELDS, "pieces": 0},
        {},
    ):
        assert call_api("", wrong).status_code == 422
    assert call_api("", {**LOAN_FIELDS, "organisation_id": "9" * 24}).status_code == 404
    assert call_api("", {**LOAN_FIELDS, "organisation_id": COUNTY}).status_code == 403
    loan_id = call_api("", LOAN_FIELDS).json["loan_id"]
    assert call_api(f"/{loan_id}/decline", {}, by=OTHER, grant=COORDINATOR).status_code == 422
    no = call_api(f"/{loan_id}/decline", {"reason": "没有了"}, by=OTHER, grant=COORDINATOR)
    assert no.json["declined"]["reason"] == "没有了"
    assert call_api(f"/{'9' * 24}/lend", {}, by=OTHER, grant=COORDINATOR).status_code == 404


def test_retry_returns_the_first_response(call_api: CallApi, service: HoursService) -> None:
    """This holds even if the process died before storing the response."""
    headers = {"Idempotency-Key": "once"}
    first = call_api("", LOAN_FIELDS, **headers).json
    step = f"/{first['loan_id']}/lend"
    lent = call_api(step, {}, by=OTHER, grant=COORDINATOR, **headers).json
    service.database["idempotency"].delete_many({})
    service.clock.advance(minutes=1)
    assert call_api("", LOAN_FIELDS, **headers).json["loan_id"] == first["loan_id"]
    assert call_api(step, {}, by=OTHER, grant=COORDINATOR, **headers).json == lent
    [row] = service.database["loans"].find()
    assert len(row["outbox"]) == 1


def test_generated_pages_file_show_and_decide_a_case(app: Flask, visitor: Any) -> None:
    browser = visitor(app, VOLUNTEER, [ORGANISER], language="en")
    form = browser.get("/office/loans").click("Add loan").forms[0]
    form_values = {"title": "<b>帐篷</b>", "pieces": "3", "until": "2026-12-01"}
    form_values |= {"organisation_id": TOWN, "way": "fetch"}
    for name, value in {**form_values, "keeper_id": "V404"}.items():
        form[name] = value
    page = form.submit(status=422)
    assert "No one was found for “V404”" in page.html.select_one("#e-keeper_id").text
    form = page.forms[0]
    form["keeper_id"] = "v8"
    page = form.submit().follow()
    facts = page.html.select_one("dl").text
    for value in ("<b>帐篷</b>", "湖镇", "Keeper\n8\n", "1 Dec", "fetched"):
        assert value in facts
    assert page.html.select_one(".page-header .badge").text == "Waiting"
    assert not page.html.select("main form"), "there is no step for an organiser"
    own = visitor(app, VOLUNTEER, [COORDINATOR], language="en").get(page.request.path)
    assert "You cannot make this decision" in own.text
    other = visitor(app, OTHER, [COORDINATOR], language="en")
    page = other.get("/office/loans").click("帐篷")
    form = page.forms[0]
    form["verdict"] = "declined"
    form = form.submit(status=422).forms[0]
    form["reason"] = "没有了"
    done = form.submit().follow()
    assert "Decision saved. There are no more pending items." in done.text
    assert "没有了" in other.get(f"{page.request.path}").text
