"""List closed cases, such as projects and awards, for the annual archive export.

Only the cases that the person who started the export may read are included.

An ordinary case's content is loaded later, through ``load``. A confidential case is listed only by
its type, number and year of closing.

An entry's ``key`` must never change, because its file number depends on it. ``restricted`` means
that not every coordinator may know of the case, so its absence from an export is never reported. A
``day`` such as "20260000" gives only the year.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from services.registers.context import Context
from services.registers.core.documents.cases import full_history, local_time, paper_value
from services.registers.core.figures.views.confidential_types import REGISTERED
from services.registers.records.awards.cases.documents import summary_table
from services.registers.records.awards.cases.nominations import NOMINATIONS
from services.registers.records.awards.cases.rounds import ROUNDS
from services.registers.records.projects.cases.applications import APPLICATIONS
from services.registers.records.projects.cases.calls import CALLS
from services.registers.records.projects.cases.projects import EXPENSES, PROJECTS
from services.registers.records.projects.store import ACTIVE_PROJECTS
from services.registers.records.projects.views import project_results
from services.registers.records.venues.cases.venues import VENUES
from shared.annual_archives.items import Content, Enclosure, Entry, Scope, Section, facts
from shared.cases import SYSTEM, CaseField, CaseRepository, CaseType, Record
from shared.cases.display import format_state
from shared.cases.names import Names
from shared.cases.retention import RETENTION
from shared.cases.timeline import entry_fields, entry_label
from shared.cases.transitions import merged_inputs
from shared.documents.tables import Table
from shared.pages.words import amount
from shared.security.auth import Identity
from shared.storage.archives import Notice

_ARCHIVED = (
    (PROJECTS, "projects", ("done",)),
    (CALLS, "projects", ("done",)),
    (APPLICATIONS, "projects", ("signed", "refused")),
    (VENUES, "projects", ("done",)),
    (ROUNDS, "awards", ("done",)),
    (NOMINATIONS, "awards", ("awarded", "rejected", "revoked")),
)
"""The ordinary case types, each with its series and the states in which it is closed."""
_DISCARDED = ("void", "spam")


def list_cases(scope: Scope, context: Context) -> Iterator[Entry | Notice]:
    replicas = context.store.replicas
    path = replicas.known_organisation(scope.organisation_id)["path"]
    names = {row["_id"]: row["name"] for row in replicas.within_year([path], scope.year)}
    for case_type, series, states in _ARCHIVED:
        where = {"organisation_id": {"$in": [*names]}, "status": {"$in": states}}
        for case in CaseRepository(case_type, context).iterate(where, by=scope.by):
            # Skip a case of which the caller may see only the metadata.
            if case.has_content:
                # A nomination has no title, so the honour and the nominee name it.
                subject = case.get("title") or f"{case['honour']} {case['name']}"
                yield Entry(
                    key=f"{case_type.name}/{case['_id']}",
                    series=series,
                    title=f"{case_type.label()[0]}：{subject}",
                    reference=case["number"] if case_type.number_prefix else "",
                    author=names[case["organisation_id"]],
                    day=_ended_on(case_type, case, context).replace("-", ""),
                    load=partial(_load_content, case_type, case["_id"], scope.by, context),
                    restricted=case_type is NOMINATIONS,
                )
    yield from _name_unclosed_projects([*names], scope, context)
    # Confidential cases cannot be read without the encryption keys.
    if not context.store.data_keys.available:
        return
    for registered in REGISTERED.values():
        yield from _confidential_entries(registered.case_type, [*names], scope, context)


def _ended_on(case_type: CaseType, case: Record, context: Context) -> str:
    """Return the day on which a case's work ended, which may be long before it was closed."""
    # The step that closed a case is stored under the name of its status.
    step = case[case["status"]]
    closed_on: str = step["at"].astimezone(context.zone).date().isoformat()
    if case_type is CALLS:
        return min(closed_on, str(case["sign_by"]))
    if case_type is ROUNDS:
        where = {"award_id": case["_id"], "status": "awarded"}
        winners = CaseRepository(NOMINATIONS, context).iterate(where, by=SYSTEM)
        return max((str(winner["awarded_on"]) for winner in winners), default=closed_on)
    return str(case.get("left_on") or step.get("day") or closed_on)


def _name_unclosed_projects(
    organisation_ids: list[str], scope: Scope, context: Context
) -> Iterator[Notice]:
    where = {"organisation_id": {"$in": organisation_ids}, **ACTIVE_PROJECTS}
    projects = CaseRepository(PROJECTS, context).iterate(where, by=scope.by)
    today = context.today.isoformat()
    titles = sorted(
        row["title"]
        for row in projects
        if row["ends"].startswith(str(scope.year)) and row["ends"] < today
    )
    if titles:
        yield Notice(
            zh=f"这些项目已到期但尚未结项，本次未归档：{'、'.join(titles)}。",
            en=f"Projects left out because they are not closed yet: {', '.join(titles)}.",
        )


