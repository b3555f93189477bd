"""Import a list of committee members (执委) or delegates (妇女代表) into existing terms.

A *seat* is a post on the committee, a place as delegate, or both. A woman who is in both lists, in
one file or two, gets one record. Her *post* is her role in the federation, and her *job* is her
work elsewhere. A member record stores her name as ``title``. Its ``entry`` says how she joined
after the election, and is empty if she was elected with the term.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from pymongo.client_session import ClientSession

from services.registers.case_forms.cases.importer import RegisterImporter
from services.registers.committee import domain
from services.registers.committee.cases.contacts import check_contacts
from services.registers.committee.cases.handover import blank_member
from services.registers.committee.cases.post_columns import HOLDER_COLUMNS, read_post_columns
from services.registers.committee.cases.records import MEMBERS, NOT_VOID, TERMS
from services.registers.committee.cases.rosters import list_members
from services.registers.committee.cases.undoing import AddedMembers, EditedMembers, note_member
from services.registers.committee.store import contact_ids as list_contact_ids
from services.registers.committee.store import link_contacts
from services.registers.context import Context
from shared.cases import SYSTEM, CaseRepository, CaseView, Record
from shared.cases.import_undo import read_history_length
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.ids import id_from
from shared.imports.base import uploader_of
from shared.imports.births import parse_birth
from shared.imports.captions import TITLE, without_numbering
from shared.imports.choices import KEEP
from shared.imports.columns import (
    CellMissing,
    CellTooLong,
    CellUnreadable,
    Column,
    has_text,
    parse_code,
    parse_yes_no,
    text_up_to,
)
from shared.imports.headings import normalise_heading
from shared.imports.importer import Entry, ParsedRow, failures
from shared.imports.jobs import is_strict
from shared.imports.layout import Heading, Layout
from shared.imports.organisations import ORGANISATION, VILLAGE_HEADINGS
from shared.imports.people import ID_NUMBER
from shared.imports.place_names import level_of, name_key, place_of
from shared.imports.questions import Question, ask_to_choose, unknown_value
from shared.imports.reading.other_people import quote_column
from shared.imports.store.changes import ChangeLog
from shared.imports.undo.reverser import Reverser
from shared.parsing.cells import split_list
from shared.parsing.date_words import numeral_to_digits
from shared.parsing.marks import TICKS
from shared.parsing.periods import parse_last_period, parse_span
from shared.parsing.phones import parse_phone
from shared.parsing.text import HAN
from shared.refusal import Conflict, Invalid, Refusal
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document
from shared.time.periods import first_day, is_day, last_day

_FIELDS = {field.name: field for field in MEMBERS.fields}
_NUMERAL = r"(\d{1,2}|[一二三四五六七八九十]{1,3})"
_SEAT_LABELS = {zh: (zh, en) for zh, en in (*domain.POSTS.values(), domain.DELEGATE)}
_POST_HEADINGS = ("妇联职务", "执委会职务", "妇联任职", "担任职务", "当选职务", "妇联内职务")
# The upper heading, if any, of columns that tick a post:
# 妇联职务 or 任职情况(打√), but not 原任职务.
_ABOVE_TICKS = re.compile(
    rf"(?:妇联|执委会)?(?:现任|担任|当选)?(?:职务|任职|身份)?(?:情况)?(?:\(.*[{TICKS}勾].*\))?"
)
# The text around a post in a title: 妇联副主席名单(共2人) leaves 副主席.
_HEAD_COUNT = re.compile(r"^妇联|(?:名单)?:?\(?(?:共?[\d一二两三四五六七八九十]+[人名])?\)?:?$")
# Words showing that a list has more than plain members or delegates, such as chairs or observers.
_OTHER_SEATS = "主席|常委|列席|候[选补]|特邀|顾问|[离卸]任"
# A federation post within a job title: 东村妇联兼职副主席, but not 工会主席.
_POST_IN_JOB = re.compile(r"(\w*?)妇联(?:党组\w+、)?((?:[专兼挂]职)?副?主席)")
# A level without the name of a place: 本村 or 镇级, but not 青山镇.
_BARE_LEVEL = re.compile(r"[本我全各]?(村|社区|乡?镇|乡|街道|[区县])(?:\(\w+\))?级?")
# The place in a title: 青山镇妇联执委名单 or 东村第五届执委, but not 执委名单.
_PLACE = re.compile(
    r"\w+?(?:[(（](?:社区|居|街道|镇)[)）])?(?:妇联|(?<=[村区镇乡道县])(?=第|执委|妇女))"
)
# A note that a member joined after the election: 增补 or 2025年3月接任, but not 2025年3月离任.
_JOINED = re.compile("[增替递]补|补选|20\\d\\d[年./-].{0,8}(?:接[替任]|[新起]任|[任到][职任]|当选)")
# Words in the heading of a date of taking office, as in 任职时间 or 当选日期.
_TOOK_OFFICE = "任|当选|就职|[起开]始|[进加]入|(?i:since|elected|start)"
_DATE_IN_TEXT = re.compile(r"20\d\d[年./-][\d月日./-]*")
_WITH_TERM = "从本届开始之日起任职", "in office from the start of the term"
_COPIED_FIELDS = (*domain.PERSONAL_DETAILS, "entry", "joined_on", "entry_reason")


class _TableNotes(NamedTuple):
    title: str
    notes: dict[int, str]
    """By row, an unused cell that may say that the member joined after the election."""
    dates: dict[int, str]
    """By row, a date in a column such as 任职时间. Only a strict import asks about it."""


def _notes_of(source: ParsedRow | Layout) -> _TableNotes:
    return source.findings if isinstance(source.findings, _TableNotes) else _TableNotes("", {}, {})


class TermMissing(Invalid):
    zh = "{name}还没有登记这一届。请先在“执委与代表”中新增届次，再导入。"
    en = "{name} has no such term. Add it under Committee first, then import again."


class MemberMayExist(Conflict):
    zh = "本届名册中已有同名人员，但资料不同。请确认是不是同一人。"
    en = (
        "This term's roster has someone of this name with other details. Say whether she is the "
        "same person."
    )


class RowAgainstTitle(Invalid):
    zh = "这一行与表格标题、所选组织或其他行对不上，请核对后再导入。"
    en = (
        "This row does not match the sheet's title, the selected organisation or another row. "
        "Check it before importing."
    )


def _term_in(title: str) -> str | None:
    match = re.search(rf"第{_NUMERAL}届", title)
    return match[0] if match else None


def _seat_in(title: str) -> str | None:
    """Return the seat of everyone under a title such as 副主席（2人）, unless it names several.

    >>> _seat_in("副主席（2人）"), _seat_in("第五届执委名单"), _seat_in("执委及代表名单")
    ('副主席', '执委', None)
    """
    if domain.is_post(label := _HEAD_COUNT.sub("", name_key(title))):
        return label
    # 代表大会 is the congress, not a seat. Any match of _OTHER_SEATS makes the result None.
    patterns = {"执委": "执委|执行委员", "代表": "代表(?!大会)", None: _OTHER_SEATS}
    seats = [seat for seat, pattern in patterns.items() if re.search(pattern, title)]
    return seats[0] if len(seats) == 1 else None


def _parse_ordinal(text: str, _formats: Sequence[str]) -> int:
    if match := re.fullmatch(rf"(?:第|Term ?)?{_NUMERAL}届?", parse_code(text)):
        return int(numeral_to_digits(match[1]))
    raise CellUnreadable(zh="届次，例如第五届", en="a term number, such as 5")


def _parse_birth(text: str, _formats: Sequence[str]) -> str:
    if len(readings := parse_birth(text).readings) != 1:
        raise CellUnreadable(zh="年月，例如 1980-05", en="a month, such as 1980-05")
    return str(readings[0])[: len("1980-05")]


def _parse_day(text: str, formats: Sequence[str]) -> str:
    if not is_day(day := parse_last_period(text, formats)):
        raise CellUnreadable(zh="完整的日期", en="a full date")
    return day


def _parse_phone(text: str, _formats: Sequence[str]) -> str:
    return parse_phone(parse_code(text), "CN")


def _column(name: str, *also: str, **options: Any) -> Column:
    field = _FIELDS[name]
    options.setdefault("parse", text_up_to(field.maximum))
    zh, en = field.words
    zh_help, en_help = options.pop("help", ("", ""))
    return Column(name, zh, en, zh_help, en_help, also=also, **options)


COLUMNS = (
    _column(
        *("name", "执委姓名", "代表姓名"),
        *(f"姓名{link}{phone}" for link in "及和/" for phone in ("电话", "联系电话", "联系方式")),
        required=True,
        example="王小芳",
        names_person=True,
        keeps_distinctions=True,
        lists_people=True,
    ),
    _column(
        "post",
        *("职务", *_POST_HEADINGS[1:]),
        help=("例如：兼职副主席、代表。", "For example: Part-time vice-chair, Delegate."),
        example="执委",
        same_for_all=True,
        stated_in=_seat_in,
        looks_like=domain.is_post,
    ),
    Column(
        "post_tick", "职务勾选列", "Tick for a post", parse=parse_yes_no, listed=False, repeats=True
    ),
    *HOLDER_COLUMNS,
    _column("is_delegate", "是否代表", "是否妇女代表", "是否为代表", parse=parse_yes_no),
    _column("workplace", "工作单位", "单位", "单位及职务", "工作单位和职务", "现工作单位及职务"),
    Column("job", "单位职务", "Job", listed=False, also=("现任职务", "社会职务", "职业")),
    _column("birth_date", "出生日期", parse=_parse_birth),
    _column("ethnicity"),
    _column("politics", "党派"),
    _column("education", "文化程度", "文化", "最高学历", "文化水平"),
    _column("sector", "代表类别"),
    _column("phone", "手机号", "手机号码", "电话", "联系方式", parse=_parse_phone, secret=True),
    _column(
        "village_ids",
        *("联系村", "联系村社区", "联系社区", "联系点", "挂点村"),
        help=("多个用顿号分开。", "Separate several with commas."),
        parse=text_up_to(1000),
    ),
    _column("volunteer_id", "志愿者编号", "Volunteer number", parse=parse_code),
    _column("entry", "产生方式", choices=domain.ENTRIES | {"": ("当选", "Elected", "选举")}),
    _column("joined_on", "增补日期", "增补时间", "替补日期", parse=_parse_day, default=_WITH_TERM),
    _column("entry_reason", "增补原因"),
    replace(ORGANISATION, also=("所属妇联", "任职妇联", "妇联名称")),
    Column(
        "ordinal",
        "届次",
        "Term",
        "不填则导入到本届。",
        "Leave empty for the current term.",
        parse=_parse_ordinal,
        stated_in=_term_in,
        default=("本届", "the current term"),
        looks_like=re.compile(rf"第?{_NUMERAL}届").fullmatch,
    ),
    Column(
        "contact_ids",
        "联系志愿者",
        "Contact volunteers",
        "姓名或志愿者编号，多个用顿号分开。",
        "Names or volunteer numbers, separated by commas.",
        parse=text_up_to(2000),
        also=("联系的志愿者",),
    ),
    replace(ID_NUMBER, identifies=False, is_hint=True, parse=text_up_to(200)),  # only to mask it
)


class CommitteeImporter(RegisterImporter):
    """The importer for one job."""

    name = "committee"
    key_name = "imports/committee"
    columns = COLUMNS
    batch_size = 25

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        # Terms by (organisation id, number or None for the current one). The next two are keyed by
        # term id, and hold the chair's name and the members already stored.
        self._terms: dict[tuple[str, int | None], CaseView | None] = {}
        self._chairs: dict[str, str] = {}
        self._stored: dict[str, list[CaseView]] = {}

    @staticmethod
    def interpret(layouts: Sequence[Layout]) -> None:
        """Correct each table's proposed columns, and note its title and its dates of joining."""
        for layout in layouts:
            headings = {normalise_heading(row.name): row for row in layout.headings}
            post_headings = [name for name in _POST_HEADINGS if name in headings]
            # Beside a column such as 妇联职务, a plain 职务 is the member's job.
            if "职务" in headings and post_headings:
                layout.assign(headings["职务"], "job")
                layout.assign(headings[post_headings[0]], "post")
            # Drop an annex number such as 附件2： from the titles.
            titles = (
                re.sub(r"^附[件表]\s*[\d一二三四五六七八九十-]*[:：]?", "", t)
                for t in layout.titles
            )
            title = " ".join([*filter(None, titles)][:2])
            chairs = read_post_columns(layout, COLUMNS)
            layout.findings = _TableNotes(
                title, _find_joining_notes(layout), _find_joining_dates(layout)
            )
            _assign_ticks(layout)
            _ask_about_unused(layout, chairs)
            layout.covered.add(TITLE)  # see _find_office

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Check everything that saving would refuse, and return the form's values."""
        row = rows[0]
        today = self._context.today.isoformat()
        values = row.values
        term = self._find_term(row, job)
        member = blank_member(term["_id"]) | _seat_of(row, self._choose_post(row, term))._asdict()
        member |= {name: values[name] for name in _COPIED_FIELDS if values[name]}
        # Remove the spaces that pad a Chinese name: 王 芳 becomes 王芳.
        member["title"] = re.sub(rf"(?<=[{HAN}])\s+(?=[{HAN}])", "", values["name"])
        member["workplace"] = "".join(filter(None, (values["workplace"], values["job"])))
        member["village_ids"] = self._find_villages(row, term)
        if number := member["volunteer_id"]:
            member["volunteer_id"] = self._find_volunteer_id(number, "volunteer_id", job)
        member["contact_ids"] = self._find_contacts(row, {**term, **member}, job)
        _check_values(member, term, today)
        details = (member[name] or "" for name in ("title", "workplace", "birth_date"))
        # This fingerprint is stored, so that the row is recognised after the record is edited.
        member["import_key"] = id_from(term["_id"], *details, member["phone"] or "")
        stored = self._find_stored(member, row)
        dated = _notes_of(row).dates.get(row.number) if is_strict(job) else None
        note = _notes_of(row).notes.get(row.number, dated)
        if note and not (stored or values["entry"]):
            member |= _settle_joining(row, note, term, today)
        if member["post"] == "chair" and not (member["entry"] or (stored and stored["post"])):
            member |= self._settle_chair(row, term["_id"])
        # The seat is part of the key, so her rows as member and as delegate are not duplicates.
        key = f"{member['import_key']} {member['post']} {member['is_delegate']}"
        if stored:
            # This tells ``write`` which record to add the seat to. It is not stored.
            member["same_as"] = stored["_id"]
            if not _added_seat(stored, member):
                self._already_imported.add(key)
        return Entry([key], member)

    def check(self, row: ParsedRow, job: Document) -> Iterator[Refusal]:
        return failures(
            lambda: _seat_of(row, _stated_post(row)),
            lambda: self._find_villages(row, self._find_term(row, job)),
        )

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        member = entry.record
        term = next(row for row in self._terms.values() if row and row["_id"] == member["term_id"])
        office = self._context.store.copies.known_organisation(term["organisation_id"])["name"]
        zh, en = (
            " · ".join(filter(None, (member["title"], seat, member["workplace"], office, label)))
            for seat, label in zip(
                domain.seat_label(member), domain.term_label(term["ordinal"]), strict=True
            )
        )
        return zh, en

    def reversers(self) -> Sequence[Reverser]:
        return [EditedMembers(self._context), AddedMembers(self._context)]

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        members = CaseRepository(MEMBERS, self._context, session)
        by = uploader_of(job)
        database = self._context.store.database
        log = ChangeLog(job, database, session)
        for record in records:
            # For undo: the length of her history before this edit, or None for a new member.
            earlier_length = None
            member = {name: value for name, value in record.items() if name != "same_as"}
            contact_ids = member.pop("contact_ids", ())
            where = {"term_id": member["term_id"], "status": "open"}
            similar = [{"_id": record.get("same_as")}, {"title": member["title"]}]
            similar += [{"volunteer_id": member["volunteer_id"]}] if member["volunteer_id"] else []
            # Search again, because an earlier row of this file may have created her since.
            for stored in members.iterate(where | {"$or": similar}, by=SYSTEM):
                if stored["_id"] == record.get("same_as") or _is_same(stored, member):
                    earlier_length = read_history_length(members, stored["_id"])
                    saved = members.edit(stored["_id"], _added_seat(stored, member), by=by)
                    break
            else:
                key = id_from(job["_id"], member["import_key"])
                saved = members.create(member, by=by, case_id=key, check_people=False)
            new_ids = set(contact_ids)
            if new_ids:
                new_ids -= set(list_contact_ids(database, saved["holder_id"], session))
                link_contacts(database, saved["holder_id"], new_ids, self._context.clock(), session)
            note_member(log, members, saved["_id"], earlier_length, new_ids)
        log.save()

    def _find_office(self, row: ParsedRow, job: Document) -> OrganisationReplica:
        """Return the row's organisation. Ask if the title names another than the selected one."""
        office = self._find_organisation(row, job)
        if row.values["organisation"] or not (title := _PLACE.search(_notes_of(row).title)):
            return office
        place = re.sub(r"^\d+年度?", "", title[0])
        named = self._names_within(office["_id"]).matches(place)
        is_unknown = level_of(place) and not place_of(place).endswith(place_of(office["name"]))
        # A title such as 村妇联 names no place, so only its level can contradict the selection.
        if bare := _BARE_LEVEL.fullmatch(place_of(place)):
            named = []
            is_unknown = level_of(f"本{bare[1]}") != office["level"]
        if office in named or not (named or is_unknown):
            return office
        zh = f"标题写的是“{place}”。导入哪个妇联？"
        en = f"The title says “{place}”. Import where?"
        if not named:
            zh += "如属于别的妇联，请选择该组织后重新上传；还没有的，请先新增组织和届次。"
            en += " For another organisation, add it and its term if needed, and upload to it."
        labels = {node["_id"]: node["name"] for node in (*named, office)}
        error = RowAgainstTitle(field="organisation")
        key = f"organisation of {place}"
        return self._copies.known_organisation(row.choose(error, key, (zh, en), labels))

    def _find_term(self, row: ParsedRow, job: Document) -> CaseView:
        office = self._find_office(row, job)
        ordinal = row.values["ordinal"]
        if (key := (office["_id"], ordinal)) not in self._terms:
            where: Document = {"ordinal": ordinal, **NOT_VOID} if ordinal else {"status": "open"}
            where["organisation_id"] = office["_id"]
            self._terms[key] = CaseRepository(TERMS, self._context).find_one(where, by=SYSTEM)
        if term := self._terms[key]:
            return term
        raise TermMissing(field="ordinal", name=office["name"])

    def _choose_post(self, row: ParsedRow, term: Record) -> str | None:
        """Return the member's post. Ask if her section or job suggests another than the title."""
        post = _stated_post(row)
        name = row.values["name"]
        section = row.section.rpartition(" / ")[2]
        job = _POST_IN_JOB.search(f"{row.values['workplace'] or ''}{row.values['job'] or ''}")
        level = self._copies.known_organisation(term["organisation_id"])["level"]
        zh = f"{name}担任什么？"
        en = f"What is the post of {name}?"
        choose = partial(row.choose, RowAgainstTitle(field="post"))
        if re.search("候选|人选", _notes_of(row).title):
            texts = (
                "这是候选人名单。请跳过未当选的人。",
                "Skip the candidates who were not elected.",
            )
            # The only answer is "yes". The call blocks the row until the user has given it.
            choose("candidates", texts, {"yes": ("其余都已当选", "The rest were elected")})
        if "post" in row.captioned and not _seat_in(without_numbering(section)):
            key = f"post of {name} in {row.reference}"
            if re.search(_OTHER_SEATS, section):
                return choose(
                    key, (f"“{section}”中的{zh}", f"Under “{section}”: {en}"), _SEAT_LABELS
                )
            # In 东村妇联副主席, job[1] is 东村 and job[2] is 副主席. Ask only if that place is at
            # this committee's level or is unnamed: a village's chair can be a plain town member.
            if job and post == "执委" and (not job[1] or level_of(f"本{job[1]}") == level):
                texts = f"“{job[0]}”{zh}", f"{en} Her job is “{job[0]}”."
                return choose(key, texts, {text: text for text in (job[2], "执委")})
        return post

    def _settle_chair(self, row: ParsedRow, term_id: str) -> Document:
        """Ask for a chair's real seat if the term has another chair, stored or in this file."""
        name = row.values["name"]
        stored = self._stored[term_id]
        serving = (m["title"] for m in stored if (m["post"], m["status"]) == ("chair", "open"))
        if (chair := self._chairs.setdefault(term_id, next(serving, name))) == name:
            return {}
        zh = f"{chair}已是这一届的主席。{name}担任什么职务？如属于别的妇联，请指定“所属组织”列。"
        en = f"{chair} chairs this term. What is the post of {name}?"
        texts = zh, f"{en} Several committees need an Organisation column."
        key = f"post of second chair {name} in {row.reference}"
        error = RowAgainstTitle(field="post")
        return _seat_of(row, row.choose(error, key, texts, _SEAT_LABELS))._asdict()

    def _find_villages(self, row: ParsedRow, term: Record) -> list[str]:
        names = self._names_within(term["organisation_id"])
        texts = split_list(row.values["village_ids"] or "")
        villages = [names.find(text, "village_ids") for text in texts]
        if any(village["level"] != "village" for village in villages):
            raise domain.VillageNotBelow(field="village_ids")
        return [village["_id"] for village in villages]

    def _find_contacts(self, row: ParsedRow, member: Record, job: Document) -> list[str]:
        field = "contact_ids"
        if len(texts := split_list(row.values[field] or "")) > domain.MAX_CONTACTS:
            raise domain.TooManyContacts(field=field, limit=domain.MAX_CONTACTS)
        ids = [self._find_volunteer_id(text, field, job) for text in texts]
        return sorted(check_contacts(member, ids, self._context, field)) if ids else []

    def _find_stored(self, member: Document, row: ParsedRow) -> CaseView | None:
        """Find the member in the term, even if renamed or erased. Raises MemberMayExist."""
        if (term_id := member["term_id"]) not in self._stored:
            self._stored[term_id] = list_members(term_id, SYSTEM, self._context)
        stored = self._stored[term_id]
        same = [other for other in stored if other.get("import_key") == member["import_key"]]
        same = same or [other for other in stored if _is_same(other, member)]
        namesakes = same or [other for other in stored if other["title"] == member["title"]]
        if len(same) == 1 or not namesakes:
            return next(iter(same), None)
        key = f"member in {row.reference}"
        name = member["title"]
        if row.share.people > 1:  # the cell names several people, and each needs her own question
            key += f" ({row.share.position + 1})"
        labels: dict[str, Sequence[str]] = {m["_id"]: f"{name} {m['workplace']}" for m in namesakes}
        if not same:
            labels["new"] = ("同名的另一人", "A namesake")
        wording = f"{row.place:zh}的“{name}”是哪一位？", f"Who is “{name}” in row {row.place}?"
        chosen = row.choose(MemberMayExist(field="name"), key, wording, labels)
        return next((other for other in namesakes if other["_id"] == chosen), None)


