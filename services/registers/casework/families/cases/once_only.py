"""Detect a second once-only grant to one person, anywhere in the installation.

Grants are matched by a keyed hash of their name and the recipient's ID number.

Only the organisation that gave the first grant is refused a second. Anyone else's is saved like any
other gift, because a refusal would let a coordinator test who has had a cancer grant. The first
giver is asked to stop it. Neither organisation learns which the other is.

Such a second grant is a *repeat*. The first gift lists its undecided repeats under ``_repeats``.
The visible field ``repeat`` is "pending" on that first gift, and "stopped" on a stopped second one.
"""

from typing import TypedDict

from services.registers.casework.families.cases.policy import (
    local_coordinators,
    local_organisations,
)
from services.registers.casework.families.domain import Person
from services.registers.context import Context
from shared.cases import SYSTEM, CaseChange, CaseField, CaseRepository, Record
from shared.cases.refusals import FieldMissing
from shared.contracts.registers import CaseAlert
from shared.contracts.registers_care import GrantRepeated, GrantStopped
from shared.refusal import Conflict, Invalid

ONCE_ONLY = ("cancer", "once")
GRANT_HASH = "_grant"
_REPEATS = "_repeats"
_CANCER_GRANT = "两癌救助"


def allow_repeats(change: CaseChange) -> None:
    take_repeats(change)


REPEAT = CaseField(
    name="repeat",
    zh="一次性救助查重",
    en="once-only check",
    kind="choice",
    blank=None,
    computed=True,
    choices={
        "pending": (
            "其他组织为此人再次登记了该项救助，请决定是否停发。",
            "Another organisation has recorded this grant for the same person. Stop or allow it.",
        ),
        "stopped": (
            "已停发：此人已登记过该项救助，每人只能享受一次。",
            "Stopped: this grant was already recorded for this person, and is only given once.",
        ),
    },
)


def has_repeats(gift: Record) -> bool:
    return bool(gift.get(_REPEATS))


def record_stop(change: CaseChange) -> None:
    change.record["repeat"] = "stopped"
    recipients = local_coordinators(change.record["organisation_id"], change.context)
    _notify(change, GrantStopped, recipients)


class Repeat(TypedDict):
    """A later grant that awaits the first giver's decision."""

    gift_id: str
    by: str


class RecipientNotIdentified(Invalid):
    zh = "一次性救助须核对身份证号，请先在家庭档案中填写领取人的身份证号。"
    en = "A once-only grant needs the recipient's ID number. Add it to the family's record first."


class GrantAlreadyGiven(Conflict):
    zh = "此人已登记过该项救助，每人只能享受一次。"
    en = "This grant has already been recorded for this person. It can only be given once."


def check_once_only(gifts: CaseRepository, change: CaseChange, recipient: Person) -> None:
    """Refuse the caller's own second grant, or report the new one to the first giver.

    Concurrent creations conflict on the case number, so the later one repeats this check.
    """
    record = change.record
    record[GRANT_HASH] = key = gifts.keyed_hash("grant", _grant_key(record, recipient))
    earlier = [*gifts.iterate({GRANT_HASH: key, "status": {"$ne": "void"}}, by=SYSTEM)]
    local = local_organisations(change.by, change.context)
    if any(gift["organisation_id"] in local for gift in earlier):
        raise GrantAlreadyGiven

    def report(first: CaseChange) -> None:
        repeat = Repeat(gift_id=record["_id"], by=record["by"])
        first.record |= {_REPEATS: [*first.record.get(_REPEATS, ()), repeat], "repeat": "pending"}
        _notify(first, GrantRepeated, deciders(first.record, change.context))

    # The list is newest first, so its last gift is the first that was recorded.
    if unlocked := [gift for gift in earlier if not gift.get("locked_at")]:
        gifts.update(unlocked[-1]["_id"], report, by=SYSTEM)


def _grant_key(gift: Record, person: Person) -> str:
    """Name a grant and its recipient, ignoring the punctuation in the grant's name."""
    grant = _CANCER_GRANT if gift["kind"] == "cancer" else gift["occasion"]
    if not (grant := "".join(filter(str.isalnum, grant))):
        raise FieldMissing(field="occasion")
    if not person.get("identity_number"):
        raise RecipientNotIdentified(field="recipient")
    return f"{grant}/{person['identity_number']}"


def deciders(first: Record, context: Context) -> list[str]:
    """Return who decides on a grant's repeats: its coordinators, or else the nearest above.

    Whoever recorded one of the repeats is left out.
    """
    authors = {repeat["by"] for repeat in first.get(_REPEATS, ())}
    path = context.store.replicas.path_of(first)
    if not authors:
        return []
    for organisation_id in reversed(path.strip("/").split("/")):
        if people := [*{*local_coordinators(organisation_id, context)} - authors]:
            return people
    return []


def take_repeats(change: CaseChange) -> list[str]:
    """Remove the undecided repeats from the gift's record, and return their gift ids."""
    change.record["repeat"] = None
    return [repeat["gift_id"] for repeat in change.record.pop(_REPEATS, ())]


def _notify(change: CaseChange, contract: type[CaseAlert], volunteer_ids: list[str]) -> None:
    number = change.record["number"]
    url = f"/desk/gifts/{change.record['_id']}"
    for volunteer_id in volunteer_ids:
        change.publish(contract, volunteer_id=volunteer_id, number=number, case_url=url)
