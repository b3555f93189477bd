"""Expected statuses of the reward, recognition and report routes."""

from typing import Any

from services.hours.benefits.commendations.cases import CommendationRequest, commend
from services.hours.benefits.recognition.cases import RECORDS as RECORDED
from services.hours.benefits.recognition.cases.stars import STARS as APPLICATIONS
from services.hours.benefits.recognition.cases.trainings import record_training
from services.hours.benefits.rewards.operations.offers import create_offer
from services.hours.benefits.rewards.operations.reservations import reserve_offer
from shared.cases import CaseRepository
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix.callers import OTHER, TOWN, VOLUNTEER, Route
from tests.integration.hours.rewards.shop import (
    ACTIVITY,
    OFFER,
    TRAINING,
    attend,
    open_office,
    replicate_activity,
    set_rules,
)
from tests.integration.hours.service import HoursService
from tests.integration.hours.time_credits.wallets import NUMBERS

ROOT = Identity("root", "V0", (Grant("administrator", "/"),))
ALL = [401, 200, 200, 200, 200, 200, 200, 200, 200]
OFFICE = [401, 403, 403, 200, 403, 200, 403, 200, 200]
SHOP = {
    "available offers": Route("GET", "/api/v1/offers", ALL),
    "all of the town's offers": Route("GET", f"/api/v1/offers/all?organisation_id={TOWN}", OFFICE),
    "offering": Route(
        "POST", "/api/v1/offers", [401, 403, 403, 403, 403, 201, 403, 201, 201], OFFER
    ),
    "reading an offer": Route(
        "GET", "/api/v1/offers/{offer}", [401, 403, 403, 200, 403, 200, 403, 200, 200]
    ),
    "changing an offer": Route(
        "PATCH",
        "/api/v1/offers/{offer}",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
        {"place": "新址"},
    ),
    "reserving": Route(
        "POST",
        "/api/v1/offers/{offer}/reservations",
        [401, 201, 201, 201, 201, 201, 201, 201, 201],
        {"minutes": None},
    ),
    "the town's reservations": Route("GET", f"/api/v1/reservations?organisation_id={TOWN}", OFFICE),
    "my reservations": Route("GET", "/api/v1/reservations/mine", ALL),
    "handing over": Route(
        "POST",
        "/api/v1/reservations/{reservation}/hand-over",
        [401, 403, 403, 200, 403, 200, 403, 200, 403],
        {"code": "{code}"},
    ),
    "refunding": Route(
        "POST",
        "/api/v1/reservations/{reservation}/give-back",
        [401, 200, 403, 403, 403, 200, 403, 200, 200],
        {"reason": "不需要了"},
    ),
}
RECORDING = {
    "awarding an honour": Route(
        "POST",
        "/api/v1/honours",
        [401, 403, 403, 403, 403, 201, 403, 201, 403],
        {"volunteer_id": VOLUNTEER, "title": "优秀志愿者", "date": "2026-05-03"},
    ),
    "recording a training": Route(
        "POST",
        "/api/v1/trainings",
        [401, 403, 403, 201, 403, 201, 403, 201, 403],
        {**TRAINING, "volunteer_ids": [VOLUNTEER]},
    ),
    "evaluating": Route(
        "POST",
        "/api/v1/evaluations",
        [401, 403, 403, 201, 403, 409, 403, 409, 403],
        {"activity_id": ACTIVITY, "volunteer_id": VOLUNTEER, "kind": "organiser", "score": 5},
    ),
}
RECORDS = RECORDING | {
    f"{what} {kind}": route
    for kind in ("honours", "trainings", "evaluations")
    for what, route in {
        "my": Route("GET", f"/api/v1/{kind}/me", ALL),
        "a volunteer's": Route(
            "GET",
            f"/api/v1/{kind}?volunteer_id={VOLUNTEER}",
            [401, 200, 403, 403, 403, 200, 403, 200, 200],
        ),
        "revoking": Route(
            "POST",
            f"/api/v1/{kind}/{{{kind}}}/revoke",
            [401, 403, 403, 403, 403, 200, 403, 200, 403],
            {"reason": "重复登记"},
        ),
    }.items()
}
RECORDS["reinstating a training"] = Route(
    "POST",
    "/api/v1/trainings/{revoked_training}/reinstate",
    [401, 403, 403, 403, 403, 200, 403, 200, 403],
    {"reason": "撤销有误"},
)
_COMMENDATION = "/api/v1/honours/commendations/{commendation}"
_HIDDEN_ELSEWHERE = [401, 403, 403, 403, 403, 200, 404, 200, 200]
RECORDS |= {
    "commending": Route(
        "POST",
        "/api/v1/honours/commendations",
        # The owner asks last, when she has the honour already, so her request adds nothing.
        [401, 403, 403, 403, 403, 201, 403, 201, 201],
        {"volunteer_ids": [VOLUNTEER], "title": "助老之星", "for_year": 2026, "unit": "镇妇联"},
    ),
    "a commendation": Route("GET", _COMMENDATION, _HIDDEN_ELSEWHERE),
    "its certificates": Route("GET", f"{_COMMENDATION}.pdf", _HIDDEN_ELSEWHERE),
    "its list of names": Route("GET", f"{_COMMENDATION}.docx", _HIDDEN_ELSEWHERE),
    "revoking a commendation": Route(
        "POST",
        f"{_COMMENDATION}/revoke",
        [401, 403, 403, 403, 403, 200, 404, 200, 403],
        {"reason": "重复登记"},
    ),
    "star certificates of somebody without a star": Route(
        "GET",
        f"/api/v1/stars/certificates.pdf?volunteer_ids={VOLUNTEER}",
        [401, 403, 403, 403, 403, 409, 403, 409, 409],
    ),
}
REPORTS = {
    "the export": Route(
        "GET",
        f"/api/v1/records/export?organisation_id={TOWN}&from=2026-01-01&to=2026-12-31",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "hours by person": Route(
        "GET",
        f"/api/v1/hours/by-person?organisation_id={TOWN}&from=2026-05-01&to=2026-05-31",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "hours by person, as Excel": Route(
        "GET",
        f"/api/v1/hours/by-person/export?organisation_id={TOWN}&from=2026-05-01&to=2026-05-31",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "the year's figures": Route(
        "GET", f"/api/v1/records/year?organisation_id={TOWN}&year=2026", OFFICE
    ),
}
STARS = {
    "my applications": Route("GET", "/api/v1/stars/applications/mine", ALL),
    "the town's applications": Route(
        "GET",
        f"/api/v1/stars/applications?organisation_id={TOWN}",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "one application": Route(
        "GET",
        "/api/v1/stars/applications/{application}",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "applying for a star": Route(
        "POST",
        "/api/v1/stars/applications",
        [401, 201, 201, 201, 201, 201, 201, 201, 201],
    ),
    "deciding about a star": Route(
        "POST",
        "/api/v1/stars/applications/{application}/decide",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"verdict": "granted"},
    ),
}
ROUTES = {**SHOP, **RECORDS, **REPORTS, **STARS}


def prepare(service: HoursService) -> dict[str, str]:
    """Create an offer, a reservation, records and a star application."""
    open_office(service)
    terms = {**OFFER, "description": "", "keep_days": 7, "opens_at": None, "closes_at": None}
    town = str(terms.pop("organisation_id"))
    offer = create_offer(town, terms, by=ROOT, context=service.context)
    volunteer = Identity(VOLUNTEER, NUMBERS[VOLUNTEER])
    created = reserve_offer(offer["_id"], by=volunteer, context=service.context)
    shop = {"offer": offer["_id"], "reservation": created["_id"], "code": created["code"]}
    return shop | _record(service) | {"application": _apply(service)}


def _record(service: HoursService) -> dict[str, str]:
    """Record an honour, trainings and an evaluation for the volunteer."""
    by: dict[str, Any] = {"by": ROOT, "context": service.context}
    given = {"volunteer_id": VOLUNTEER, "title": "优秀志愿者", "date": "2026-05-03", "unit": None}
    honour = CaseRepository(RECORDED["honours"], service.context).create(given, by=ROOT)
    [trained] = record_training({**TRAINING, "unit": None}, [VOLUNTEER], **by)
    [revoked] = record_training({**TRAINING, "unit": None}, [VOLUNTEER], **by)
    trainings = CaseRepository(RECORDED["trainings"], service.context)
    trainings.apply(revoked["_id"], "revoke", {"reason": "重复登记"}, by=ROOT)
    replicate_activity(service)
    if service.database["journals"].find_one({"activity_id": ACTIVITY}) is None:
        service.credit(attend(VOLUNTEER))
    service.database["evaluations"].delete_many({"kind": "served"})
    content = {"kind": "served", "score": 5, "text": "很细心", "said_by": "张奶奶"}
    about = {"activity_id": ACTIVITY, "volunteer_id": VOLUNTEER, **content}
    evaluation = CaseRepository(RECORDED["evaluations"], service.context).create(about, by=ROOT)
    return {
        "commendation": commend(CommendationRequest([VOLUNTEER], "最美志愿者", 2025), **by),
        "honours": honour["_id"],
        "trainings": trained["_id"],
        "evaluations": evaluation["_id"],
        "revoked_training": revoked["_id"],
    }


def _apply(service: HoursService) -> str:
    """File a star application for the volunteer."""
    set_rules(service, redeem_from=0, stars=[60], stars_on_application=True)
    service.database["star_applications"].delete_many({})
    if service.database["journals"].count_documents({"volunteer_id": OTHER}) == 0:
        service.credit(attend(OTHER))
    volunteer = Identity(VOLUNTEER, NUMBERS[VOLUNTEER])
    created = CaseRepository(APPLICATIONS, service.context).create({}, by=volunteer)
    return str(created["_id"])
