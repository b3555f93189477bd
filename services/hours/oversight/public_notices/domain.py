"""Public notice batches, one per ledger block and organisation, and the errors of objections.

Credited hours are open to members' objections for some working days (usually at least 3) before
they become final. They appear in the service record at once, but earn time credits only when final.

With 3 working days, hours credited on the Monday of an ordinary week are final at the end of
Thursday.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, time, timedelta, tzinfo
from typing import Any, TypedDict

from services.hours.core.ledger.domain.blocks import Block
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.visits import is_visit
from services.hours.core.rules.domain.book import Source
from shared.refusal import Conflict, Forbidden, NotFound
from shared.time.working_days import WorkingDays

JOURNALS_PER_GROUP = 500

Batch = dict[str, Any]
"""{_id, organisation_id, organisation_path, at, lines: [{journal_id, volunteer_id, held}]} and the
fields of ``Deadline``; ``held`` is the number of open objections to the line. Visits go in
``unlisted`` batches, which nobody sees and which are due at once: a coordinator has confirmed them.
"""


class NotInNotice(Conflict):
    zh = "这条时长不在公示期内，不能提出异议；如有疑问，请向组织反映。"
    en = "This entry is not on public notice. Contact the organisation if you have a concern."


class NotOfTheOrganisation(Forbidden):
    zh = "只有该组织及其上级、下级组织的成员可以提出异议。"
    en = "Only members of this organisation or its parent and sub-organisations can object."


class OwnLine(Forbidden):
    zh = "您自己的时长有误的，请在“时长明细”中打开该记录，点“申请更正”。"
    en = "To change your own hours, request a correction."


class NoSuchObjection(NotFound):
    zh = "未找到该异议。"
    en = "Objection not found."


class ObjectionDecided(Conflict):
    zh = "这条异议已有处理结果。"
    en = "This objection has already been decided."


class ObjectionPending(Conflict):
    zh = "您对这条时长的异议还在处理中，这次填写的内容没有保存。如有补充，请联系妇联干部。"
    en = (
        "Your earlier objection to this entry is still pending, so this text was not saved. "
        "To add to it, contact a coordinator."
    )


class ObjectionRepeated(Conflict):
    zh = "您已用同样的理由提出过异议，并已有处理结果。如有新的情况，请写明后再提交。"
    en = "Your objection with this reason has been decided. To object again, say what is new."


class EntryChangedSince(Conflict):
    zh = "这条时长在异议提出后已更正或冲销，不能在这里改时间。请在活动页核对现在的记录。"
    en = (
        "This entry has been corrected or reversed since the objection, so its times cannot be set "
        "here. Check the present record on the activity's page."
    )


class NeedsAnotherPerson(Forbidden):
    zh = "提出异议、登记或获得该时长的人不能处理这条异议，请由另一位妇联干部处理。"
    en = (
        "You cannot review an objection if you raised it, or recorded or received the "
        "hours. Ask another coordinator."
    )


class Deadline(TypedDict):
    """The end of a notice, with the length and the calendar fingerprint it was computed from.

    If the calendar of working days changes, its fingerprint no longer matches, and a job computes
    ``due`` again.
    """

    due: datetime
    notice_days: int
    calendar: str


def group_blocks(blocks: list[Block]) -> Iterator[list[Block]]:
    """Group consecutive blocks to share round trips: live check-outs leave many small ones."""
    group = []
    size = 0
    for block in blocks:
        group.append(block)
        size += block["count"]
        if size >= JOURNALS_PER_GROUP or block is blocks[-1]:
            yield group
            group = []
            size = 0


def build_notices(
    blocks: list[Block],
    contents: list[list[Journal]],
    rules: Source,
    days: WorkingDays,
    zone: tzinfo,
) -> Iterator[Batch]:
    """Build the notices for each block's credits, except those reversed in it or only moved."""
    for block, journals in zip(blocks, contents, strict=True):
        reversed_ids = {row["reverses"] for row in journals if row["kind"] == "reversal"}
        fresh = (row for row in journals if not (row["_id"] in reversed_ids or "continues" in row))
        yield from build_batches(block, fresh, rules, days, zone)


def build_batches(
    block: Mapping[str, Any],
    journals: Iterable[Journal],
    rules: Source,
    days: WorkingDays,
    zone: tzinfo,
) -> list[Batch]:
    """Return one batch per organisation for a block's credits, skipping zero-minute credits."""
    # Keyed by (organisation id, whether these are visits to families).
    lines_by_organisation: defaultdict[tuple[str, bool], list[dict[str, Any]]] = defaultdict(list)
    paths = {}  # if the organisation has moved, its credits differ in path: the last one counts
    for journal in journals:
        # A journal's first line has the volunteer's minutes.
        if journal["kind"] == "credit" and journal["lines"][0]["minutes"] > 0:
            line = {
                "journal_id": journal["_id"],
                "volunteer_id": journal["volunteer_id"],
                "held": 0,
            }
            paths[journal["organisation_id"]] = journal["organisation_path"]
            lines_by_organisation[journal["organisation_id"], is_visit(journal)].append(line)
    batches = [
        {
            "_id": f"{block['_id']}:{organisation_id}" + (":visits" if unlisted else ""),
            "organisation_id": organisation_id,
            "organisation_path": paths[organisation_id],
            "at": block["at"],
            "lines": lines,
            **({"unlisted": True, "notice_days": 0} if unlisted else {}),
        }
        for (organisation_id, unlisted), lines in lines_by_organisation.items()
    ]
    return [{**batch, **compute_deadline(batch, rules, days, zone)} for batch in batches]


def compute_deadline(batch: Batch, rules: Source, days: WorkingDays, zone: tzinfo) -> Deadline:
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


def weighted_minutes(credit: Journal, rules: Source, zone: tzinfo) -> int:
    """Return the time credits earned by a final credit, rounded down to whole minutes.

    The weight of the activity kind on the date of the shift applies. It is a percentage: at 150,
    an hour earns 90 minutes of time credits, the currency for rewards.
    """
    day = credit["shift_start"].astimezone(zone).date()
    weights = rules.rules_for(credit["organisation_path"], day).weights
    minutes: int = credit["lines"][0]["minutes"]
    return minutes * weights.get(credit["activity_kind"], 100) // 100