def _confidential_entries(
    case_type: CaseType, organisation_ids: list[str], scope: Scope, context: Context
) -> Iterator[Entry]:
    """List closed cases by kind and number, except those locked for destruction."""
    final = [state for state in case_type.states if case_type.is_final(state)]
    # Querying year by year yields the year of closing without reading the case's content.
    for year in range(scope.year, context.today.year + 1):
        where = {
            "organisation_id": {"$in": organisation_ids},
            "status": {"$in": final, "$nin": _DISCARDED},
            f"{RETENTION}.closed_on": {"$gte": f"{year}-01-01", "$lte": f"{year}-12-31"},
            "locked_at": None,
        }
        for case in CaseRepository(case_type, context).iterate(where, by=scope.by):
            yield Entry(
                key=f"{case_type.name}/{case['_id']}",
                series="confidential",
                title=case_type.label()[0],
                reference=case["number"],
                day=f"{year}0000",
                restricted=True,
            )


def _load_content(case_type: CaseType, case_id: str, by: Identity, context: Context) -> Content:
    cases = CaseRepository(case_type, context)
    case = cases.get(case_id, by=by)
    history = full_history(cases, case_id, by)
    records = [case, *(entry.values for entry in history)]
    names = Names(case_type, records, context, [entry.by for entry in history])
    values = [(field, case.get(field.stored_name)) for field in case_type.fields]
    # Add the custom fields that the organisation has defined for this form.
    values += case_type.form_settings(case["organisation_path"], context).values_of(case)
    # A closed case may have an outcome, but no history.
    closing = merged_inputs(case_type.summaries.get(case["status"], []))
    values += [(field, case[case["status"]].get(field.stored_name)) for field in closing]
    details = [
        (field.zh, text) for field, value in values if (text := _text(field, value, names, context))
    ]
    steps = []
    for entry in history:
        fields = entry_fields(case_type, entry)
        # ``details`` is complete by now. These values are added only to collect their files.
        values += [(field, entry.values.get(field.stored_name)) for field in fields]
        steps.append(
            (
                local_time(entry.at, context),
                entry_label(case_type, entry),
                names.person(entry.by) if entry.by else "",
                "\n".join(_labelled_values(fields, entry.values, names, context)),
            )
        )
    files = {
        file["attachment_id"]: file["name"]
        for field, file in values
        if field.kind == "file" and file
    }

    def read(attachment_id: str) -> bytes:
        return cases.attachment(case_id, attachment_id, by=by).content

    return Content(
        [
            Section("基本情况", rows=[*details, ("状态", format_state(case_type, case))]),
            *_related_sections(case_type, case, by, context),
            Section("办理过程", columns=("时间", "事项", "经办人", "内容"), rows=steps),
        ],
        data={"type": case_type.name, "id": case_id, "status": case["status"], "at": case["at"]},
        attachments=[Enclosure(name, partial(read, key)) for key, name in files.items()],
    )


def _related_sections(
    case_type: CaseType, case: Record, by: Identity, context: Context
) -> Iterator[Section]:
    """Yield a round's nominations or a project's results and expenses."""
    if case_type is ROUNDS:
        yield table_section(summary_table(case["_id"], by, context))
    elif case_type is PROJECTS:
        results = project_results(case, by=by, context=context)
        yield facts(
            "项目成果", {row.target.zh: amount(row.value) + row.target.unit for row in results}
        )
        where = {"project_id": case["_id"], "status": "open"}
        names = Names(EXPENSES, (), context)
        expenses = CaseRepository(EXPENSES, context).iterate(where, by=by)
        fields = [field for field in EXPENSES.fields if field.name != "project_id"]
        rows = [
            [_text(field, expense.get(field.stored_name), names, context) for field in fields]
            for expense in sorted(expenses, key=lambda expense: expense["day"])
        ]
        yield Section("项目支出", columns=[field.zh for field in fields], rows=rows)


def _labelled_values(
    fields: Sequence[CaseField], values: Record, names: Names, context: Context
) -> list[str]:
    texts = (
        (field, _text(field, values.get(field.stored_name), names, context)) for field in fields
    )
    return [f"{field.zh}：{text}" for field, text in texts if text]


def _text(field: CaseField, value: Any, names: Names, context: Context) -> str:
    """Format a value, leaving out links and phone numbers."""
    if field.kind == "members":
        rows = (_labelled_values(field.members, row, names, context) for row in value or ())
        return "\n".join(map("；".join, rows))
    return "" if field.kind in ("case", "phone") else paper_value(field, value, names, context)


def table_section(table: Table) -> Section:
    """Convert a document's table to a section of an archive item."""
    return Section(table.title, table.note, table.heads, table.rows_with_total)
