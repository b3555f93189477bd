"""The tasks that have a legal deadline."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from functools import partial

from services.hours.context import Context
from services.hours.deadlines.domain import APPROVE, CHECK, CLOSE, DECIDE, LONG_DAY, OBJECTION, Duty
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


def build_duty_tasks(duties: Sequence[Duty], by: Identity, context: Context) -> Iterator[Task]:
    """Yield a task for each duty. One that awaits somebody else has no button, and no names."""
    copies = context.store.copies
    ids = {key for duty in duties for key in (duty.person_id, duty.record.get("volunteer_id"))}
    people = copies.people(filter(None, ids)) if duties else {}
    units = copies.organisations({duty.organisation_id for duty in duties}) if duties else {}
    namesakes = Namesakes(people.values())
    names = {key: namesakes.label(row) for key, row in people.items()}
    for duty in duties:
        (kind, label), unit = _KINDS[duty.kind], units.get(duty.organisation_id, {}).get("name")
        title = f"{label}{t('：', ': ')}{duty.title}"
        is_coordinator = by.reaches("coordinator", duty.organisation_path)
        href = _href(duty) if is_coordinator or kind in kinds.ORGANISERS_QUEUES else ""
        actions: Sequence[Action] | None = None
        if duty.kind == CLOSE:
            name = names.get(duty.person_id or "")
            details = [name and t(f"负责人 {name}", f"Led by {name}")]
            actions = [Action(t("结项", "Close"), f"{href}/close")]
        elif "batch_id" in duty.record and duty.kind == APPROVE:
            count = duty.record["waiting"]["count"]
            details = [t(f"{count}人次", agree(f"{count} line[s]", count))]
            if not _can_decide(duty, by, context):
                details.append(t("等待其他同事办理", "Waiting for a colleague"))
                actions = ()
        elif _can_decide(duty, by, context):
            name = names.get(duty.record.get("volunteer_id", ""))
            title, details = (_subject(duty, name), [duty.title]) if name else (title, [])
            actions = [Action(t("核查", "Check"), href)] if duty.kind == CHECK else None
        else:
            details = [t("等待其他同事办理", "Waiting for a colleague")]
            actions = ()
        build = partial(kind.task, duty.about, title, *details, unit, href=href, actions=actions)
        if _has_just_arrived_late(duty):
            filed = day(duty.record["filed_at"])
            note = t(f"{filed}提交时已过法定期限", f"submitted {filed}, after the legal deadline")
            yield build(note, urgency="soon")
        else:
            note = t("已超过法定期限", "past the legal deadline") if duty.late else ""
            yield build(note, due=duty.due)


def _can_decide(duty: Duty, by: Identity, context: Context) -> bool:
    """Check the caller's role, and that the caller is uninvolved or has no colleague."""
    record = duty.record
    earlier_stages = (
        decision["by"]
        for decision in record.get("decisions", ())
        if decision["decision"] == "approved" and decision["stage"] != record["stage"]
    )
    involved = {
        *(record.get(name) for name in ("volunteer_id", "filed_by", "by")),
        (record.get("check") or {}).get("by"),
        *(record["recorded_by"] if duty.kind == LONG_DAY else ()),
        *earlier_stages,
    }
    if duty.kind == CHECK:
        involved = {record["volunteer_id"]}
    if by.volunteer_id in involved:
        return is_alone(by, duty.organisation_path, context, [record.get("volunteer_id", "")])
    return by.reaches(duty.turn, duty.organisation_path)


def _subject(duty: Duty, name: str) -> str:
    record = duty.record
    if duty.kind == APPROVE:
        date = day(record["shift_start"])
        return t(f"补录{name} {date} 的时长", f"Back-entry for {name} on {date}")
    if duty.kind == LONG_DAY:
        held = minutes(record["held"])
        date = on_day(record["date"])
        return t(f"{name} {date} 超出上限 {held}", f"{name} is {held} over the limit on {date}")
    if duty.kind == OBJECTION:
        return t(f"{name}的时长被提出异议", f"Objection to {name}'s hours")
    return t(f"{name}申请更正时长", f"{name} asks for a correction")


def _has_just_arrived_late(duty: Duty) -> bool:
    """Check for a back-entry that was submitted after its deadline, within the last week.

    December's sheet, submitted on 2 January, is not the approver's overdue work until 9 January.
    """
    if duty.kind != APPROVE:
        return False
    filed_at: datetime = duty.record["filed_at"]
    return filed_at.astimezone(zone()).date() > duty.due and now() < filed_at + SOON


def _href(duty: Duty) -> str:
    if duty.kind == CLOSE:
        return f"/organise/{duty.about}"
    if duty.kind == APPROVE and "batch_id" in duty.record:
        return f"{kinds.BACK_ENTRY.href}/batches/{duty.record['batch_id']}"
    return f"{_KINDS[duty.kind][0].href}/{duty.about.replace(':', '/')}"
