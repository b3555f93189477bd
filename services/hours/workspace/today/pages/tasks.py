"""Build the hours service's tasks for Today (the office's to-do list) and for "To review".

A queue is one kind of pending decision, such as back-entries or star rating requests. A task has no
button if the caller is involved and must leave it to a colleague. ``is_alone`` lifts that rule
where no colleague could decide.

Two limits share a name. ``MAX_PER_KIND`` (200) is how many records of a queue are loaded, and
``shared_tasks.MAX_PER_KIND`` (10) is how many of them Today lists.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date, timedelta
from typing import NamedTuple

from services.hours.benefits.certificates.store.signatories import find_signatories, ids_to_root
from services.hours.benefits.recognition.cases.stars import STARS
from services.hours.context import Context
from services.hours.core.held_hours.store import COLLECTION as HELD_ATTENDANCES
from services.hours.core.held_hours.store import OWN_WITNESS
from services.hours.core.rules.views import find_undecided_upgrade, rules_to_confirm
from services.hours.core.time_credits.cases import FREEZES
from services.hours.oversight.anomalies.domain.explanations import KINDS_THAT_DECIDE_HOURS
from services.hours.oversight.anomalies.domain.subjects import is_subject
from services.hours.oversight.anomalies.operations import can_review
from services.hours.oversight.anomalies.pages import ANOMALY_LABELS
from services.hours.oversight.anomalies.store import read_open_findings
from services.hours.oversight.deadlines.domain import CLOSE, Deadline
from services.hours.oversight.deadlines.views import MAX_PER_KIND, calendar_warning, load_deadlines
from services.hours.oversight.organisation_transfers.cases.transfers import TRANSFERS
from services.hours.workspace.today.pages import kinds
from services.hours.workspace.today.pages.deadlines import build_deadline_tasks
from services.hours.workspace.today.pages.month_steps import list_month_steps
from services.hours.workspace.today.pages.own_witness import build_own_witness_tasks
from shared.cases import CaseRepository, CaseType, CaseView
from shared.health.checks import CONTACT
from shared.health.store import load_report
from shared.office import tasks as shared_tasks
from shared.office.month_end import MonthStep
from shared.office.task_lists import is_overdue
from shared.office.task_pages import guard_card
from shared.office.tasks import Action, Task, TaskKind
from shared.office.waiting_period import describe_wait
from shared.pages import now, t
from shared.pages.words import day, on_day, stars
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity, is_root_administrator
from shared.sole_decisions.waivers import find_wait_end, is_alone
from shared.storage.mongo import Document
from shared.time.clock import system_clock
from shared.web.problems import language


class Queues(NamedTuple):
    """The first 200 tasks of each queue. ``warning`` reports a missing holiday schedule."""

    tasks: list[Task]
    warning: str | None


def list_tasks(by: Identity, *, context: Context) -> list[Task]:
    """List the caller's tasks for Today. A colleague's appears once it is overdue."""
    deadlines, calendar = load_deadlines(by.paths("organiser"), context, now())
    warning = calendar_warning(deadlines, calendar, language())
    # A county can have hundreds of activities to close, so only those that are listed are worded.
    closings = [deadline for deadline in deadlines if deadline.kind == CLOSE]
    others = [deadline for deadline in deadlines if deadline.kind != CLOSE]
    tasks = _build_tasks([*closings[: shared_tasks.MAX_PER_KIND], *others], by, context)
    own = [task for task in tasks if task.actions or is_overdue(task)]
    listed = shorten_queues(own, tasks, shared_tasks.MAX_PER_KIND, closings=len(closings))
    if is_root_administrator(by):
        listed += _server_tasks(context)
    if warning and is_root_administrator(by):  # nobody else can enter the schedule
        title = t("节假日安排尚未录入", "The holiday schedule is missing")
        kind = kinds.CALENDAR
        listed.append(kind.task("", title, warning, href=kind.href, urgency="advice"))
    # If a migration made hours need an ID number, the office is asked once whether they should.
    if top_id := find_undecided_upgrade(by, context=context):
        listed.append(_identity_rule_task(top_id))
    listed += _signatory_tasks(by, context)
    return listed


def list_work(by: Identity, *, context: Context) -> tuple[list[Task], list[MonthStep]]:
    """Return the tasks and the month's steps for the Today page."""
    steps = []
    with guard_card("month_end"):
        steps = list_month_steps(by, context=context)
    return list_tasks(by, context=context), steps