def _ticked_post(heading: Heading) -> str:
    return re.sub("^(?:是否为?)?(?:妇联)?", "", name_key("".join(heading.parts[-1:])))


def _assign_ticks(layout: Layout) -> None:
    """Find columns such as 副主席 that hold only ticks. They replace a title with that post."""
    if not layout.headings_of("post"):
        for heading in layout.headings_of(""):
            post = _ticked_post(heading)
            above = name_key("".join(heading.parts[:-1]))
            if domain.is_post(post) and _ABOVE_TICKS.fullmatch(above):
                with suppress(Invalid):  # a cell is neither yes nor no
                    ticks = {parse_yes_no(text) for text in layout.texts(heading) if has_text(text)}
                    if True in ticks:
                        layout.assign(heading, "post_tick")
    posts = {*map(_ticked_post, layout.headings_of("post_tick"))}
    if any(statement.text in posts for statement in layout.stated.get("post", ())):
        del layout.stated["post"]


def _stated_post(row: ParsedRow) -> str | None:
    ticked = (_ticked_post(p.heading) for p in row.parts if p.field == "post_tick" and p.value)
    return "、".join(filter(None, (*ticked, row.values["post"]))) or None


def _find_joining_notes(layout: Layout) -> dict[int, str]:
    """Return by row the unused cells that say that a member joined later, such as 2025年3月增补.

    Any other dated note may say that she left. It is included only once the user keeps its row.
    """
    return {
        line.number: text
        for heading in layout.headings_of("")
        for line in layout.data
        if _JOINED.search(text := heading.text_in(line))
        or (
            layout.choices.counted.get(heading.name, {}).get(text) == KEEP
            and _DATE_IN_TEXT.search(text)
        )
    }


