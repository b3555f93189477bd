"""The register of visitors (来访登记表) and the dated record of one request.

Both are unmasked, so each needs a reason, is logged per case and names its exporter in the footer.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.policy import own_desks
from services.registers.casework.rights_desk.domain.errors import (
    OnlyDeskMembers,
    TooManyRequestsToExport,
)
from services.registers.context import Context
from services.registers.core.documents.cases import (
    export_case,
    export_footer,
    field_lines,
    full_history,
    local_time,
    paper_value,
)
from services.registers.core.documents.views.downloads import sheet_as_docx, sheet_as_xlsx
from services.registers.core.figures.domain.figures import PeriodTurned
from shared.cases import CaseField, CaseRepository, CaseView, Record
from shared.cases.display import format_state
from shared.cases.names import Names
from shared.cases.timeline import entry_fields
from shared.cases.views import HistoryEntry
from shared.documents.tables import Cell, Table, format_full_date
from shared.documents.word import OfficialDocument
from shared.pages import t
from shared.security.auth import Identity
from shared.web.problems import language

MAX_EXPORTED = 1000
_MAX_WORD_CELL = 100
RECORD_INPUTS = (
    CaseField(
        name="reason",
        zh="导出理由",
        en="reason for exporting",
        minimum=1,
        hint=(
            "系统会记下您的姓名和导出理由，以备核查。",
            "Your name and reason go into the access log.",
        ),
    ),
)
REGISTER_INPUTS = (
    CaseField(name="first_day", zh="开始日期", en="first day", kind="date"),
    CaseField(name="last_day", zh="结束日期", en="last day", kind="date"),
    CaseField(
        name="format",
        zh="格式",
        en="format",
        kind="choice",
        radios=True,
        choices={"xlsx": ("Excel", "Excel"), "docx": ("Word", "Word")},
    ),
    *RECORD_INPUTS,
)
_COLUMNS = {
    "number": ("编号", "Number"),
    "name": ("来访人", "Name"),
    "sex": ("性别", "Gender"),
    "age": ("年龄", "Age"),
    "phone": ("联系方式", "Contact"),
    "address": ("住址", "Address"),
    "received_on": ("时间", "Date"),
    "location": ("地点", "Location"),
    "matter": ("事由", "Matter"),
    "by": ("接待人", "Received by"),
    "conclusion": ("处理意见", "Answer"),
    "result": ("结果", "Result"),
    "remarks": ("备注", "Remarks"),
}
_WORD_WIDTHS = {  # in the order of _COLUMNS
    "zh": (16, 16, 9, 10, 31, 21, 16, 12, 52, 16, 30, 20, 12),
    "en": (19, 16, 18, 12, 27, 19, 15, 20, 34, 20, 22, 19, 20),
}
# The record may be shown to the other party in court. It leaves out how to find the person, the
# safety plan, exclusions and the desk's notes.
_RECORD_FIELDS = ("name", "received_on", "channel", "category", "dangers", "story", "wants")
# Transitions that are printed with their inputs. Those in the next list get only their time and
# label, and any other is left out. "add" is a further message from an online sender.
_RECORD_STEPS_IN_FULL = ("add", "accept", "police_report", "answer", "extend", "decide_review")
_RECORD_STEPS_DATED = (
    "answer_now",
    "act",
    "refer",
    "referral_reply",
    "safety_plan",
    "request_review",
    "follow_up",
    "reopen",
    "void",
)


class Section(NamedTuple):
    heading: str
    lines: list[str]


class DatedRecord(NamedTuple):
    """The account of one request that its desk issues to the person who made it."""

    title: str
    sections: list[Section]
    issuer: str
    day: str
    footer: str


def export_register(values: Record, user: Identity, context: Context) -> bytes:
    """Render the requests that the user's desks received in a period, oldest first."""
    cases = CaseRepository(HELP_REQUESTS, context)
    desks = own_desks(user, context)
    first = values["first_day"]
    last = values["last_day"]
    if not desks:
        raise OnlyDeskMembers
    if last < first:
        raise PeriodTurned(field="last_day")
    where = {"received_on": {"$gte": first, "$lte": last}, "status": {"$nin": ["spam", "void"]}}
    if cases.count(where, by=user) > MAX_EXPORTED:
        raise TooManyRequestsToExport(field="last_day", limit=MAX_EXPORTED)
    requests = sorted(
        cases.export(where, values["reason"], by=user),
        key=lambda case: (case["received_on"], case["number"]),
    )
    names = Names(HELP_REQUESTS, requests, context, map(_receiver_id, requests))
    is_word = values["format"] == "docx"
    table = Table(
        t("来访登记表", "Register of help requests"),
        [t(*label) for label in _COLUMNS.values()],
        [_register_row(case, names, context, shorten=is_word) for case in requests],
        note=t(f"登记期间：{first}至{last}", f"{first} to {last}"),
        footer=export_footer(HELP_REQUESTS, user, context),
        widths=_WORD_WIDTHS[language()],
    ).with_signatures(t("、", ", ").join(desk.name for desk in desks), language())
    return sheet_as_docx(table) if is_word else sheet_as_xlsx(table)


