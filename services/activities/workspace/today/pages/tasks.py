"""List the activities service's tasks for Today, the office's to-do page.

A task is one row, such as "王芳 applied for River clean-up", with a link and perhaps buttons. Its
``parts`` are sub-rows, such as the applicants to one activity. ``is_capped`` means that a query
reached ``_MAX_COUNT``, so there may be more than were counted.

Closing an activity is listed by the hours service, which knows its legal deadline.

``KIND.task(subject id, title, *details, ...)`` builds a task. ``KIND.shorten`` keeps the most
urgent ones and adds a row such as "12 more". ``Action`` takes a label and a URL, and then any
fields to post and a question to confirm. ``Namesakes`` labels people so that equal names can be
told apart.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, counter_id
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.propagation import FlaggedActivity
from services.activities.past.back_entries.views import list_unrecorded_tasks
from services.activities.staffing.duties.views.unconfirmed import Unconfirmed, list_unconfirmed
from services.activities.workspace.today.pages.drafted_shifts import remember_drafted
from services.activities.workspace.today.pages.late_offices import (
    list_late_office_tasks,
    list_remaining,
)
from services.activities.workspace.today.pages.month_steps import MonthEnd, read_month_end
from shared.language.english import agree
from shared.office.import_tasks import list_import_tasks
from shared.office.month_end import MonthStep
from shared.office.task_pages import guard_card
from shared.office.tasks import MAX_PER_KIND, Action, Task, TaskKind
from shared.pages import Bilingual, now, t
from shared.pages.words import when
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity
from shared.time.periods import reported_month

_MAX_COUNT = 200
_MAX_PARTS = 6
_MAX_NAMES = 3
APPLICATION = TaskKind(
    "application",
    Bilingual("报名申请", "Applications"),
    "/office/rosters?status=applied&show=1",
    "person-check",
    is_decision=True,
)
INELIGIBLE = TaskKind(
    "ineligible",
    Bilingual("有人不再符合报名条件的活动", "Activities with ineligible people"),
    "/organise?all=1",
    "person-exclamation",
)
LEADERLESS = TaskKind(
    "person_in_charge",
    Bilingual("需要新负责人的活动", "Activities without a person in charge"),
    "/organise?all=1",
    "flag",
)
UNCONFIRMED_DUTY = TaskKind(
    "unconfirmed_duty",
    Bilingual("尚未确认的值班", "Unconfirmed duties"),
    "/office/schedule/duties",
    "calendar-week",
)
STAND_IN = TaskKind(
    "stand_in",
    Bilingual("正在找替班的人", "Requests for a stand-in"),
    "/office/schedule",
    "people",
)
IMPORT = TaskKind(
    "activity_import",
    Bilingual("活动导入", "Activity import"),
    "/office/activities/import",
    "upload",
)


def list_tasks(by: Identity, *, context: Context, by_activity: bool = False) -> list[Task]:
    """List the tasks of the organisations where the caller is at least an organiser.

    With ``by_activity``, the applications to one activity are the parts of one task, and the
    activities that one person has left are one task, and this month's rotas are not overdue. A
    county also gets a task for each town that is late.
    """
    drafts = list_unconfirmed(by, context=context)
    return _list_tasks(by, drafts, MonthEnd(), context, by_activity=by_activity)


def list_work(by: Identity, *, context: Context) -> tuple[list[Task], Sequence[MonthStep]]:
    """Return the tasks for the Today page, without those that the month's steps replace."""
    drafts = list_unconfirmed(by, context=context)
    month_end = MonthEnd()
    with guard_card("month_end"):
        month_end = read_month_end(by, drafts, context)
    remember_drafted(month_end.drafted_shift_ids.union(*(draft.shift_ids for draft in drafts)))
    return _list_tasks(by, drafts, month_end, context, by_activity=True), month_end.steps


