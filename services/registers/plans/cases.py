"""Plan items (工作事项), copying last year's plan, and assigning an item to lower organisations."""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.figures.views.figures import figure_page_url
from services.registers.forms.cases.options import (
    OFFICE_RECORD,
    ORGANISATION_FIELD,
    cancel_transition,
    publish_change,
    reopen_transition,
)
from services.registers.plans.domain import (
    TARGETS,
    HandedDown,
    NobodyChosen,
    NotBelow,
    NothingToCopy,
    split_targets,
    validate_months,
)
from services.registers.plans.store import copy_id, position_of
from services.registers.plans.views import progress_below, progress_of
from shared.cases import (
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    CaseView,
    DetailRow,
    PageAction,
    Record,
    Transition,
)
from shared.ids import id_from
from shared.pages import t
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry
from shared.web import current


def _on_save(change: CaseChange) -> None:
    """Validate the months, default the owner and publish the change. Raises EndMonthBeforeStart."""
    record = change.record
    validate_months(record["first_month"], record["last_month"])
    record["owner_id"] = record["owner_id"] or record["by"]
    publish_change(change, TASKS, year=record["year"])


def _detail_actions(record: Record, context: Context) -> list[PageAction]:
    may_assign = current().reaches("coordinator", record["organisation_path"])
    assign = PageAction(
        t("下达给下级", "Assign item"), f"/desk/plan/items/{record['_id']}/hand-down"
    )
    return [assign] if may_assign and record["status"] == "open" else []


def _detail_rows(record: Record, context: Context) -> list[DetailRow]:
    """Return detail rows for the item's progress and related links."""
    by = current()
    results = progress_of(dict(record), by=by, context=context)
    details = [
        DetailRow(
            t(target.zh, target.en[:1].upper() + target.en[1:]),
            f"{progress.reached:,} / {progress.wanted:,}",
            figure_page_url(progress.lines)
            if by.reaches("coordinator", record["organisation_path"])
            else "",
        )
        for progress in results
        for target in [TARGETS[progress.name]]
    ]
    details += [
        DetailRow(
            t(f"{target.zh}完成率", f"Completion: {target.en}"),
            f"{progress.percent:g}%"
            + (
                t(f"，尚差{progress.remaining}{target.unit}", f", {progress.remaining:,} to go")
                if progress.remaining
                else ""
            ),
        )
        for progress in results
        for target in [TARGETS[progress.name]]
    ]
    plan = f"/desk/plan/{record['year']}?organisation_id={record['organisation_id']}"
    details.append(DetailRow(t("计划", "Plan"), str(record["year"]), plan))
    details += _assignee_rows(record, context)
    return details


def _assignee_rows(record: Record, context: Context) -> list[DetailRow]:
    """Return a progress row for each organisation the item was assigned to."""
    assigned = progress_below(dict(record), by=current(), context=context)
    organisations = context.store.copies.organisations(
        {item["organisation_id"] for item, _ in assigned}
    )
    return [
        DetailRow(
            organisations[item["organisation_id"]]["name"],
            t("，", ", ").join(
                t(
                    f"{TARGETS[target.name].zh} {target.reached:,} / {target.wanted:,}",
                    f"{TARGETS[target.name].en.capitalize()}: "
                    f"{target.reached:,} / {target.wanted:,}",
                )
                for target in progress
            ),
            f"/desk/tasks/{item['_id']}",
        )
        for item, progress in assigned
    ]


