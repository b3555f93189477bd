"""Recalculate the claims of active credits under changed rules."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, tzinfo
from typing import NamedTuple

from services.hours.domain.allocation import Claims
from services.hours.domain.claims import NOTHING, Claim, rules_of
from services.hours.domain.rules import Source
from services.hours.domain.times import instant_of, local, minute_of


class Scope(NamedTuple):
    """The shifts of an organisation and its descendants in an inclusive range of local dates."""

    organisation_id: str
    first: date
    last: date

    def holds(self, claim: Claim, zone: tzinfo) -> bool:
        """Return whether the claim's shift is in this scope."""
        record = claim.record
        if self.organisation_id not in record["organisation_path"].split("/"):
            return False
        return self.first <= local(minute_of(record["shift_start"]), zone)[0] <= self.last


class Again(NamedTuple):
    """The claims that changed (``changes``) and the attendances to recount (``again``)."""

    changes: Mapping[str, Claim | None]
    again: frozenset[str]
    complete: bool
    """False if more claims remain for a later batch."""


def again_under(source: Source, claims: Claims, scope: Scope, zone: tzinfo, limit: int) -> Again:
    """Plan the recount of one volunteer's claims, earliest first, up to ``limit`` changes."""
    inside = [claim for claim in claims.values() if scope.holds(claim, zone)]
    inside.sort(key=lambda claim: (claim.check_in, claim.attendance_id))
    changes: dict[str, Claim | None] = {}
    for index, claim in enumerate(inside):
        new = claim_again(claim, source, zone)
        if _differs(claim, new):
            if len(changes) == limit:
                return Again(changes, _keys(inside[:index]), complete=False)
            changes[claim.attendance_id] = new
    return Again(changes, _keys(inside), complete=True)


def claim_again(claim: Claim, source: Source, zone: tzinfo) -> Claim:
    """Rebuild an active credit's claim under the rules of ``source``."""
    record = claim.record
    begins, ends = minute_of(record["shift_start"]), minute_of(record["shift_end"])
    rules = rules_of(record, begins, source, zone)
    check_out = minute_of(record["check_out_at"])
    start, end = rules.window(claim.check_in, check_out, begins, ends)
    if claim.void:
        end = start
    needed = rules.needed(begins, ends) if rules.minimum_share and not claim.void else 0
    rules_snapshot = rules.kept(end - start, needed)
    window = {"start": instant_of(start), "end": instant_of(end)}
    return replace(
        claim,
        start=start,
        end=end,
        needed=rules_snapshot["needed"],
        terms=rules.terms,
        record={**record, "window": window, "rules": rules_snapshot},
        entry=-1,
        count=NOTHING,
    )


def _differs(old: Claim, new: Claim) -> bool:
    """Return whether the window or rules differ, ignoring the rules' version label."""
    old_rules, new_rules = ({**claim.record["rules"], "version": ""} for claim in (old, new))
    return (old.start, old.end) != (new.start, new.end) or old_rules != new_rules


def _keys(claims: list[Claim]) -> frozenset[str]:
    return frozenset(claim.attendance_id for claim in claims)