def _server_tasks(context: Context) -> Iterator[Task]:
    """Yield a task for server faults, and one if fault messages may reach no administrator."""
    kind = kinds.SYSTEM_STATUS
    checks = load_report(context.store.database, system_clock()).checks
    if faults := [
        str(check.title) for check in checks if check.is_fault and check.is_server_matter
    ]:
        yield kind.task(
            "server",
            t("请联系运维人员检查服务器", "Ask whoever runs the server to check it"),
            t("有问题的项目：", "Needs attention: ") + t("、", ", ").join(faults),
            href=kind.href,
            actions=[Action(t("查看详情", "See details"), kind.href)],
            due=now().astimezone(context.zone).date(),
        )
    if any(check.name == CONTACT and check.status != "ok" for check in checks):
        href = f"{kind.href}#check-{CONTACT}"
        yield kind.task(
            CONTACT,
            t("设置故障通知", "Set up fault messages"),
            t(
                "系统出现故障时，您可能收不到通知",
                "You may not get a message if the system has a fault",
            ),
            href=href,
            actions=[Action(t("去设置", "Set up"), href)],
            urgency="advice",
        )


def _signatory_tasks(by: Identity, context: Context) -> Iterator[Task]:
    """Yield a task if a signatory of the caller's highest organisation has left."""
    path = min(by.paths("coordinator"), key=len, default="")
    signatories = find_signatories(path, context.store) if path else None
    if signatories and signatories.outdated_fields:
        href = f"{kinds.SIGNATORIES.href}?organisation_id={ids_to_root(path)[0]}#signatories"
        yield kinds.SIGNATORIES.task(
            "",
            t("服务证明现在由谁签发？", "Who signs certificates now?"),
            t("原签发人已离任，暂不能开具证明", "A signatory has left, so none can be issued"),
            href=href,
            actions=[Action(t("设置签发人", "Set signatories"), href)],
        )


def _identity_rule_task(organisation_id: str) -> Task:
    kind = kinds.IDENTITY_RULE
    change = f"{kind.href}/change?organisation_id={organisation_id}&key=identity_required"
    keep = f"{kind.href}/keep-identity-rule"
    return kind.task(
        "",
        t("没有证件号码的人，是否也计入时长？", "Credit people who have no ID number?"),
        t(
            "目前未登记证件的人暂不计时长；修改规则后，暂缓的时长将自动补计",
            "Hours are on hold until a person has an ID number. Change the rule to credit them",
        ),
        href=change,
        actions=[
            Action(t("修改规则", "Change the rule"), change),
            Action(t("保持不变", "Keep it"), keep, {"organisation_id": organisation_id}),
        ],
    )


def load_queues(by: Identity, context: Context) -> Queues:
    deadlines, calendar = load_deadlines(by.paths("organiser"), context, now())
    warning = calendar_warning(deadlines, calendar, language())
    return Queues(_build_tasks(deadlines, by, context), warning)


def _build_tasks(deadlines: list[Deadline], by: Identity, context: Context) -> list[Task]:
    tasks = [*build_deadline_tasks(deadlines, by, context)]
    # These queues are mostly empty in the whole installation, which one query finds out.
    in_use, findings = context.store.pending_tasks.read_rare_queues(
        {
            # Hours on hold because the volunteer recorded her own attendance.
            HELD_ATTENDANCES: OWN_WITNESS,
            STARS.collection: STARS.state_filter(STARS.initial_state),
            TRANSFERS.collection: TRANSFERS.state_filter(TRANSFERS.initial_state),
        },
        read_open_findings(by.paths("coordinator"), MAX_PER_KIND),
    )
    if HELD_ATTENDANCES in in_use:
        tasks += build_own_witness_tasks(by, context)
    if by.has("coordinator"):
        tasks += _anomaly_tasks(findings, by, context)
        if STARS.collection in in_use:
            tasks += _case_tasks(kinds.STAR, STARS, _star_title, by, context)
        if TRANSFERS.collection in in_use:
            tasks += _case_tasks(kinds.TRANSFER, TRANSFERS, _transfer_title, by, context)
        tasks += _rule_tasks(by, context)
    return tasks


def list_frozen_wallets(by: Identity, context: Context) -> Iterable[Task]:
    """List the frozen wallets. Today leaves them out, because a freeze need not be ended."""
    if not by.has("coordinator"):
        return []
    return _case_tasks(kinds.FREEZE, FREEZES, _freeze_title, by, context)


