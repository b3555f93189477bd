"""Turn pending work that has a legal deadline into tasks for the Today page.

A task is worded for the caller. For example, a coordinator who may approve a back-entry sees
"Back-entry for 王芳 on 4 May" with a Review button. The coordinator who submitted it sees "Approve
the back-entry: Story time" and "Waiting for a colleague", without the name or a button.

A correction is first checked by an organiser (CHECK) and then decided by a coordinator (DECIDE).
LONG_DAY concerns the minutes above the daily limit.

In a ``Deadline``, ``record`` is the pending document and ``about`` its id. ``turn`` is the role
that must act, and ``person_id`` the person in charge, if any.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from services.hours.context import Context
from services.hours.oversight.deadlines.domain import (
    APPROVE,
    CHECK,
    CLOSE,
    DECIDE,
    LONG_DAY,
    OBJECTION,
    Deadline,
)
from services.hours.workspace.today.pages import kinds
from shared.language.english import agree
from shared.office.tasks import SOON, Action, Task
from shared.office.waiting_period import describe_wait
from shared.pages import Bilingual, now, t, zone
from shared.pages.words import day, minutes, on_day
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity
from shared.sole_decisions.waivers import find_wait_end, is_alone

# By kind of deadline: the queue that lists its task, and the start of the task's title.
_KINDS = {
    CLOSE: (kinds.CLOSING, Bilingual("活动结项", "Close the activity")),
    APPROVE: (kinds.BACK_ENTRY, Bilingual("审核补录", "Approve the back-entry")),
    CHECK: (kinds.CORRECTION, Bilingual("核查更正申请", "Check the correction")),
    DECIDE: (kinds.CORRECTION, Bilingual("审核更正申请", "Review the correction")),
    LONG_DAY: (kinds.EXTRA_HOURS, Bilingual("审核超限时长", "Review extra hours")),
    OBJECTION: (kinds.OBJECTION, Bilingual("处理异议", "Review the objection")),
}


class _Wording(NamedTuple):
    """A task's texts and buttons. If ``actions`` is None, the task gets its default button."""

    title: str
    details: Sequence[str | None]
    actions: Sequence[Action] | None


def build_deadline_tasks(
    deadlines: Sequence[Deadline], by: Identity, context: Context
) -> Iterator[Task]:
    """Yield a task for each deadline. One that awaits somebody else has no button, and no names."""
    if not deadlines:
        return
    names = _load_names(deadlines, context)
    organisation_ids = {deadline.organisation_id for deadline in deadlines}
    organisations = context.store.replicas.organisations(organisation_ids)
    for deadline in deadlines:
        kind, _ = _KINDS[deadline.kind]
        organisation = organisations.get(deadline.organisation_id, {}).get("name")
        is_coordinator = by.reaches("coordinator", deadline.organisation_path)
        can_open = is_coordinator or kind in kinds.ORGANISERS_QUEUES
        href = _href(deadline) if can_open else ""
        title, details, actions = _choose_wording(deadline, href, names, by, context)
        build = partial(
            kind.task, deadline.about, title, *details, organisation, href=href, actions=actions
        )
        if _has_just_arrived_late(deadline):
            filed = day(deadline.record["filed_at"])
            note = t(f"{filed}提交时已过法定期限", f"submitted {filed}, after the legal deadline")
            yield build(note, urgency="soon")
        else:
            note = t("已超过法定期限", "past the legal deadline") if deadline.late else ""
            yield build(note, due=deadline.due)


def _load_names(deadlines: Sequence[Deadline], context: Context) -> dict[str, str]:
    """Return the names of the volunteers and people in charge by id, with namesakes told apart."""
    person_ids = {
        key
        for deadline in deadlines
        for key in (deadline.person_id, deadline.record.get("volunteer_id"))
    }
    people = context.store.replicas.people(filter(None, person_ids))
    namesakes = Namesakes(people.values())
    return {key: namesakes.label(person) for key, person in people.items()}


def _choose_wording(
    deadline: Deadline, href: str, names: Mapping[str, str], by: Identity, context: Context
) -> _Wording:
    _, label = _KINDS[deadline.kind]
    title = f"{label}{t('：', ': ')}{deadline.title}"
    if deadline.kind == CLOSE:
        name = names.get(deadline.person_id or "")
        led_by = t(f"负责人 {name}", f"Led by {name}") if name else None
        return _Wording(title, [led_by], [Action(t("结项", "Close"), f"{href}/close")])

    details = []
    is_about_one_person = deadline.kind != APPROVE or _is_single_entry(deadline.record)
    if not is_about_one_person:
        count = deadline.record["waiting"]["count"]
        lines = t(f"{count}人次", agree(f"{count} line[s]", count))
        details.append(lines if count else t("更正活动时间", "New times for a shift"))
    if until := _find_own_wait(deadline, by, context):
        return _Wording(title, [*details, describe_wait(until)], [Action(t("查看", "View"), href)])
    if not _can_decide(deadline, by, context):
        details.append(t("等待其他同事办理", "Waiting for a colleague"))
        return _Wording(title, details, actions=())

    actions = [Action(t("核查", "Check"), href)] if deadline.kind == CHECK else None
    name = names.get(deadline.record.get("volunteer_id", ""))
    if name and is_about_one_person:
        return _Wording(_subject(deadline, name), [deadline.title], actions)
    return _Wording(title, details, actions)


def _is_single_entry(batch: Mapping[str, Any]) -> bool:
    return batch["line_count"] == 1 and "moved_shifts" not in batch


def _find_own_wait(deadline: Deadline, by: Identity, context: Context) -> datetime | None:
    """Return until when a matter of the caller's own waits, because her colleague has just left."""
    record = deadline.record
    beneficiary_id = record.get("filed_by" if record.get("benefits_submitter") else "volunteer_id")
    if beneficiary_id != by.volunteer_id:
        return None
    return find_wait_end(by, deadline.organisation_path, context)


def _can_decide(deadline: Deadline, by: Identity, context: Context) -> bool:
    """Check the caller's role, and that the caller is uninvolved or has no colleague."""
    if by.volunteer_id in _find_involved_ids(deadline):
        volunteer_id = deadline.record.get("volunteer_id", "")
        return is_alone(by, deadline.organisation_path, context, [volunteer_id], for_others=True)
    return by.reaches(deadline.turn, deadline.organisation_path)


def _find_involved_ids(deadline: Deadline) -> set[str | None]:
    """Return the people who should leave this decision to a colleague."""
    record = deadline.record
    if deadline.kind == CHECK:
        return {record["volunteer_id"]}
    involved = {
        record.get("volunteer_id"),  # whose hours they are
        record.get("filed_by"),  # who submitted the back-entry
        record.get("by"),  # who objected
        (record.get("check") or {}).get("by"),  # who checked the correction
    }
    if deadline.kind == LONG_DAY:
        involved.update(record["recorded_by"])
    # Extra hours can need approval at two levels, and one person may not give both.
    for decision in record.get("decisions", ()):
        if decision["decision"] == "approved" and decision["stage"] != record["stage"]:
            involved.add(decision["by"])
    return involved


def _subject(deadline: Deadline, name: str) -> str:
    """Return the title that names the volunteer, for a caller who may decide."""
    record = deadline.record
    if deadline.kind == APPROVE:
        date = day(record["first_start"])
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
    if deadline.kind == APPROVE:
        return f"{kinds.BACK_ENTRY.href}/batches/{deadline.record['batch_id']}"
    return f"{_KINDS[deadline.kind][0].href}/{deadline.about.replace(':', '/')}"