def _list_tasks(
    by: Identity,
    drafts: Sequence[Unconfirmed],
    month_end: MonthEnd,
    context: Context,
    *,
    by_activity: bool,
) -> list[Task]:
    store = context.store
    paths = by.paths("organiser")
    supervised = by.paths("coordinator") if by_activity else []
    awaiting = store.overview.list_awaiting(
        paths, now(), _MAX_COUNT, supervised=supervised, zone=context.zone
    )
    unrecorded = list_remaining(awaiting.unrecorded, awaiting.lower, context)
    flagged = store.sign_up_sync.list_flagged_activities(paths, now(), _MAX_COUNT)
    leaderless = awaiting.leaderless
    other_drafts = (draft for draft in drafts if draft not in month_end.drafts)
    return [
        *_application_tasks(awaiting.applications, by_activity),
        *INELIGIBLE.shorten(map(_ineligible_task, flagged), is_capped=len(flagged) == _MAX_COUNT),
        *LEADERLESS.shorten(
            _successor_tasks(leaderless, context)
            if by_activity
            else map(_leaderless_task, leaderless),
            is_capped=len(leaderless) == _MAX_COUNT,
        ),
        *UNCONFIRMED_DUTY.shorten(map(_duty_task, other_drafts)),
        *list_unrecorded_tasks(
            [row for row in unrecorded if row["shift_id"] not in month_end.shift_ids],
            context,
            is_capped=len(awaiting.unrecorded) == _MAX_COUNT,
            calm_since=reported_month(context.today) if by_activity else None,
        ),
        *list_late_office_tasks(awaiting.lower, context),
        *STAND_IN.shorten(_stand_in_tasks(awaiting.offered, context)),
        *list_import_tasks(IMPORT, "activities", by, store.database),
    ]


def _group_by_decision(rows: Iterable[SignUp]) -> Iterable[list[SignUp]]:
    """Group the sign-ups that one decision covers: a course's lessons, or a family."""
    groups: dict[tuple[str, str], list[SignUp]] = {}
    for row in rows:
        if get_credit_type(row) == TRAINING:
            key = row["activity_id"], row["volunteer_id"]
        else:
            key = row["shift_id"], row.get("guardian_id") or row["volunteer_id"]
        groups.setdefault(key, []).append(row)
    return groups.values()


def _application_tasks(rows: Sequence[SignUp], by_activity: bool) -> list[Task]:
    """Build the first ``MAX_PER_KIND`` tasks and count the rest. ``rows`` come soonest first."""
    namesakes = Namesakes(rows)
    # Each value becomes one task. It lists decisions, each with the sign-ups that it covers.
    lines: dict[str, list[list[SignUp]]] = {}
    for group in _group_by_decision(rows):
        key = group[0]["activity_id"] if by_activity else group[0]["_id"]
        lines.setdefault(key, []).append(group)
    is_capped = len(rows) == _MAX_COUNT
    tasks = (
        _activity_task(groups, namesakes, is_capped=is_capped)
        if groups[1:]
        else _application_task(groups[0], namesakes)
        for groups in [*lines.values()][:MAX_PER_KIND]
    )
    return APPLICATION.shorten(tasks, total=len(lines), is_capped=is_capped)


def _activity_task(
    groups: Sequence[list[SignUp]], namesakes: Namesakes, *, is_capped: bool
) -> Task:
    parts = [
        replace(_application_task(group, namesakes), title=_join(map(namesakes.label, group)))
        for group in groups[:_MAX_PARTS]
    ]
    first = groups[0][0]
    people = {row["volunteer_id"]: row for group in groups for row in group}
    title = first["activity_title"]
    count = f"{len(people)}{'+' if is_capped else ''}"
    names = t("、", ", ").join([row["name"] for row in people.values()][:_MAX_NAMES])
    applicants = agree(f"{count} [person|people]", len(people))
    task = APPLICATION.task(
        first["activity_id"],
        t(f"{count}人申请参加“{title}”", f"{applicants} applied for {title}"),
        when(first["start"]),
        t(f"{names}等", f"{names} and others") if len(people) > _MAX_NAMES else names,
        href=parts[0].href,
        actions=[Action(t("查看全部申请", "See all applications"), parts[0].href)],
        due=first["start"],
    )
    return replace(task, parts=parts)


def _join(names: Iterable[str]) -> str:
    return t("、", ", ").join(dict.fromkeys(names))


