"""Demo steps that redeem time credits for rewards, and issue and verify certificates."""

from datetime import timedelta
from functools import partial
from itertools import islice

from deploy.county import actions
from deploy.county.client import RequestFailed
from deploy.county.users import User
from deploy.county.waiting import LONG_TIMEOUT_SECONDS, wait_for
from deploy.demo.state import DemoCounty, Volunteer
from shared.json_types import JsonDict

_BUYERS = 3
_HOLDERS = 3
_PRICE = 30
_NOTICE = timedelta(days=21)


def lower_redemption_threshold(county: DemoCounty) -> None:
    """Lower the redemption threshold to one hour of service, because the season is short."""
    day = (county.clock.now() + timedelta(days=2)).date().isoformat()
    body = {"organisation_id": county.organisation_id, "from": day, "values": {"redeem_from": 60}}
    rule = county.coordinator.post("rules", body)
    county.administrator.post(f"rules/{rule['row_id']}/confirm")


def end_notice(county: DemoCounty) -> None:
    """Advance past the public notice period, so that hours become final and earn time credits."""
    county.clock.move_to(county.clock.now() + _NOTICE)
    with county.phases.phase("公示期满 notice ends", 1) as advance:
        wait_for(
            lambda: not _in_notice(county),
            "the end of the public notice",
            seconds=LONG_TIMEOUT_SECONDS,
        )
        advance(1)


def _in_notice(county: DemoCounty) -> int:
    """Count unprocessed ledger chains, plus one if any credit is still on public notice."""
    hours = county.databases.hours
    heads = hours["accounts"].find({"_id": {"$gte": "chain:record:", "$lt": "chain:record;"}})
    followed = {row["_id"]: row["page"] for row in hours["followed"].find()}
    behind = sum(
        int(row["number"] > followed.get(row["_id"].removeprefix("chain:"), 0)) for row in heads
    )
    return behind + hours["notices"].count_documents({}, limit=1)


def redeem(county: DemoCounty) -> None:
    """Have volunteers redeem a reward; one cancels and is refunded."""
    body = {
        "organisation_id": county.organisation_id,
        "title": "晴雨伞",
        "place": "溪南县妇女之家",
        "minutes": _PRICE,
        "stock": _BUYERS,
    }
    offer = county.coordinator.post("offers", body)
    can_pay = (volunteer for volunteer in county.participants if _balance(volunteer) >= _PRICE)
    buyers = list(islice(can_pay, _BUYERS))
    reservations = county.phases.map("兑换 redeem", buyers, partial(_reserve, county, offer))
    for reservation in reservations[1:]:
        path = f"reservations/{reservation['reservation_id']}/hand-over"
        county.coordinator.post(path, {"code": reservation["code"]})
    for reservation, buyer in zip(reservations[:1], buyers, strict=False):
        before = _balance(buyer)
        path = f"reservations/{reservation['reservation_id']}/give-back"
        buyer.post(path, {})
        county.log.compare(path, before + _PRICE, _balance(buyer))


def _reserve(county: DemoCounty, offer: JsonDict, buyer: User) -> JsonDict:
    path = f"offers/{offer['offer_id']}/reservations"
    reservation = county.log.send_twice(path, partial(buyer.post, path, {"minutes": _PRICE}))
    county.log.count("redemptions")
    return reservation


def _balance(volunteer: User) -> int:
    return int(volunteer.get("currency/me")["minutes"])


def certify(county: DemoCounty) -> None:
    """Issue certificates to a few volunteers and verify them."""
    signatories = {"responsible": "周敏", "handler": "何静", "contact": "0575-82012338"}
    county.coordinator.put(f"certificates/issuers/{county.organisation_id}", signatories)
    holders = islice(filter(actions.list_credits, county.participants), _HOLDERS)
    county.phases.map("出具证明 certify", holders, partial(_certify, county))


def _certify(county: DemoCounty, holder: Volunteer) -> None:
    language = "en" if holder.person.index % 2 else "zh"
    period = (county.first_day, county.clock.now())
    issue = partial(actions.issue_certificates, holder, *period, language)
    for certificate in county.log.send_twice(f"certificates {holder.volunteer_id}", issue):
        if (state := _verify(county, certificate)) != "stands":
            raise RequestFailed(f"certificate {certificate['number']} is {state}, not stands")
        actions.download_certificate(holder, certificate)
        county.log.certificates.append((holder.volunteer_id, certificate))


def count_superseded(county: DemoCounty, volunteer_id: str) -> None:
    """Count the volunteer's certificates that a reversal has superseded."""
    for holder_id, certificate in county.log.certificates:
        if holder_id == volunteer_id and _verify(county, certificate) == "superseded":
            county.log.count("superseded")


def _verify(county: DemoCounty, certificate: JsonDict) -> str:
    """Return the state that the public verification reports."""
    path = f"certificates/{certificate['number']}/check?c={certificate['code']}"
    return str(county.api.visitor.get(path)["state"])