TASKS = CaseType(
    "task",
    ("工作事项", "Plan items"),
    "tasks",
    noun=("工作事项", "plan item"),
    fields=(
        CaseField(name="title", zh="工作任务", en="task", minimum=1, maximum=100),
        CaseField(name="chapter", zh="板块", en="section", required=False, maximum=50),
        ORGANISATION_FIELD,
        CaseField(
            name="year", zh="年度", en="year", unit="年", kind="number", minimum=2000, maximum=2100
        ),
        CaseField(
            name="first_month",
            zh="开始月份",
            en="start month",
            kind="number",
            minimum=1,
            maximum=12,
            unit="月|月份",
        ),
        CaseField(
            name="last_month",
            zh="完成月份",
            en="end month",
            kind="number",
            minimum=1,
            maximum=12,
            unit="月|月份",
        ),
        *(
            CaseField(
                name=name,
                zh=f"目标：{target.zh}（{target.unit}）",
                en=f"target: {target.en}",
                amount=True,
                kind="number",
                minimum=1,
                maximum=10_000_000,
                required=False,
                blank=None,
            )
            for name, target in TARGETS.items()
        ),
        CaseField(
            name="unit",
            zh="责任单位",
            en="responsible organisation",
            required=False,
            maximum=100,
            hint=("默认为所属组织。", "Defaults to the item's organisation."),
        ),
        CaseField(
            name="owner_id",
            zh="负责人",
            en="person in charge",
            kind="person",
            required=False,
            blank=None,
            has_default=True,
            hint=("默认为登记人。", "Defaults to the person who adds the item."),
        ),
        CaseField(
            name="weight",
            zh="考核分值",
            en="assessment points",
            kind="number",
            unit="分",
            minimum=0,
            maximum=100,
            required=False,
            blank=None,
        ),
        CaseField(
            name="for_children",
            zh="属于儿童慰问与结对活动",
            en="support visits and pairings for children",
            kind="yes",
            required=False,
            blank=False,
            hint=(
                "勾选后，其活动场次和发放款物计入工作总结的儿童关爱数据。",
                "Its sessions and aid then count in the work report's sentence on children.",
            ),
        ),
    ),
    states={
        "open": ("进行中", "In progress"),
        "done": ("已完成", "Completed"),
        "void": ("已取消", "Cancelled"),
    },
    transitions=(
        Transition("finish", "完成", "Mark as completed", target="done", role="organiser"),
        cancel_transition(),
        reopen_transition(),
    ),
    on_save=_on_save,
    detail_rows=_detail_rows,
    detail_actions=_detail_actions,
    **OFFICE_RECORD,
    description=("年度工作计划中的各项任务。", "The tasks of the year's work plan."),
)


def copy_plan(organisation_id: str, year: int, *, by: Identity, context: Context) -> list[CaseView]:
    """Copy the previous year's items that have not been copied yet and return the new records.

    Copies keep their order, and are linked as their originals were, whichever level copies first.
    An item already entered under the same title is skipped, unless such a link needs its copy.
    Raises NoOrganisation, OutOfScope, NothingToCopy.
    """
    home = context.store.copies.known_organisation(organisation_id)
    by.must_reach("coordinator", home["path"])

    def write(session: ClientSession) -> list[CaseView]:
        tasks = CaseRepository(TASKS, context, session)
        items = context.store.cases.plan(organisation_id, year - 1, session)
        keys = {copy_id(item["_id"]): item for item in items}
        existing = {row["_id"]: row for row in tasks.find_by_ids([*keys], by=by)}
        if replayed := [row for row in existing.values() if is_retry(row)]:
            return replayed
        planned = context.store.cases.plan(organisation_id, year, session)
        assigned = {item["above"][0] for item in planned if item.get("above")}
        entered = {item["title"] for item in planned if item["_id"] not in keys}
        new = {}
        for key, item in keys.items():
            if item["title"] in entered and not _is_linked(item, context):
                continue
            links = context.store.cases.links_within(item.get("above", ()), home["path"])
            above = [*map(copy_id, links)]
            if key not in existing and assigned.isdisjoint(above[:1]):
                kept = {"above": above, "position": position_of(item)}
                new[key] = {**_field_values(item, context), **kept, "year": year}
        if not new:
            raise NothingToCopy(year=year - 1)
        return [
            tasks.create(
                values,
                by=by,
                case_id=key,
                check_people=False,
            )
            for key, values in new.items()
        ]

    created: list[CaseView] = context.store.transaction(write)
    return created


def _is_linked(item: Record, context: Context) -> bool:
    """Check whether the item was assigned from a parent or to a lower organisation."""
    return bool(item.get("above") or any(context.store.cases.direct_assignments(item["_id"])))