def _find_joining_dates(layout: Layout) -> dict[int, str]:
    """Return by row an unused date that may be when she took office: "任职时间 2025.3".

    Dates of birth, of joining the Party or League, of starting work and of graduating are skipped.
    """
    return {
        line.number: f"{heading.label} {text}"
        for heading in reversed(layout.headings_of(""))  # a start stands before an end
        if not re.search("生|党|团|工作|毕业|(?i:birth)", heading.label)
        for line in layout.data
        if _DATE_IN_TEXT.search(text := heading.text_in(line))
        if _DATE_IN_TEXT.fullmatch(text) or re.search(_TOOK_OFFICE, heading.label)
    }


def _settle_joining(row: ParsedRow, note: str, term: Record, today: str) -> Document:
    """Ask when a member took office, unless her note is about a time outside the term so far.

    Return her ``entry`` and ``joined_on``, or {} if she was elected with the term. Until there is a
    valid answer, raise the question. It offers the note's date and also accepts a typed one.
    """
    key = f"joining {id_from(term['_id'], note)}"  # once for all rows that say the same
    entry = "substitute" if "替补" in note else "co_opted"
    zh, en = domain.ENTRIES[entry]
    start = term["starts"]
    labels = {}
    with suppress(Invalid):
        dated = _DATE_IN_TEXT.search(note)
        period = parse_span(dated[0] if dated else note).first
        if str(last_day(period)) <= start:
            return {}
        day = max(str(first_day(period)), start)
        if day > today:
            return {}
        labels[day] = f"按 {day} {zh}登记", f"{en}, recorded from {day}"
    if (text := row.answers.get(key)) == "elected":
        return {}
    error: Refusal = RowAgainstTitle(field="joined_on")
    try:
        if text:
            joining = {"entry": entry, "joined_on": _parse_day(text, ())}
            domain.check_joining(joining, term, today)
            return joining
    except Refusal as refusal:
        error = refusal
    labels["elected"] = f"换届时当选（{start}）", f"Elected with the term ({start})"
    quoted = f"“{note[:40]}”"
    zh = f"{quoted}：从哪一天起任职？"
    en = f"{quoted}: on which day did she take office?"
    raise error.asking(ask_to_choose(key, zh, en, labels)._replace(typed=("answers", key)))