def export_record(case_id: str, reason: str, user: Identity, context: Context) -> DatedRecord:
    """Compile a request's dated record. Raises NoSuchCase, ActionNotAllowed."""
    cases = CaseRepository(HELP_REQUESTS, context)
    case = export_case(cases, case_id, reason, user)
    names = Names(HELP_REQUESTS, [case], context)
    by_name = {field.name: field for field in HELP_REQUESTS.fields}
    fields = [by_name[name] for name in _RECORD_FIELDS]
    intake = Section(
        f"{local_time(case['at'], context)} {t('登记', 'Recorded')}",
        field_lines(fields, case, names, context),
    )
    return DatedRecord(
        title=t("求助记录（%s）", "Record of help request %s") % case["number"],
        sections=[intake, *_steps(full_history(cases, case_id, user), fields, names, context)],
        issuer=names.organisation(case["organisation_id"]),
        day=format_full_date(context.today, language()),
        footer=export_footer(HELP_REQUESTS, user, context),
    )


def record_as_docx(record: DatedRecord) -> bytes:
    document = OfficialDocument(record.title)
    for section in record.sections:
        document.heading(section.heading, 3)
        document.paragraph("\n".join(section.lines))
    document.closing([record.issuer, record.day])
    document.footer(record.footer)
    return document.to_bytes()


def _steps(
    history: Sequence[HistoryEntry], fields: Sequence[CaseField], names: Names, context: Context
) -> Iterator[Section]:
    """Yield the steps, their corrections, and the earlier wording of what was edited.

    An entry's ``corrects`` is the sequence number of the entry that it corrects. Its ``previous``
    holds the old values of the fields that an edit changed.
    """
    # The headings of the entries printed in full, by sequence number. Only corrections of these are
    # printed, so that a correction cannot reveal text that the record leaves out.
    quoted: dict[int | None, str] = {}
    for entry in history:
        time = local_time(entry.at, context)
        lines = field_lines(entry_fields(HELP_REQUESTS, entry), entry.values, names, context)
        if entry.transition and entry.transition in _RECORD_STEPS_IN_FULL + _RECORD_STEPS_DATED:
            transition = HELP_REQUESTS.transition(entry.transition)
            heading = f"{time} {t(transition.zh, transition.en)}"
            if entry.transition in _RECORD_STEPS_IN_FULL:
                quoted[entry.sequence] = heading
            yield Section(heading, lines if entry.sequence in quoted else [])
        elif entry.corrects in quoted:
            quoted[entry.sequence] = quoted[entry.corrects]
            yield Section(f"{time} {t('更正：', 'Correction of ')}{quoted[entry.corrects]}", lines)
        elif edited := [field for field in fields if field.name in entry.previous]:
            earlier = field_lines(edited, entry.previous, names, context, t("（空）", "(empty)"))
            yield Section(f"{time} {t('修改，此前内容为', 'Edited. It previously read')}", earlier)


def _receiver_id(case: CaseView) -> str:
    """Return who recorded a request or, for one from the public page, who accepted it."""
    step = (case.get("accepted") or {}) if case["by"] == "public" else case
    return str(step.get("by", ""))


def _register_row(case: CaseView, names: Names, context: Context, *, shorten: bool) -> list[Cell]:
    texts = {
        field.name: paper_value(field, case.get(field.name), names, context)
        for field in HELP_REQUESTS.fields
    }
    # These columns are composed. Any other key of _COLUMNS must be a field of the request.
    # ``safe_contact`` says how the person may safely be contacted.
    combined = {
        "number": [case["number"]],
        "matter": [texts["category"], texts["story"]],
        "by": [names.person_name(_receiver_id(case))],
        "result": [format_state(HELP_REQUESTS, case), texts["outcome"], texts["answered_on"]],
        "remarks": [texts["channel"], texts["phone"] and texts["safe_contact"]],
    }
    texts |= {name: t("；", "; ").join(filter(None, parts)) for name, parts in combined.items()}
    cells = (texts[name] for name in _COLUMNS)
    return [
        f"{text[:_MAX_WORD_CELL]}…" if shorten and text[_MAX_WORD_CELL:] else text for text in cells
    ]
