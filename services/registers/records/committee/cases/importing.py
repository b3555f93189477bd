"""Import a list of committee members (执委) or delegates (妇女代表) into existing terms.

A woman who is in both lists, in one file or two, gets one record. It stores her name as ``title``.
Its ``entry`` says how she joined after the election, and is empty if she was elected with the term.
"""

import re
from collections.abc import Iterator, Sequence

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.importer import RegisterImporter
from services.registers.records.committee import domain
from services.registers.records.committee.cases.contacts import check_contacts
from services.registers.records.committee.cases.handover import blank_member
from services.registers.records.committee.cases.records import MEMBERS, NOT_VOID, TERMS
from services.registers.records.committee.cases.rosters import list_members
from services.registers.records.committee.cases.sheets.columns import (
    COLUMNS,
    FIELDS,
)
from services.registers.records.committee.cases.sheets.interpret import (
    interpret,
    notes_of,
)
from services.registers.records.committee.cases.sheets.joining import settle_joining
from services.registers.records.committee.cases.sheets.seats import (
    SEAT_LABELS,
    RowAgainstTitle,
    choose_post,
    seat_of,
    stated_post,
)
from services.registers.records.committee.cases.undoing import (
    AddedMembers,
    EditedMembers,
    note_member,
)
from services.registers.records.committee.store import contact_ids as list_contact_ids
from services.registers.records.committee.store import link_contacts
from shared.cases import SYSTEM, CaseRepository, CaseView, Record
from shared.cases.import_undo import read_history_length
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.ids import id_from
from shared.imports.base import uploader_of
from shared.imports.columns import (
    CellMissing,
    CellTooLong,
)
from shared.imports.importer import Entry, ParsedRow, failures
from shared.imports.place_names import level_of, place_of
from shared.imports.store.changes import ChangeLog
from shared.imports.undo.reverser import Reverser
from shared.parsing.cells import split_list
from shared.parsing.text import HAN
from shared.refusal import Conflict, Invalid, Refusal
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document

# A level without the name of a place: 本村 or 镇级, but not 青山镇.
_BARE_LEVEL = re.compile(r"[本我全各]?(村|社区|乡?镇|乡|街道|[区县])(?:\(\w+\))?级?")
# The place in a title: 青山镇妇联执委名单 or 东村第五届执委, but not 执委名单.
_PLACE = re.compile(
    r"\w+?(?:[(（](?:社区|居|街道|镇)[)）])?(?:妇联|(?<=[村区镇乡道县])(?=第|执委|妇女))"
)
_COPIED_FIELDS = (*domain.PERSONAL_DETAILS, "entry", "joined_on", "entry_reason")


class TermMissing(Invalid):
    zh = "{name}还没有登记这一届。请先在“执委与代表”中新增届次，再导入。"
    en = "{name} has no such term. Add it under Committee first, then import again."


class MemberMayExist(Conflict):
    zh = "本届名册中已有同名人员，但资料不同。请确认是不是同一人。"
    en = (
        "This term's roster has someone of this name with other details. Say whether she is the "
        "same person."
    )


class CommitteeImporter(RegisterImporter):
    """The importer for one job."""

    name = "committee"
    key_name = "imports/committee"
    columns = COLUMNS
    batch_size = 25
    interpret = staticmethod(interpret)

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        # Terms by (organisation id, number or None for the current one). The next two are keyed by
        # term id, and hold the chair's name and the members already stored.
        self._terms: dict[tuple[str, int | None], CaseView | None] = {}
        self._chairs: dict[str, str] = {}
        self._stored: dict[str, list[CaseView]] = {}

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Check everything that saving would refuse, and return the form's values."""
        row = rows[0]
        today = self._context.today.isoformat()
        values = row.values
        term = self._find_term(row, job)
        level = self._replicas.known_organisation(term["organisation_id"])["level"]
        member = blank_member(term["_id"]) | seat_of(row, choose_post(row, level))._asdict()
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
        dated = notes_of(row).dates.get(row.number)
        note = notes_of(row).notes.get(row.number, dated)
        if note and not (stored or values["entry"]):
            member |= settle_joining(row, note, term, today)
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
            lambda: seat_of(row, stated_post(row)),
            lambda: self._find_villages(row, self._find_term(row, job)),
        )

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        member = entry.record
        term = next(row for row in self._terms.values() if row and row["_id"] == member["term_id"])
        office = self._context.store.replicas.known_organisation(term["organisation_id"])["name"]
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
        if row.values["organisation"] or not (title := _PLACE.search(notes_of(row).title)):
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
        return self._replicas.known_organisation(row.choose(error, key, (zh, en), labels))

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
        return seat_of(row, row.choose(error, key, texts, SEAT_LABELS))._asdict()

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
        wording = (
            f"{row.location:zh}的“{name}”是哪一位？",
            f"Who is “{name}” in row {row.location}?",
        )
        chosen = row.choose(MemberMayExist(field="name"), key, wording, labels)
        return next((other for other in namesakes if other["_id"] == chosen), None)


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


def _check_values(member: Record, term: Record, today: str) -> None:
    if bool(member["entry"]) != bool(member["joined_on"]):
        raise CellMissing(field="joined_on" if member["entry"] else "entry")
    if (member["birth_date"] or "") > today:
        raise domain.InTheFuture(field="birth_date")
    if len(member["workplace"]) > (limit := FIELDS["workplace"].maximum):
        raise CellTooLong(field="workplace", most=limit)
    domain.check_joining(member, term, today)