def _application_task(group: Sequence[SignUp], namesakes: Namesakes) -> Task:
    row = group[0]
    page = f"/organise/{group[0]['activity_id']}"
    names = _join(map(namesakes.label, group))
    title = row["activity_title"]
    chosen = {"people": row["_id"], "pending": row["_id"]}
    accept = Action(t("通过", "Accept"), f"{page}/decide", {**chosen, "verdict": "accept"})
    decline = Action(
        t("不通过", "Decline"),
        f"{page}/decide",
        {**chosen, "verdict": "decline"},
        t(f"确定不通过{names}的报名？系统会通知本人。", f"Decline {names}? They will be notified."),
    )
    # ``unmet`` lists the requirements that an applicant no longer meets. Her task then gets only
    # the default button, which opens the activity.
    is_eligible = not any(member.get("unmet") for member in group)
    return APPLICATION.task(
        row["_id"],
        t(f"{names} 申请参加“{title}”", f"{names} applied for {title}"),
        when(row["start"]),
        row["role"],
        None if is_eligible else t("不再符合报名条件", "no longer eligible"),
        href=f"{page}?status=applied#people",
        actions=[accept, decline] if is_eligible else None,
        due=row["start"],
    )


def _ineligible_task(activity: FlaggedActivity) -> Task:
    title = activity.title
    count = activity.people
    people = agree(f"{count} [person is|people are] no longer eligible", count)
    return INELIGIBLE.task(
        activity.activity_id,
        t(f"“{title}”有 {count} 人不再符合报名条件", f"{title}: {people}"),
        when(activity.start),
        href=f"/organise/{activity.activity_id}?tab=people",
        due=activity.start,
    )


def _duty_task(duty: Unconfirmed) -> Task:
    title = duty.title
    count = duty.seats
    changes = agree(f"{count} [change is|changes are] not confirmed", count)
    return UNCONFIRMED_DUTY.task(
        duty.duty_id,
        t(
            f"“{title}”未来两周有 {count} 人次的排班尚未确认",
            f"{title}: {changes} for the next two weeks",
        ),
        when(duty.start),
        href=f"{UNCONFIRMED_DUTY.href}/{duty.duty_id}?month={duty.start:%Y-%m}",
        due=duty.start,
    )


def _stand_in_tasks(rows: Sequence[SignUp], context: Context) -> Iterator[Task]:
    """Yield a task for each sign-up whose volunteer seeks a stand-in.

    A duty's or series' request leads to its month, with the people who could take over.
    """
    ids = {row["activity_id"] for row in rows}
    activities = context.store.activities.get_many(ids) if ids else {}
    namesakes = Namesakes(rows)
    for row in rows:
        href = f"/organise/{row['activity_id']}?tab=people"
        if series_id := activities[row["activity_id"]].get("series"):
            month = f"{row['start'].astimezone(context.zone):%Y-%m}"
            # Open the schedule's editor on this role and person. Series share the duties' URL.
            seat = (
                f"cell={counter_id(row['shift_id'], row['role_id'])}&person={row['volunteer_id']}"
            )
            href = f"{UNCONFIRMED_DUTY.href}/{series_id}?month={month}&{seat}&mode=replace#editor"
        name = namesakes.label(row)
        title = row["activity_title"]
        yield STAND_IN.task(
            row["_id"],
            t(f"{name} 正在为“{title}”找替班", f"{name} seeks a stand-in for {title}"),
            when(row["start"]),
            href=href,
            due=row["start"],
        )


def _successor_tasks(activities: Sequence[Activity], context: Context) -> Iterator[Task]:
    """Yield one task for each person's activities, because one page hands over all of them."""
    by_person: dict[str, list[Activity]] = {}
    for activity in activities:
        by_person.setdefault(activity["person_in_charge_id"], []).append(activity)
    people = context.store.people.get_many(by_person)
    for person_id, own in by_person.items():
        task = _leaderless_task(own[0])
        if len(own) > 1 and person_id in people:
            name = people[person_id]["name"]
            title = t(
                f"{name}负责的 {len(own)} 个活动需要新的负责人",
                f"{len(own)} activities led by {name} need a new person in charge",
            )
            task = replace(task, title=title, href=f"/organise/in-charge/{person_id}")
        yield task


def _leaderless_task(activity: Activity) -> Task:
    shifts = (row for row in activity["shifts"] if row["cancelled"] is None and row["end"] > now())
    start = min((shift["start"] for shift in shifts), default=None)
    title = activity["title"]
    return LEADERLESS.task(
        activity["_id"],
        t(f"“{title}”需要新的负责人", f"{title} needs a new person in charge"),
        when(start) if start else None,
        href=f"/organise/{activity['_id']}",
        actions=[
            Action(t("移交", "Hand over"), f"/organise/in-charge/{activity['person_in_charge_id']}")
        ],
        due=start,
    )
