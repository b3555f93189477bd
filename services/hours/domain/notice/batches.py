"""Public notice: credits of one block and organisation stand in it together, as a batch.

Practice: credited hours are shown to the members for some working days before they become final,
and whoever knows better objects (at least 3 working days). Only what is final earns
time currency; the service record has it at once.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime, time, timedelta, tzinfo
from typing import Any, TypedDict

from services.hours.domain.notice.working_days import WorkingDays
from services.hours.domain.rules import Source

Batch = dict[str, Any]
"""{_id, organisation_id, organisation_path, at, lines: [{journal_id, volunteer_id, held}]} and
the fields of ``Deadline``; ``held``: how many open objections hold the line."""


class Deadline(TypedDict):
    """The end of a notice, with the length and the calendar fingerprint it was computed from."""

    due: datetime
    notice_days: int
    calendar: str


def batches_of(
    block: Mapping[str, Any],
    journals: Iterable[Mapping[str, Any]],
    rules: Source,
    days: WorkingDays,
    zone: tzinfo,
) -> list[Batch]:
    """The batches of the credits on a block, one for each organisation; there is nothing to
    say of a credit of nothing."""
    found: defaultdict[tuple[str, str], list[dict[str, Any]]] = defaultdict(list)
    for one in journals:
        if one["kind"] == "credit" and one["lines"][0]["minutes"] > 0:
            line = {"journal_id": one["_id"], "volunteer_id": one["volunteer_id"], "held": 0}
            found[one["organisation_id"], one["organisation_path"]].append(line)
    batches = [
        {
            "_id": f"{block['_id']}:{organisation_id}",
            "organisation_id": organisation_id,
            "organisation_path": path,
            "at": block["at"],
            "lines": lines,
        }
        for (organisation_id, path), lines in found.items()
    ]
    return [{**batch, **deadline_of(batch, rules, days, zone)} for batch in batches]


def deadline_of(batch: Batch, rules: Source, days: WorkingDays, zone: tzinfo) -> Deadline:
    """Compute when a batch becomes final: at the end of its last working day in local time, or
    at once where there is no notice. A batch keeps the notice length it was opened with."""
    due = batch["at"]
    opened = due.astimezone(zone).date()
    length = batch.get("notice_days")
    if length is None:
        length = rules.rules_for(batch["organisation_path"], opened).notice_days
    if length:
        due = datetime.combine(days.after(opened, length) + timedelta(days=1), time(), zone)
    return {"due": due, "notice_days": length, "calendar": days.fingerprint()}


def earns(credit: Mapping[str, Any], rules: Source, zone: tzinfo) -> int:
    """Minutes of time currency that a final credit is worth, by the weight of its kind of
    activity on the day of the shift; parts of a minute are cut off."""
    day = credit["shift_start"].astimezone(zone).date()
    weights = rules.rules_for(credit["organisation_path"], day).weights
    minutes: int = credit["lines"][0]["minutes"]
    return minutes * weights.get(credit["activity_kind"], 100) // 100
