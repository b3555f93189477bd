"""The tasks that have a legal deadline."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from functools import partial

from services.hours.context import Context
from services.hours.deadlines.domain import (
    APPROVE,
    CHECK,
    CLOSE,
    DECIDE,
    LONG_DAY,
    OBJECTION,
    Deadline,
)
from services.hours.today.pages import kinds
from shared.language.english import agree
from shared.office.tasks import SOON, Action, Task
from shared.pages import Bilingual, now, t, zone
from shared.pages.words import day, minutes, on_day
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity
from shared.sole_decisions.waivers import is_alone

_KINDS = {
    CLOSE: (kinds.CLOSING, Bilingual("活动结项", "Close the activity")),
    APPROVE: (kinds.BACK_ENTRY, Bilingual("审核补录", "Approve the back-entry")),
    CHECK: (kinds.CORRECTION, Bilingual("核查更正申请", "Check the correction")),
    DECIDE: (kinds.CORRECTION, Bilingual("审核更正申请", "Review the correction")),
    LONG_DAY: (kinds.EXTRA_HOURS, Bilingual("审核超限时长", "Review extra hours")),
    OBJECTION: (kinds.OBJECTION, Bilingual("处理异议", "Review the objection")),
}


def build_deadline_tasks(
    deadlines: Sequence[Deadline], by: Identity, context: Context
) -> Iterator[Task]:
    """Yield a task for each deadline. One that awaits somebody else has no button, and no names."""
    copies = context.store.copies
    ids = {
        key
        for deadline in deadlines
        for key in (deadline.person_id, deadline.record.get("volunteer_id"))
    }
    people = copies.people(filter(None, ids)) if deadlines else {}
    units = (
        copies.organisations({deadline.organisation_id for deadline in deadlines})
        if deadlines
        else {}
    )
    namesakes = Namesakes(people.values())
    names = {key: namesakes.label(row) for key, row in people.items()}
    for deadline in deadlines:
        kind, label = _KINDS[deadline.kind]
        unit = units.get(deadline.organisation_id, {}).get("name")
        title = f"{label}{t('：', ': ')}{deadline.title}"
        is_coordinator = by.reaches("coordinator", deadline.organisation_path)
        href = _href(deadline) if is_coordinator or kind in kinds.ORGANISERS_QUEUES else ""
        actions: Sequence[Action] | None = None
        if deadline.kind == CLOSE:
            name = names.get(deadline.person_id or "")
            details = [name and t(f"负责人 {name}", f"Led by {name}")]
            actions = [Action(t("结项", "Close"), f"{href}/close")]
        elif "batch_id" in deadline.record and deadline.kind == APPROVE:
            count = deadline.record["waiting"]["count"]
            details = [t(f"{count}人次", agree(f"{count} line[s]", count))]
            if not _can_decide(deadline, by, context):
                details.append(t("等待其他同事办理", "Waiting for a colleague"))
                actions = ()
        elif _can_decide(deadline, by, context):
            name = names.get(deadline.record.get("volunteer_id", ""))
            title, details = (_subject(deadline, name), [deadline.title]) if name else (title, [])
            actions = [Action(t("核查", "Check"), href)] if deadline.kind == CHECK else None
        else:
            details = [t("等待其他同事办理", "Waiting for a colleague")]
            actions = ()
        build = partial(
            kind.task, deadline.about, title, *details, unit, href=href, actions=actions
        )
        if _has_just_arrived_late(deadline):
            filed = day(deadline.record["filed_at"])
            note = t(f"{filed}提交时已过法定期限", f"submitted {filed}, after the legal deadline")
            yield build(note, urgency="soon")
        else:
            note = t("已超过法定期限", "past the legal deadline") if deadline.late else ""
            yield build(note, due=deadline.due)


def _can_decide(deadline: Deadline, by: Identity, context: Context) -> bool:
    """Check the caller's role, and that the caller is uninvolved or has no colleague."""
    record = deadline.record
    earlier_stages = (
        decision["by"]
        for decision in record.get("decisions", ())
        if decision["decision"] == "approved" and decision["stage"] != record["stage"]
    )
    involved = {
        *(record.get(name) for name in ("volunteer_id", "filed_by", "by")),
        (record.get("check") or {}).get("by"),
        *(record["recorded_by"] if deadline.kind == LONG_DAY else ()),
        *earlier_stages,
    }
    if deadline.kind == CHECK:
        involved = {record["volunteer_id"]}
    if by.volunteer_id in involved:
        return is_alone(by, deadline.organisation_path, context, [record.get("volunteer_id", "")])
    return by.reaches(deadline.turn, deadline.organisation_path)


def _subject(deadline: Deadline, name: str) -> str:
    record = deadline.record
    if deadline.kind == APPROVE:
        date = day(record["shift_start"])
        return t(f"补录{name} {date} 的时长", f"Back-entry for {name} on {date}")
    if deadline.kind == LONG_DAY:
        held = minutes(record["held"])
        date = on_day(record["date"])
        return t(f"{name} {date} 超出上限 {held}", f"{name} is {held} over the limit on {date}")
    if deadline.kind == OBJECTION:
        return t(f"{name}的时长被提出异议", f"Objection to {name}'s hours")
    return t(f"{name}申请更正时长", f"{name} asks for a correction")


def _has_just_arrived_late(deadline: Deadline) -> bool:
    """Check for a back-entry that was submitted after its deadline, within the last week.

    December's sheet, submitted on 2 January, is not the approver's overdue work until 9 January.
    """
    if deadline.kind != APPROVE:
        return False
    filed_at: datetime = deadline.record["filed_at"]
    return filed_at.astimezone(zone()).date() > deadline.due and now() < filed_at + SOON


def _href(deadline: Deadline) -> str:
    if deadline.kind == CLOSE:
        return f"/organise/{deadline.about}"
    if deadline.kind == APPROVE and "batch_id" in deadline.record:
        return f"{kinds.BACK_ENTRY.href}/batches/{deadline.record['batch_id']}"
    return f"{_KINDS[deadline.kind][0].href}/{deadline.about.replace(':', '/')}"
