"""Recalculate the claims of active credits under changed rules.

A claim is one attendance's time, submitted for crediting.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, tzinfo
from typing import NamedTuple

from services.hours.domain.allocation import Claims
from services.hours.domain.claims import ZERO_COUNT, Claim, rules_for_record
from services.hours.domain.journal_types import Window
from services.hours.domain.rules import Source
from services.hours.domain.times import from_epoch_minute, to_epoch_minute, to_local_time


class Scope(NamedTuple):
    """The shifts of an organisation and its descendants in an inclusive range of local dates."""

    organisation_id: str
    first: date
    last: date

    def contains(self, claim: Claim, zone: tzinfo) -> bool:
        """Return whether the claim's shift is in this scope."""
        record = claim.record
        if self.organisation_id not in record["organisation_path"].split("/"):
            return False
        return (
            self.first
            <= to_local_time(to_epoch_minute(record["shift_start"]), zone)[0]
            <= self.last
        )


class RecountPlan(NamedTuple):
    """The claims that changed (``changes``) and the attendances to recount (``recount_ids``)."""

    changes: Mapping[str, Claim | None]
    recount_ids: frozenset[str]
    complete: bool
    """False if more claims remain for a later batch."""


def plan_recount(
    source: Source, claims: Claims, scope: Scope, zone: tzinfo, limit: int
) -> RecountPlan:
    """Plan the recount of one volunteer's claims, earliest first, up to ``limit`` changes."""
    inside = [claim for claim in claims.values() if scope.contains(claim, zone)]
    inside.sort(key=lambda claim: (claim.check_in, claim.attendance_id))
    changes: dict[str, Claim | None] = {}
    for index, claim in enumerate(inside):
        new = rebuild_claim(claim, source, zone)
        if _differs(claim, new):
            if len(changes) == limit:
                return RecountPlan(changes, _attendance_ids(inside[:index]), complete=False)
            changes[claim.attendance_id] = new
    return RecountPlan(changes, _attendance_ids(inside), complete=True)


def rebuild_claim(claim: Claim, source: Source, zone: tzinfo) -> Claim:
    """Rebuild an active credit's claim under the rules of ``source``."""
    record = claim.record
    begins, ends = to_epoch_minute(record["shift_start"]), to_epoch_minute(record["shift_end"])
    rules = rules_for_record(record, begins, source, zone)
    check_out = to_epoch_minute(record["check_out_at"])
    start, end = rules.window(claim.check_in, check_out, begins, ends)
    if claim.void:
        end = start
    needed = rules.required_minutes(begins, ends) if rules.minimum_share and not claim.void else 0
    rules_snapshot = rules.to_snapshot(end - start, needed)
    window: Window = {"start": from_epoch_minute(start), "end": from_epoch_minute(end)}
    return replace(
        claim,
        start=start,
        end=end,
        needed=rules_snapshot["needed"],
        terms=rules.terms,
        record={**record, "window": window, "rules": rules_snapshot},
        entry=-1,
        count=ZERO_COUNT,
    )


def _differs(old: Claim, new: Claim) -> bool:
    """Return whether the window or rules differ, ignoring the rules' version label."""
    old_rules, new_rules = ({**claim.record["rules"], "version": ""} for claim in (old, new))
    return (old.start, old.end) != (new.start, new.end) or old_rules != new_rules


def _attendance_ids(claims: list[Claim]) -> frozenset[str]:
    return frozenset(claim.attendance_id for claim in claims)
