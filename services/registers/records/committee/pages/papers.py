"""A term's roster and a member's yearly record, as tables for print, Word and Excel.

A member's ``until`` is the earliest of her recorded leaving (``left``), her death and the term's
end. It is therefore set whenever ``died_on`` is.
"""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.core.documents.pages import is_download
from services.registers.core.figures.views.shared_texts import hide_workplaces
from services.registers.records.committee import domain
from services.registers.records.committee.cases.records import MEMBERS
from services.registers.records.committee.cases.rosters import YearlyRecord
from services.registers.records.committee.views import village_names
from shared.cases import Record
from shared.contracts.volunteer_background import word_background
from shared.documents.tables import Cell, Table, format_number
from shared.pages import t
from shared.pages.words import full_date
from shared.web import current
from shared.web.problems import language

_OPTIONAL_COLUMNS = ("birth_date", "ethnicity", "politics", "education", "sector")


def office_name(record: Record, context: Context) -> str:
    return str(context.store.replicas.known_organisation(record["organisation_id"])["name"])


def term_title(term: Record, context: Context) -> str:
    return office_name(term, context) + t("", " · ") + t(*domain.term_label(term["ordinal"]))


def join(texts: Sequence[str]) -> str:
    return t("、", ", ").join(texts)


def describe_changes(member: Record) -> str:
    """Describe a mid-term entry, new post or leaving. The reasons stay on the member's page."""
    notes = []
    if member["entry"]:
        notes.append((domain.ENTRIES[member["entry"]], member["joined_on"]))
    for row in member.get("former_posts", ()):
        zh, en = domain.POSTS.get(row["post"], domain.DELEGATE)
        notes.append(((f"由{zh}改任", f"{en} until"), row["until"]))
    # Mention a leaving or a death only if that is what ended her office.
    if member["left"] and member["left"]["day"] == member["until"]:
        notes.append((("卸免", "Left"), member["until"]))
    elif member.get("died_on") and member["died_on"] <= member["until"]:
        notes.append((("去世", "Deceased"), member["died_on"]))
    return t("；", "; ").join(t(f"{day} {zh}", f"{en} {day}") for (zh, en), day in notes)


def _complete_from_profiles(members: Sequence[Record], context: Context) -> list[Record]:
    """Return the members, with each blank background taken from her volunteer profile."""
    ids = (member["volunteer_id"] for member in members)
    backgrounds = context.store.replicas.read_backgrounds(ids, current())
    completed: list[Record] = []
    for member in members:
        known = word_background(backgrounds.get(member["volunteer_id"], {}), language())
        known["politics"] = known.pop("political_status", "")
        completed.append({**member, **{name: member[name] or text for name, text in known.items()}})
    return hide_workplaces(completed, context)


def roster_table(term: Record, members: Sequence[Record], context: Context) -> Table:
    """Build the roster, without phone numbers and without the details that nobody has."""
    members = _complete_from_profiles(members, context)
    villages = village_names(members, context)
    details = [
        field
        for field in MEMBERS.fields
        if field.name in _OPTIONAL_COLUMNS and any(member[field.name] for member in members)
    ]
    heads = [t("序号", "No."), t("姓名", "Name"), t("妇联职务", "Post")]
    heads += [*(t(*field.words) for field in details), t("工作单位及职务", "Workplace and job")]
    heads += [t("联系村（社区）", "Contact villages"), t("备注", "Notes")]
    rows: list[list[Cell]] = [
        [
            *(number, member["title"], t(*domain.seat_label(member))),
            *(member[field.name] for field in details),
            *(member["workplace"], join(villages[member["_id"]]), describe_changes(member)),
        ]
        for number, member in enumerate(members, 1)
    ]
    title = term_title(term, context) + t("执委、代表名册", ": members and delegates")
    first = term["starts"]
    # ``ends`` is only the planned end.
    last = domain.ended_on(term) or term["ends"]
    if not is_download():
        first, last = map(full_date, (first, last))
    note = t(f"任期：{first} 至 {last}。", f"Term of office: {first} to {last}.")
    return Table(title, heads, rows, note).with_signatures(office_name(term, context), language())


def summarise_year(record: YearlyRecord) -> str:
    parts = [
        t(f"{zh}{record.counts[kind]}次", f"{en}: {record.counts[kind]}")
        for kind, (zh, en) in domain.DUTY_KINDS.items()
        if record.counts[kind]
    ]
    if record.hours is not None:
        hours = format_number(record.hours)
        parts.append(t(f"志愿服务{hours}小时", f"Hours volunteered: {hours}"))
    return t("，", "; ").join(parts)


def yearly_table(record: YearlyRecord, context: Context) -> Table:
    [member] = hide_workplaces([record.member], context)
    year = record.year
    name = member["title"]
    office = office_name(member, context)
    villages = join(village_names([member], context)[member["_id"]])
    notes = (
        office + t("", ": ") + t(*domain.seat_label(member)),
        member["workplace"],
        villages and t(f"联系{villages}", f"Contact villages: {villages}"),
    )
    rows: list[list[Cell]] = [
        [number, duty["day"], t(*domain.DUTY_KINDS[duty["kind"]]), duty["text"]]
        for number, duty in enumerate(record.duties, 1)
    ]
    placeholder: list[Cell] = [
        None,
        None,
        None,
        t("本年度没有履职记录。", "No duties were recorded."),
    ]
    return Table(
        t(f"{name}{year}年度履职记录", f"{name}: record of duties in {year}"),
        [t("序号", "No."), t("日期", "Date"), t("类别", "Type"), t("履职内容", "What she did")],
        # The page has its own message for an empty table. A file needs a row that says so.
        rows or ([placeholder] if is_download() else []),
        "".join(note + t("。", ". ") for note in notes if note).strip(),
        total=[t("合计", "Total"), None, None, summary]
        if (summary := summarise_year(record))
        else (),
        widths=(1, 2, 2, 10),
    ).with_signatures(office, language())