def shorten_queues(
    chosen: list[Task], loaded: list[Task], limit: int, *, closings: int | None = None
) -> list[Task]:
    """Limit each queue's share of ``chosen``, which is a selection of the ``loaded`` tasks.

    ``closings`` is the number of activities to close, if only the first of them were loaded.

    Each queue keeps its ``limit`` most urgent tasks, followed by one line that counts the rest.
    """
    lines = []
    for kind in kinds.ALL_QUEUES:
        total = closings if kind is kinds.CLOSING else None
        # If loading stopped at the limit, the queue may hold more tasks than are counted.
        is_capped = (total or sum(task.kind == kind.name for task in loaded)) >= MAX_PER_KIND
        own = (task for task in chosen if task.kind == kind.name)
        lines += kind.shorten(own, limit, total=total, is_capped=is_capped)
    return lines


def _anomaly_tasks(findings: list[Document], by: Identity, context: Context) -> Iterator[Task]:
    if not findings:
        return
    own_ids = context.store.replicas.profile_ids(by.volunteer_id)
    findings = [finding for finding in findings if not is_subject(finding, own_ids)]
    ids = {finding["organisation_id"] for finding in findings}
    units = context.store.replicas.organisations(ids) if ids else {}
    for finding in reversed(findings):
        href = f"{kinds.ANOMALY.href}/{finding['_id']}"
        is_involved = not can_review(finding, by, context)
        actions = [Action(t("核实", "Review"), href)]
        if finding["kind"] not in KINDS_THAT_DECIDE_HOURS:  # those need their evidence
            actions.append(Action(t("排除", "Dismiss"), href, {"form": "dismiss"}))
        yield kinds.ANOMALY.task(
            finding["_id"],
            t("异常线索：", "Anomaly: ") + str(ANOMALY_LABELS[finding["kind"]]),
            units.get(finding["organisation_id"], {}).get("name"),
            day(finding["found_at"]),
            t("等待其他同事办理", "Waiting for a colleague") if is_involved else None,
            href=href,
            actions=() if is_involved else actions,
        )


def _case_tasks(
    kind: TaskKind,
    case_type: CaseType,
    title: Callable[[CaseView, str], str],
    by: Identity,
    context: Context,
) -> Iterator[Task]:
    """Yield a task for each case that is still in its first state, the oldest first.

    ``title`` receives the case and the volunteer's name. ``actions=()`` removes a task's button,
    whereas None gives it the default one.
    """
    repository = CaseRepository(case_type, context)
    cases = repository.page(by=by, state=case_type.initial_state, limit=MAX_PER_KIND)["items"]
    people = (
        context.store.replicas.people({case["volunteer_id"] for case in cases}) if cases else {}
    )
    namesakes = Namesakes(people.values())
    for case in reversed(cases):
        person = people.get(case["volunteer_id"], {})
        href = f"{kind.href}/{case_type.id_of(case)}"
        obstacle = ""
        actions: Sequence[Action] | None = None
        if case["volunteer_id"] == by.volunteer_id:
            path = case_type.organisation.current_path(case, context)
            if obstacle := describe_wait(find_wait_end(by, path, context)):
                actions = [Action(t("查看", "View"), href)]
            elif not is_alone(by, path, context):
                obstacle = t("等待其他同事办理", "Waiting for a colleague")
                actions = ()
        yield kind.task(
            case["_id"],
            title(case, person.get("name") or t("（未知）", "(unknown)")),
            namesakes.number(person),
            day(case["at"]),
            obstacle,
            href=href,
            actions=actions,
        )


def _star_title(case: CaseView, name: str) -> str:
    rating = stars(case["star"])
    return t(f"{name}申请{rating}", f"{name} asks for a {rating} rating")


def _transfer_title(_: CaseView, name: str) -> str:
    return t(f"{name}申请转入", f"{name} asks to transfer in")


def _freeze_title(_: CaseView, name: str) -> str:
    return t(f"{name}的时间币已冻结", f"{name}'s wallet is frozen")


def _rule_tasks(by: Identity, context: Context) -> Iterator[Task]:
    """Yield the rule changes to confirm. Each lapses when its first day begins."""
    for row in rules_to_confirm(by, context=context):
        # ``units`` maps organisation ids to names, and ``people`` maps ids to profiles.
        unit = row["units"].get(row["organisation_id"], "")
        start = on_day(row["from"])
        yield kinds.RULE_CHANGE.task(
            row["_id"],
            t(f"确认{unit}的计时规则变更", f"Confirm the rule change of {unit}"),
            row["people"].get(row["by"], {}).get("name"),
            t(f"{start} 起生效", f"from {start}"),
            href=f"/office/rules/rows/{row['_id']}",
            due=date.fromisoformat(row["from"]) - timedelta(days=1),
        )