def _ask_about_unused(layout: Layout, chairs: int) -> None:
    """Find an unused column that may give each row its own post or committee, and ask about it.

    ``chairs`` counts the names under a heading 主席.
    """
    posts = [text for heading in layout.headings_of("post") for text in layout.texts(heading)]
    chairs += sum(bool(re.search("(?<!副)主席", text)) for text in posts)  # not 副主席, a deputy
    # Several chairs, or a title such as 各村妇联执委名单, suggest a list of several committees.
    has_several_committees = chairs > 1 or re.search("[村各]|社区", _notes_of(layout).title)
    candidates = layout.headings_of("")
    if chairs > 1:
        candidates = candidates + layout.headings_of("workplace")
    place_columns = []
    for heading in candidates:
        if layout.is_chosen(heading):
            continue
        texts = set(layout.texts(heading)) - {""}
        if not posts and _propose_post_column(layout, heading, texts):
            continue
        if len(texts) > 1 and (heading.name in VILLAGE_HEADINGS or all(map(level_of, texts))):
            place_columns.append((len(texts), heading))
    if place_columns and has_several_committees and not layout.headings_of("organisation"):
        _, heading = max(place_columns, key=lambda column: column[0])  # names the most places
        layout.ask(_ask_about_column(layout, heading, "organisation", "任职妇联", "committee"))


