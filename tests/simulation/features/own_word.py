"""A coordinator vouches for her second account without recording it, and the two are merged.

Not her own witness: the model notes how many minutes somebody else vouched for, from what each
person did. While the accounts are one, exactly those count until the attendance is revised again.
"""

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import NamedTuple

from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import is_removed, last_journals
from tests.simulation.feature import Feature
from tests.simulation.features.intentions import track
from tests.simulation.features.ledger import active_credits
from tests.simulation.features.merges import merge
from tests.simulation.features.picking import people_where
from tests.simulation.features.programme import build_shift, publish
from tests.simulation.violations import Violation

feature = Feature(needs=["witnesses", "past_corrections"])

_PROPERTY = "Not her own witness"
_REASON = "已对照签到表核对"
# Her part in the attendance, and for how many of its minutes a colleague vouches.
_PARTS = {
    "she shows the code": 0,
    "she shows the digits": 0,
    "she also shows a code, which is not scanned": 60,
    "she approves three more hours": 60,
    "she approves its restoration": 0,
}


class Attended(NamedTuple):
    """An attendance's revision, the two accounts, and the minutes that a colleague vouched for."""

    revision: int
    account_id: str
    staff_id: str
    vouched_minutes: int


@dataclass
class Attendances:
    by_id: dict[str, Attended] = field(default_factory=dict)


def _scan(county, route: str, account, presenter, shift_id: str, part: str) -> str:
    code = county.call(presenter, f"GET shifts/{shift_id}/code")
    proof = {"token": code["url"]}
    if "digits" in part:
        proof = {"shift_id": shift_id, "digits": code["digits"]}
    return county.call(account, f"POST {route}", **proof)["attendance_id"]


def _approve_correction(county, submitter, approver, times: dict, line: dict) -> None:
    body = {"shifts": [times], "lines": [line], "reason": _REASON}
    batch = county.call(submitter, "POST attendances/corrections", **body)
    county.add("batch", batch["batch_id"])
    county.bus.settle()
    route = f"back-entries/batches/{batch['batch_id']}"
    proof = county.call(approver, f"GET {route}")["proof_sha256"]
    county.call(approver, f"POST {route}/approve", proof_sha256=proof)
    county.bus.settle()


def _find_interval(county, attendance_id: str) -> dict:
    row = county.db.activities["sign_ups"].find_one({"intervals.attendance_id": attendance_id})
    return next(item for item in row["intervals"] if item["attendance_id"] == attendance_id)


@feature.action(weight=3)
def vouch_for_own_account(county, turn):
    plain = people_where(county, {"status": "active", "grants.0": {"$exists": False}})
    account = turn.pick("account", plain)
    home = county.current_organisation(county.profile(account)["organisation_id"])["_id"]
    coordinators = [row for row in county.staff("coordinator", home) if row.role == "coordinator"]
    her = turn.pick("coordinator", coordinators)
    colleagues = [row for row in county.staff("organiser", home) if row is not her]
    colleague = turn.pick("colleague", colleagues)
    part = turn.pick("part", _PARTS)
    sentence = f"{account} serves an hour and is merged into {her}: {part}"
    turn.say(sentence)

    shifts = [build_shift(county.from_now(minutes=2), hours=1)]
    [shift] = publish(county, colleague, county.organisation(home), shifts=shifts)["shifts"]
    shift_id = shift["shift_id"]
    start = datetime.fromisoformat(shift["start"])
    with track(county, "signs up", [account]):
        county.call(account, f"POST shifts/{shift_id}/sign-ups")
    county.wait_until(start)
    if "shows" in part:
        county.call(her, f"GET shifts/{shift_id}/code")
    presenter = her if part.startswith("she shows") else colleague
    key = _scan(county, "check-ins", account, presenter, shift_id, part)
    county.wait_until(start + timedelta(hours=1))
    _scan(county, "check-outs", account, presenter, shift_id, part)
    county.wait_until(start + timedelta(hours=6))

    times = {"shift_id": shift_id}
    line = {"attendance_id": key}
    if "three more" in part:
        end = (start + timedelta(hours=4)).isoformat()
        _approve_correction(
            county, colleague, her, times | {"end": end}, line | {"check_out_at": end}
        )
    elif "restoration" in part:
        county.call(colleague, f"POST attendances/{key}/correct", reason=_REASON, void=True)
        county.bus.settle()
        _approve_correction(county, colleague, her, times, line | {"is_absent": False})
    revision = _find_interval(county, key)["revision"]
    county.notes(Attendances).by_id[key] = Attended(revision, account.id, her.id, _PARTS[part])
    try:
        merge(county, turn, account, her)
    finally:
        turn.say(sentence)


def _is_held(county, key: str, held_ids) -> bool:
    """Return whether an attendance waits, and no coordinator has reversed what counted of it."""
    last = last_journals(county.db.hours["journals"].find({"attendance_id": key})).get(key)
    return key in held_ids and not (last and is_removed(last))


@feature.check
def only_minutes_that_a_colleague_vouched_for_count(county):
    counted = {credit["attendance_id"]: credit for credit in active_credits(county)}
    people = county.db.volunteers["people"].find({}, ["merged_into"])
    holders = {row["_id"]: row.get("merged_into") or row["_id"] for row in people}
    held_ids = county.db.hours["unidentified"].distinct("_id", {"is_own_witness": True})
    for key, attended in county.notes(Attendances).by_id.items():
        if _find_interval(county, key)["revision"] != attended.revision:
            continue
        label = county.label_of(attended.account_id)
        if holders[attended.account_id] != holders[attended.staff_id]:
            continue
        credit = counted.get(key)
        # Travel time is added by a rule, and rests on nobody's word.
        minutes = minutes_of(credit.row) - credit.row.get("travel", 0) if credit else 0
        if minutes > attended.vouched_minutes:
            yield Violation(_PROPERTY, "minutes count that only she vouches for", label)
        elif attended.vouched_minutes and not credit and _is_held(county, key, held_ids):
            yield Violation(_PROPERTY, "minutes are held that a colleague vouches for", label)
