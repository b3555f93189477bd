"""The registers' part of Move out: venues to import, and the folder ``records`` to read.

The files are not encrypted and go to any coordinator above, so they hold nothing confidential:
no confidential case, and no value of a confidential indicator.

Records are read as SYSTEM, without access checks, so the filters here alone decide what leaves.
``lineage`` adds the organisations above, whose definitions apply here too. In a return's answer,
``own_figures`` is what the recipient entered, and ``figures`` adds the answers collected from
below. A reported figure's ``fact`` is its indicator's key, and a committee member's ``title`` is
her name.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from functools import partial
from typing import cast

from services.registers.context import Context
from services.registers.core.documents.cases import paper_value
from services.registers.core.figures.cases.indicators import INDICATOR
from services.registers.core.figures.cases.reported import REPORTED
from services.registers.core.figures.domain.indicators import plain_number
from services.registers.planning.monitoring.cases import MONITORED
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.views.document import Plan, plan_as_docx
from services.registers.records.committee.cases.contacts import list_contacts
from services.registers.records.committee.cases.records import DUTIES, MEMBERS, TERMS
from services.registers.records.committee.domain import DELEGATE, POSTS, term_label
from services.registers.records.committee.views import village_names
from services.registers.records.custom_registers.cases.exporting import move_out_files
from services.registers.records.venues.cases.exporting import export_venues
from services.registers.records.venues.cases.types import VENUE_TYPES
from services.registers.records.venues.cases.venues import VENUES
from services.registers.reporting.notices_and_returns.cases.types import NOTICES, RETURNS
from services.registers.reporting.notices_and_returns.domain.records import (
    Attachment,
    Notice,
    Return,
)
from services.registers.reporting.notices_and_returns.views import labels
from services.registers.workspace.import_export.cases.form_fields import export_forms
from shared.cases import SYSTEM, CaseField, CaseRepository, CaseType, CaseView
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.cases.display import format_state
from shared.cases.names import Names
from shared.exports.archive import ExportFile, ExportTable
from shared.exports.counts import RecordCounter
from shared.exports.exporter import Exporter, ExportScope
from shared.pages import Bilingual, t
from shared.spreadsheets import write_xlsx
from shared.storage.mongo import Document
from shared.storage.subtrees import in_subtrees
from shared.web import current
from shared.web.problems import language

Labels = Mapping[str, Mapping[str, str]]
"""The text of the fields that hold ids: by field name, then by record id."""


def build_exporter(context: Context) -> Exporter:
    def files(scope: ExportScope) -> Iterator[ExportTable | ExportFile]:
        yield export_venues(scope, context)
        yield from export_forms(scope, context)
        records = _Records(scope, context)
        yield records.venue_types()
        for part in (records.committees, records.indicators, records.plans, records.returns):
            yield from part()
        yield from move_out_files(scope.organisation_id, current(), context)

    def count_open(case_type: CaseType, paths: Sequence[str]) -> int:
        where = in_subtrees("organisation_path", paths) | {"status": "open"}
        return CaseRepository(case_type, context).count(where, by=SYSTEM)

    venues = Bilingual("{:,}个阵地", "{:,} venue[s]")
    members = Bilingual("{:,}人在册", "{:,} on the roster")
    counters = {
        "venues": RecordCounter(venues, partial(count_open, VENUES)),
        "committee": RecordCounter(members, partial(count_open, MEMBERS)),
    }
    store = context.store
    return Exporter(
        "registers", files, store.replicas.organisation, store.replicas.person, context, counters
    )


def _workbook(name: str, headings: Sequence[str], rows: Iterable[Sequence[object]]) -> ExportFile:
    return ExportFile(f"records/{name}.xlsx", write_xlsx(headings, rows, name))


def _file_names(files: Sequence[Attachment]) -> str:
    return "\n".join(file["name"] for file in files)


def _number(text: str) -> float:
    return plain_number(Decimal(text))


class _Records:
    """The files of one export's folder ``records``."""

    def __init__(self, scope: ExportScope, context: Context) -> None:
        self._context = context
        self._store = context.store
        self._path = scope.path
        self._organisations = {row["_id"]: row for row in self._store.replicas.within([scope.path])}
        self._in_scope = {"$in": [*self._organisations]}

    def committees(self) -> Iterator[ExportFile]:
        terms, members, duties = map(self._valid, (TERMS, MEMBERS, DUTIES))
        term_names = {
            row["_id"]: f"{self._organisations[row['organisation_id']]['name']} "
            + t(*term_label(row["ordinal"]))
            for row in terms
        }
        villages = village_names(members, self._context)
        yield self._cases("committee-terms", TERMS, terms, {})
        texts = {
            "term_id": {row["_id"]: term_names.get(row["term_id"], "") for row in members},
            "village_ids": {key: t("、", ", ").join(names) for key, names in villages.items()},
        }
        yield self._cases("committee-members", MEMBERS, members, texts)
        seats = {row["_id"]: f"{row['title']} · {texts['term_id'][row['_id']]}" for row in members}
        holders = {row["_id"]: seats.get(row["member_id"], "") for row in duties}
        yield self._cases("committee-duties", DUTIES, duties, {"member_id": holders})
        headings = [
            t("执委或代表", "Member or delegate"),
            t("联系志愿者", "Contact volunteer"),
            t("志愿者编号", "Volunteer number"),
        ]
        contacts = (
            [seats[row["_id"]], person["name"], person["number"]]
            for row in members
            for person in list_contacts(row, self._context).items
        )
        yield _workbook("committee-contacts", headings, contacts)
        headings = [
            t("执委或代表", "Member or delegate"),
            t("曾任职务", "Former post"),
            t("改任日期", "Changed on"),
        ]
        former_posts = (
            [seats[row["_id"]], t(*POSTS.get(former["post"], DELEGATE)), former["until"]]
            for row in members
            for former in row.get("former_posts", ())
        )
        yield _workbook("committee-former-posts", headings, former_posts)

    def venue_types(self) -> ExportFile:
        ids = [*self._organisations, *self._store.replicas.lineage([self._path])]
        defined = self._find(VENUE_TYPES, {"organisation_id": {"$in": ids}})
        return self._cases("venue-types", VENUE_TYPES, defined, {})

    def indicators(self) -> Iterator[ExportFile]:
        """Export the definitions that the organisations may use, and their entries."""
        ids = [*self._organisations, *self._store.replicas.lineage([self._path])]
        defined = self._find(INDICATOR, {"organisation_id": {"$in": ids}})
        parts = self._indicator_names(defined, "numerator", "denominator")
        yield self._cases("indicators", INDICATOR, defined, parts)
        hidden = self._store.indicators.confidential_keys()
        entries = [row for row in self._valid(REPORTED) if row["fact"] not in hidden]
        yield self._cases(
            "reported-figures", REPORTED, entries, self._indicator_names(entries, "fact")
        )

    def plans(self) -> Iterator[ExportFile]:
        yield self._cases("plan-items", TASKS, self._valid(TASKS), {})
        monitored = self._valid(MONITORED)
        sources = self._indicator_names(monitored, "source")
        yield self._cases("monitored-indicators", MONITORED, monitored, sources)
        # ``key`` is an organisation's id, and ``span`` a plan's (year, last year or None).
        for key, span in self._store.plans.spans_of(self._organisations):
            home = self._organisations[key]
            office = re.sub(r"\W+", "-", home["name"])[:40]
            content = plan_as_docx(Plan(home, span, current(), self._context), language())
            name = f"{'-'.join(str(year) for year in span if year)}-{office}-{key[-6:]}"
            yield ExportFile(f"records/plans/{name}.docx", content)

    def returns(self) -> Iterator[ExportFile]:
        """Export the notices that the organisations sent or received, with the latest answers."""
        sides = [{"organisation_id": self._in_scope}, {"sender_id": self._in_scope}]
        returns = cast(list[Return], self._find(RETURNS, {"$or": sides}))
        found = self._find(NOTICES, {"_id": {"$in": [*{row["notice_id"] for row in returns}]}})
        notices = {row["_id"]: cast(Notice, row) for row in found}
        ids = {row["organisation_id"] for row in returns} | {row["sender_id"] for row in returns}
        names = {key: row["name"] for key, row in self._store.replicas.organisations(ids).items()}
        notice = (t("通知编号", "Notice ID"), t("标题", "Title"))
        status = t("状态", "Status")
        files = t("附件名称", "File names")
        headings = [*notice, t("发文单位", "Sender"), t("截止日期", "Due day"), status]
        headings += [t("正文", "Text"), t("报送内容", "Asks for"), t("统计期间", "Period"), files]
        rows: Iterable[Sequence[object]] = (
            [
                *(key, row["title"], names[row["organisation_id"]], row["due"]),
                *(t(*NOTICES.states[row["status"]]), row["text"]),
                labels.asks_label(row["asks"], is_assignment=bool(row["task_id"])),
                *(labels.period_label(row["asks"]), _file_names(row["attachments"])),
            ]
            for key, row in notices.items()
        )
        yield _workbook("notices", headings, rows)

        def identify(record: Return) -> list[object]:
            state = t(*RETURNS.states[record["status"]])
            return [record["notice_id"], record["title"], names[record["organisation_id"]], state]

        first = [*notice, t("单位", "Organisation"), status]
        headings = [*first, t("报送日期", "Answered on"), t("说明", "Note"), files]
        rows = (
            [*identify(row), answer["day"], answer["note"], _file_names(answer["files"])]
            if (answer := row["answer"])
            else identify(row)
            for row in returns
        )
        yield _workbook("returns", headings, rows)
        keys = {key for row in notices.values() for key in row["asks"]["indicators"]}
        indicators = self._store.indicators.get_many(keys).items()
        shown = {
            key: labels.indicator_heading(row) for key, row in indicators if not row.confidential
        }
        headings = [*first, t("表格行号", "Table row"), t("项目", "Item")]
        headings += [t("本级填报", "Entered"), t("含汇总的合计", "With collected answers")]
        rows = (
            [*identify(row), *value]
            for row in returns
            for value in _values_of(row, notices[row["notice_id"]], shown)
        )
        yield _workbook("answers", headings, rows)

    def _find(self, case_type: CaseType, where: Document) -> list[CaseView]:
        return [*CaseRepository(case_type, self._context).iterate(where, by=SYSTEM)]

    def _valid(self, case_type: CaseType) -> list[CaseView]:
        """List the cases of the exported organisations, except voided ones."""
        return self._find(case_type, {"organisation_id": self._in_scope, "status": {"$ne": "void"}})

    def _indicator_names(self, records: Sequence[CaseView], *fields: str) -> Labels:
        keys = {key for row in records for name in fields if (key := row.get(name))}
        known = self._store.indicators.get_many(keys)
        return {
            name: {
                row["_id"]: labels.indicator_heading(known[row[name]])
                for row in records
                if row.get(name) in known
            }
            for name in fields
        }

    def _cases(
        self, name: str, case_type: CaseType, records: Sequence[CaseView], texts: Labels
    ) -> ExportFile:
        """Write a column for each field that has a text, for the status and each custom field."""
        names = Names(case_type, records, self._context)
        fields = [
            field
            for field in case_type.fields
            if field.name in texts or field.kind not in ("case", "ids", "other")
        ]

        def cell(record: CaseView, field: CaseField) -> object:
            value = record.get(field.stored_name)
            if field.name in texts:
                return texts[field.name].get(record["_id"])
            if value is not None and field.kind in ("number", "measure"):
                return _number(str(value))
            return paper_value(field, value, names, self._context)

        custom = [*dict.fromkeys(key for row in records for key in row.get(CUSTOM_VALUES) or ())]
        rows = (
            [
                *(cell(row, field) for field in fields),
                format_state(case_type, row),
                *map((row.get(CUSTOM_VALUES) or {}).get, custom),
            ]
            for row in records
        )
        headings = [*(t(*field.words) for field in fields), t("状态", "Status"), *custom]
        return _workbook(name, headings, rows)


def _values_of(record: Return, notice: Notice, shown: Mapping[str, str]) -> Iterator[list[object]]:
    """Yield an answer's values of the ``shown`` indicators, then the cells of its own rows.

    Each is [table row number or None, heading, value entered]. An indicator also has its total.
    """
    if not (answer := record["answer"]):
        return
    for key, total in answer["figures"].items():
        if key in shown:
            yield [None, shown[key], _number(answer["own_figures"][key]), _number(total)]
    for number, cells in enumerate(answer["own_rows"], 1):
        for column, cell in zip(notice["asks"]["columns"], cells, strict=True):
            yield [number, column["name"], _number(cell) if column["kind"] == "number" else cell]