def _propose_post_column(layout: Layout, heading: Heading, texts: set[str]) -> bool:
    """Use a column for the posts, or ask about it. Return False if none of its texts is a post."""
    are_posts = [domain.is_post(name_key(text).removeprefix("妇联")) for text in texts]
    if not any(are_posts):
        return False
    is_of_other_time = re.search("[原曾拟前届]", heading.label)  # 原任职务, 拟任职务
    if all(are_posts) and layout.is_on_page and not (layout.sections or is_of_other_time):
        layout.assign(heading, "post")
        layout.stated.pop("post", None)
    else:
        layout.ask(_ask_about_column(layout, heading, "post", "妇联职务", "post"))
    return True


def _ask_about_column(layout: Layout, heading: Heading, field: str, zh: str, en: str) -> Question:
    name = heading.name
    label = quote_column(layout, heading)
    kept = layout.fields.get(name, "")
    labels = {field: ("是，以此列为准", "Yes, follow this column"), kept: ("不是", "No")}
    zh = f"{label}是各人的{zh}吗？"
    en = f"Is {label} her {en}?"
    return ask_to_choose(f"{field} in {name}", zh, en, labels, ("headings", name))


def _is_same(stored: Record, member: Record) -> bool:
    is_linked = member["volunteer_id"] and stored["volunteer_id"] == member["volunteer_id"]
    return bool(is_linked) or domain.may_be_same(stored, member)


