"""The journals that carry the balance of an earlier time bank into a wallet, or take it back.

One volunteer's balance in one import has a chain of journals, numbered from 0: a carry, then
perhaps its reversal, and a new carry if a merge had only withheld it. They are posted to the wallet
of the profile that the import named, from which a merge passes them on.

A balance is withheld, that is reversed, while a profile merge lasts. The reversal of the import
itself has ``is_final``, and nothing brings that balance back.

A journal's ``lines`` each add minutes to the wallet named in ``purse``, and sum to zero. Its
``carried["key"]`` is a fingerprint of the old account, the same for any profile and any file.
"""

from collections.abc import Container, Iterable, Iterator, Mapping
from datetime import datetime
from typing import Any

from services.hours.core.ledger.domain.witnesses import ApprovedRecord, Approver
from services.hours.core.time_credits.domain.journals import (
    CARRY,
    CARRY_REVERSAL,
    Carried,
    TimeCreditJournal,
    TimeCreditLine,
    minted_wallet,
    volunteer_wallet,
)
from shared.language.stored_texts import MERGED, UNMERGED

# Takes the place of the month in the id of the issuing wallet.
_NO_MONTH = "carried"


def carried_prefix(volunteer_id: str) -> str:
    """Return how the ids of all carries for a profile, and of their reversals, begin."""
    return f"{CARRY}:{volunteer_id}:"


def chain_id(volunteer_id: str, import_id: str) -> str:
    return carried_prefix(volunteer_id) + import_id


def last_carries(journals: Iterable[TimeCreditJournal]) -> dict[str, TimeCreditJournal]:
    """Return the last journal of each chain, by the chain's id."""
    ordered = sorted(journals, key=lambda journal: journal["_id"])
    return {journal["_id"].rpartition("-")[0]: journal for journal in ordered}


def journals_for_decision(
    decision: Mapping[str, Any], last: TimeCreditJournal | None, at: datetime
) -> list[TimeCreditJournal]:
    """Return the journals that an ``earlier_hours_decided`` event adds to its chain.

    A reversal that finds no carry to reverse writes one first, so that the chain records its end.

    ``decision`` is the event's data, and ``last`` the chain's latest journal, if it has one.
    """
    journals = []
    if last is None:
        last = _build_carry(decision, at)
        journals.append(last)
    # Only the event of a reversed import has a reason.
    if decision["reason"] is None or last["carried"].get("is_final"):
        return journals
    # A merge has withheld the balance. Restore it, so that the final reversal does not deduct it a
    # second time.
    if last["kind"] == CARRY_REVERSAL:
        last = _invert(last, None, at)
        journals.append(last)
    reversal = _invert(last, decision["reason"], at)
    reversal["carried"] = {**last["carried"], "is_final": True}
    return [*journals, reversal]


def carry_record(journal: TimeCreditJournal) -> ApprovedRecord:
    return ApprovedRecord(journal["carried"]["volunteer_id"], str(journal["refers"]))


def carry_approvers(journals: Iterable[TimeCreditJournal]) -> dict[ApprovedRecord, Approver]:
    """Return who approved each volunteer's balance in each import."""
    approvers = {}
    for journal in journals:
        carried = journal["carried"]
        approver = Approver(carried["approved_by"], carried["decided_alone"])
        approvers[carry_record(journal)] = approver
    return approvers


def carried_minutes(journal: TimeCreditJournal) -> int:
    """Return the balance that a journal's chain brings, also while it is withheld."""
    wallet = volunteer_wallet(journal["carried"]["volunteer_id"])
    minutes = sum(line["minutes"] for line in journal["lines"] if line["purse"] == wallet)
    return minutes if journal["kind"] == CARRY else -minutes


def importing_organisation_id(journal: TimeCreditJournal) -> str:
    """Return the organisation in the id of the issuing wallet, "minted:<id>:carried"."""
    return journal["lines"][1]["purse"].split(":")[1]


def journals_for_merges(
    lasts: Iterable[TimeCreditJournal],
    holders: Mapping[str, str],
    own_approvals: Container[ApprovedRecord],
    at: datetime,
) -> Iterator[TimeCreditJournal]:
    """Yield the journals that withhold a balance after a merge, or give it back after an undo.

    ``lasts`` has the last journal of each chain, and ``holders`` maps profiles to those that they
    are merged into. If the same account of 70 hours was imported for two merged profiles, they keep
    70, not 140. A balance is also withheld if it is in ``own_approvals``, because only its owner
    approved it.
    """

    def holder_of(volunteer_id: str) -> str:
        return holders.get(volunteer_id, volunteer_id)

    def kept_profile_first(journal: TimeCreditJournal) -> tuple[bool, str]:
        origin = journal["carried"]["volunteer_id"]
        return holder_of(origin) != origin, journal["_id"]

    # Maps (remaining profile, account fingerprint) to the profile whose balance counts. The first
    # one wins, so the sort puts the remaining profile before its duplicates.
    counted_for: dict[tuple[str, str], str] = {}
    for last in sorted(lasts, key=kept_profile_first):
        carried = last["carried"]
        if carried.get("is_final"):
            continue
        origin = carried["volunteer_id"]
        holder = holder_of(origin)
        is_own = carry_record(last) in own_approvals
        counts = not is_own and counted_for.setdefault((holder, carried["key"]), origin) == origin
        # A chain that ends in a carry counts at present. Add a journal only if that must change.
        # MERGED and UNMERGED are the reasons that the wallet's statement shows.
        if counts != (last["kind"] == CARRY):
            yield _invert(last, UNMERGED if counts else MERGED, at)


def _build_carry(decision: Mapping[str, Any], at: datetime) -> TimeCreditJournal:
    """Build a carry. 100 hours deposited and 30 spent are two movements, and leave 70."""
    bank = decision["bank"]
    wallet = volunteer_wallet(decision["volunteer_id"])
    issuer = minted_wallet(decision["organisation_id"], _NO_MONTH)
    lines: list[TimeCreditLine] = []
    for minutes in filter(None, (bank["deposited_minutes"], -bank["spent_minutes"])):
        lines.append({"purse": wallet, "minutes": minutes})
        lines.append({"purse": issuer, "minutes": -minutes})
    carried: Carried = {
        "volunteer_id": decision["volunteer_id"],
        "key": bank["key"],
        "source": decision["source"],
        "approved_by": decision["approved_by"],
        "decided_alone": decision.get("decided_alone", False),
    }
    if "months" in bank:
        carried["months"] = bank["months"]
    return {
        "_id": f"{chain_id(decision['volunteer_id'], decision['import_id'])}-000",
        "kind": CARRY,
        "lines": lines,
        "at": at,
        "by": None,
        "reason": None,
        "refers": decision["import_id"],
        "carried": carried,
    }


def _invert(last: TimeCreditJournal, reason: str | None, at: datetime) -> TimeCreditJournal:
    """Build the next journal of a chain, which undoes its last."""
    chain, _, number = last["_id"].rpartition("-")
    return {
        **last,
        "_id": f"{chain}-{int(number) + 1:03d}",
        "kind": CARRY_REVERSAL if last["kind"] == CARRY else CARRY,
        "lines": [{**line, "minutes": -line["minutes"]} for line in last["lines"]],
        "at": at,
        "reason": reason,
    }
