"""Demo steps that redeem time credits for rewards, and issue and verify certificates."""

from collections.abc import Callable
from datetime import timedelta

from deploy.demo.client import RequestFailed
from deploy.demo.hour_adjustments import list_credits
from deploy.demo.state import Actor, DemoState
from deploy.demo.waiting import LONG_TIMEOUT_SECONDS, wait_for
from shared.json_types import JsonDict

_BUYERS, _HOLDERS, _PRICE = 3, 3, 30
_NOTICE = timedelta(days=21)


def lower_redemption_threshold(stage: DemoState) -> None:
    """Lower the redemption threshold to one hour of service, because the season is short."""
    tomorrow = (stage.clock.now() + timedelta(days=2)).date().isoformat()
    values = {"redeem_from": 60}
    body = {"organisation_id": stage.county_id, "from": tomorrow, "values": values}
    path, token = "/api/v1/rules", stage.coordinator
    row = stage.client.send_ok("POST", path, body, token=token, key="rules")
    path += f"/{row['row_id']}/confirm"
    stage.client.send_ok("POST", path, token=stage.administrator, key="rules")


def end_notice(stage: DemoState) -> None:
    """Advance past the public notice period, so that hours become final and earn time credits."""
    stage.clock.move_to(stage.clock.now() + _NOTICE)
    with stage.phases.phase("公示期满 notice ends", 1) as advance:
        wait_for(
            lambda: not _in_notice(stage),
            "the end of the public notice",
            seconds=LONG_TIMEOUT_SECONDS,
        )
        advance(1)


def _in_notice(stage: DemoState) -> int:
    """Count unprocessed ledger chains, plus one if any credit is still on public notice."""
    hours = stage.databases.hours
    heads = hours["accounts"].find({"_id": {"$gte": "chain:record:", "$lt": "chain:record;"}})
    followed = {row["_id"]: row["page"] for row in hours["followed"].find()}
    behind = sum(
        int(row["number"] > followed.get(row["_id"].removeprefix("chain:"), 0)) for row in heads
    )
    return behind + hours["notices"].count_documents({}, limit=1)


def redeem(stage: DemoState) -> None:
    """Have volunteers redeem a reward; one cancels and is refunded."""
    body = {
        "organisation_id": stage.county_id,
        "title": "晴雨伞",
        "place": "溪南县妇女之家",
        "minutes": _PRICE,
        "stock": _BUYERS,
    }
    token = stage.coordinator
    offer = stage.client.send_ok("POST", "/api/v1/offers", body, token=token, key="umbrella")
    buyers = _pick_volunteers(stage, _BUYERS, lambda actor: _wallet(stage, actor) >= _PRICE)
    reservations = stage.phases.all(
        "兑换 redeem", buyers, lambda actor: _reserve(stage, offer, actor)
    )
    for reservation in reservations[1:]:
        path = f"/api/v1/reservations/{reservation['reservation_id']}/hand-over"
        stage.client.send_ok("POST", path, {"code": reservation["code"]}, token=token, key=path)
    for reservation, actor in zip(reservations[:1], buyers, strict=False):
        before = _wallet(stage, actor)
        path = f"/api/v1/reservations/{reservation['reservation_id']}/give-back"
        stage.client.send_ok("POST", path, {}, token=actor.token, key=path)
        stage.log.compare(path, before + _PRICE, _wallet(stage, actor))


def _reserve(stage: DemoState, offer: JsonDict, actor: Actor) -> JsonDict:
    path, key = f"/api/v1/offers/{offer['offer_id']}/reservations", actor.volunteer_id
    reservation = stage.client.send_ok(
        "POST", path, {"minutes": _PRICE}, token=actor.token, key=key
    )
    again = stage.client.send_ok("POST", path, {"minutes": _PRICE}, token=actor.token, key=key)
    stage.log.compare(path, reservation, again)
    stage.log.count("redemptions")
    return reservation


def _wallet(stage: DemoState, actor: Actor) -> int:
    return int(stage.client.get("/api/v1/currency/me", actor.token)["minutes"])


def certify(stage: DemoState) -> None:
    """Issue certificates to a few volunteers and verify them."""
    issuer = {"responsible": "周敏", "handler": "何静", "contact": "0575-82012338"}
    path = f"/api/v1/certificates/issuers/{stage.county_id}"
    stage.client.send_ok("PUT", path, issuer, token=stage.coordinator, key="issuer")
    holders = _pick_volunteers(stage, _HOLDERS, lambda actor: bool(list_credits(stage, actor)))
    stage.phases.all("出具证明 certify", holders, lambda actor: _certify(stage, actor))


def _certify(stage: DemoState, actor: Actor) -> None:
    body = {
        "from": stage.first_day.date().isoformat(),
        "to": stage.clock.now().date().isoformat(),
        "language": "en" if actor.person.index % 2 else "zh",
    }
    path, key = "/api/v1/certificates", actor.volunteer_id
    certificates = stage.client.send_ok("POST", path, body, token=actor.token, key=key)["items"]
    again = stage.client.send_ok("POST", path, body, token=actor.token, key=key)["items"]
    stage.log.compare(f"{path} {key}", certificates, again)
    for certificate in certificates:
        _expect_state(stage, certificate, "stands")
        pdf = stage.client.send("GET", f"{path}/{certificate['number']}.pdf", token=actor.token)
        if not pdf.data[:4] == b"%PDF":
            raise RequestFailed(f"certificate {certificate['number']} is not a PDF")
        stage.log.certificates.append((actor.volunteer_id, certificate))


def count_superseded(stage: DemoState, volunteer_id: str) -> None:
    """Count the volunteer's certificates that a reversal has superseded."""
    for holder, certificate in stage.log.certificates:
        if holder == volunteer_id:
            path = f"/api/v1/certificates/{certificate['number']}/check?c={certificate['code']}"
            if stage.client.get(path)["state"] == "superseded":
                stage.log.count("superseded")


def _expect_state(stage: DemoState, certificate: JsonDict, state: str) -> None:
    path = f"/api/v1/certificates/{certificate['number']}/check?c={certificate['code']}"
    actual = stage.client.get(path)["state"]
    if actual != state:
        raise RequestFailed(f"certificate {certificate['number']} is {actual}, not {state}")


def _pick_volunteers(
    stage: DemoState, limit: int, predicate: Callable[[Actor], bool]
) -> list[Actor]:
    actors: list[Actor] = []
    for actor in stage.actors:
        if len(actors) < limit and actor not in stage.organisers and predicate(actor):
            actors.append(actor)
    return actors