def _added_seat(stored: Record, member: Record) -> Document:
    """Return the seat that a stored member lacks, with details that she has left blank."""
    if stored["status"] != "open" or stored["title"] == ERASED_NAME:
        return {}
    if not any(member[name] and not stored[name] for name in domain.Seat._fields):
        return {}
    names = (*domain.Seat._fields, *domain.PERSONAL_DETAILS, "village_ids")
    return {name: member[name] for name in names if member[name] and not stored[name]}


def _seat_of(row: ParsedRow, text: str | None) -> domain.Seat:
    is_delegate = bool(row.values["is_delegate"])
    if not (text or is_delegate):
        key = "members without post"
        wording = "没有写职务的人员担任什么？", "What is the post of those who have none?"
        text = row.answers.get(key) or row.choose(
            CellMissing(field="post"), key, wording, _SEAT_LABELS
        )
    try:
        seat = domain.parse_seat(text) if text else domain.Seat(None, is_delegate)
    except domain.PostUnknown as error:
        options = [(value, *label) for value, label in _SEAT_LABELS.items()]
        raise error.asking(unknown_value("post", text or "", options, typed=True)) from None
    return seat._replace(is_delegate=seat.is_delegate or is_delegate)


def _check_values(member: Record, term: Record, today: str) -> None:
    if bool(member["entry"]) != bool(member["joined_on"]):
        raise CellMissing(field="joined_on" if member["entry"] else "entry")
    if (member["birth_date"] or "") > today:
        raise domain.InTheFuture(field="birth_date")
    if len(member["workplace"]) > (limit := _FIELDS["workplace"].maximum):
        raise CellTooLong(field="workplace", most=limit)
    domain.check_joining(member, term, today)