def assign_item(
    key: str, organisation_ids: Sequence[str], *, by: Identity, context: Context
) -> list[CaseView]:
    """Create a copy of the item, with a share of its targets, in each given lower organisation.

    An organisation that cancelled its copy can be assigned it again. Raises StepTaken if the item
    is no longer open, NobodyChosen for an empty list, NotBelow for a non-descendant, HandedDown if
    already assigned, and NoSuchCase, NoOrganisation or OutOfScope.
    """
    if not organisation_ids:
        raise NobodyChosen(field="organisation_ids")
    copies = context.store.copies

    def write(session: ClientSession) -> list[CaseView]:
        tasks = CaseRepository(TASKS, context, session)
        item = tasks.get(key, by=by)
        path = TASKS.organisation.current_path(item, context)
        by.must_reach("coordinator", path)
        keys = _assignment_ids(item, organisation_ids, context, session)
        stored = {row["_id"]: row for row in tasks.find_by_ids([*keys], by=by)}
        if existing := [row for row in stored.values() if key in row.get("above", ())]:
            if all(is_retry(row) for row in existing):
                return existing
            units = copies.organisations({keys[row["_id"]] for row in existing}).values()
            names = "、".join(organisation["name"] for organisation in units)
            raise HandedDown(field="organisation_ids", names=names)
        if TASKS.state_of(item) != TASKS.initial_state:
            raise TASKS.wrong_state_error
        for organisation_id in keys.values():
            child_path = copies.known_organisation(organisation_id, "organisation_ids")["path"]
            if child_path == path or not child_path.startswith(path):
                raise NotBelow(field="organisation_ids")
        values = {
            **_field_values(item, context),
            **split_targets(item, len(keys)),
            "unit": "",
            "owner_id": None,
        }
        values |= {"above": [key, *item.get("above", ())], "position": position_of(item)}
        for unlinked in stored:  # copied by an earlier release, which dropped the links
            context.store.cases.link_assignment(unlinked, values["above"], session)
        return [
            stored.get(new)
            or tasks.create(
                {**values, "organisation_id": organisation_id},
                by=by,
                case_id=new,
                check_people=False,
            )
            for new, organisation_id in keys.items()
        ]

    created: list[CaseView] = context.store.transaction(write)
    return created


def _assignment_ids(
    item: Record, organisation_ids: Sequence[str], context: Context, session: ClientSession
) -> dict[str, str]:
    """Map the id of each assignee's item to its organisation.

    An item that was also assigned last year gets the id of that assignment's copy, so that
    assigning and copying cannot both create it.
    """
    cases, key = context.store.cases, item["_id"]
    cancellations = cases.count_cancelled_assignments(key, session)
    ids = {
        assignee: id_from("handed", key, assignee, *["again"] * cancellations[assignee])
        for assignee in organisation_ids
    }
    for original in cases.plan(item["organisation_id"], item["year"] - 1, session):
        if copy_id(original["_id"]) == key:
            for row in cases.direct_assignments(original["_id"]):
                if not cases.is_cancelled_item(copy_id(row["_id"]), session):
                    ids[row["organisation_id"]] = copy_id(row["_id"])
    ids |= {row["organisation_id"]: row["_id"] for row in cases.direct_assignments(key)}
    return {ids[assignee]: assignee for assignee in organisation_ids}


def assignable_children(item: Record, context: Context) -> list[tuple[str, str]]:
    """Return (id, name) of the active child organisations not yet assigned this item."""
    path = TASKS.organisation.current_path(item, context)
    assigned = {
        copy["organisation_id"] for copy in context.store.cases.direct_assignments(item["_id"])
    }
    organisations = context.store.copies.within([path])
    return [
        (organisation["_id"], organisation["name"])
        for organisation in organisations
        if organisation["path"].count("/") == path.count("/") + 1
        and organisation["status"] == "active"
        and organisation["_id"] not in assigned
    ]


def _field_values(item: Record, context: Context) -> Document:
    """Return the item's field values, keeping only custom values that are still valid."""
    settings = TASKS.form_settings(TASKS.organisation.current_path(item, context), context)
    own = settings.valid_values(item.get("own", {}))
    return {
        **{
            field.stored_name: item.get(field.stored_name, field.blank)
            for field in TASKS.input_fields
        },
        "own": own,
    }
