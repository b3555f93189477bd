"""Import the records of families in need from a spreadsheet; ``sheets`` reads its layout.

An import job first validates the whole file, then creates the families in batches. Between the two
steps its data is stored encrypted. No message may quote a cell, as messages are stored in clear.

Only an organisation's own coordinators may learn which families it lists. A repeated
upload is therefore recognised by ``FIRST_VALUES``: a keyed hash of the uploader and the values that
she first entered. ``row.findings`` is the text of the table's titles and headings.

A ``family`` holds its main person's details at the top level, and the others in ``members``.
``guardian`` is an entrusted carer. CHILD_TYPES are the types of need that imply a child.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

import bson
from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.duplicates import (
    FIRST_VALUES,
    DuplicateFamily,
    find_duplicate,
    find_duplicates,
    first_values_hash,
)
from services.registers.casework.families.cases.families import FAMILIES
from services.registers.casework.families.cases.fields import BY_NAME, MEMBERS
from services.registers.casework.families.cases.filing import (
    FILING,
    LISTED,
    OWN,
    Filing,
    NobodyCouldRead,
    ask_where_to_file,
    filed_above,
)
from services.registers.casework.families.cases.policy import is_local_coordinator
from services.registers.casework.families.cases.sheets.adults import flag_adults
from services.registers.casework.families.cases.sheets.columns import COLUMNS
from services.registers.casework.families.cases.sheets.households import Households
from services.registers.casework.families.cases.sheets.interpret import interpret
from services.registers.casework.families.cases.sheets.people import (
    build_family,
    drop_parent_as_carer,
    relatives_in,
)
from services.registers.casework.families.cases.undoing import AddedFamilies
from services.registers.casework.families.domain import (
    CHILD_TYPES,
    FAMILY_TYPES,
    check_past,
    children_of,
    complete_people,
    is_age_given,
    is_duplicate,
    people_of,
)
from services.registers.context import Context
from services.registers.core.case_forms.cases.importer import RegisterImporter
from shared.cases import SYSTEM, CaseChange, CaseRepository
from shared.cases.import_undo import NEW_CASE
from shared.ids import id_from
from shared.imports.base import uploader_of
from shared.imports.choices import SKIP, Choices
from shared.imports.columns import CellMissing, CellTooLong
from shared.imports.importer import Entry, ParsedRow, failures
from shared.imports.jobs import record_outdated
from shared.imports.layout import Layout
from shared.imports.masking import mask_ids
from shared.imports.organisations import name_key
from shared.imports.questions import Option, Question, answer
from shared.imports.rows import RowLocation
from shared.imports.store.changes import ChangeLog
from shared.imports.undo.reverser import Reverser
from shared.refusal import Conflict, Invalid, Refusal
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document

_OLDEST_STUDENT = 25

_NAMESAKE = "namesake"


class HouseholdSizeDiffers(Invalid):
    zh = "家庭人口与表中列出的本户人数（{count}人）不一致，请核对是否漏人或串户。"
    en = "The household size differs from the number of people listed for it, which is {count}."


class AdultAmongChildren(Invalid):
    zh = "表格标题写的是儿童名单，这一行却是成年人，请核对。"
    en = "The title lists children, but this is an adult."


class FamilyListedTwice(Conflict):
    zh = (
        "与{row:zh}的家庭有同一人。如仅为同名，请为两人填写身份证号或出生年份，"
        "或在姓名后注明区别；如为同一户，请跳过或填写相同的户编号。"
    )
    en = (
        "The family in row {row} has the same person. If they only share a name, give both an ID "
        "number or year of birth, or add a distinction to the name. Otherwise skip these rows, or "
        "give them one household number."
    )


class FamilyImporter(RegisterImporter):
    """Validates and creates the families of one uploaded file. It never edits an existing one."""

    name = "families"
    key_name = "imports/families"
    columns = COLUMNS
    confidential = True
    fixed_questions = (ask_where_to_file(),)
    batch_size = 25
    """Small, because a batch locks the record-number counter and so blocks other new families."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self._families = CaseRepository(FAMILIES, context)
        self._households = Households()
        self._filing: Filing | None = None
        # This file's families so far, with their rows, by (organisation id, name or ID number).
        self._earlier_families: dict[tuple[str, str], list[tuple[RowLocation, Document]]] = {}
        self._description = ("", "")

    def interpret(self, layouts: Sequence[Layout]) -> None:
        interpret(layouts, self._context.today)

    def group_of(self, row: ParsedRow) -> object:
        return self._households.key_of(row)

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Validate one household's rows and return the family, encrypted, for ``write``.

        Raises DuplicateFamily only if the uploader may read the existing record.
        """
        self._households.check(rows[0])
        family = build_family(rows, self._context.today)
        today = self._context.today
        self._check_size(rows, 1 + len(family["members"]))
        place = family.pop("organisation", None)
        # Prefer a row with an address, which may determine the default organisation (``home``).
        ranked = sorted(rows, key=lambda row: not row.values["address"])
        placed = next((row for row in ranked if row.values["organisation"] == place), rows[0])
        organisation = self._find_organisation(placed, job)
        family["organisation_id"] = organisation["_id"]
        is_closed = family.pop("record_status", "") == "closed"
        complete_people(family, today)
        drop_parent_as_carer(family, rows)
        flag_adults(family, rows)
        _check_has_child(family, rows[0], today)
        is_unclear = _is_head_taken_for_child(family, rows[0])
        if is_unclear and not self._was_entered(family, job["by"]):
            family["age_group"] = _ask_age_of_heads(rows[0])
        check_past(family["seen_before"], today, "seen_before")
        family["is_namesake"] = rows[0].answers.get(_namesake_key(rows)) == _NAMESAKE
        family, organisation, was_entered = self._file(family, organisation, rows[0], job)
        if not is_closed:
            self._refuse_duplicate_in_file(family, rows)
        key = id_from(job["_id"], rows[0].sheet, str(rows[0].number))
        if was_entered or self._is_already_imported(family, rows, job["by"], is_closed=is_closed):
            self._already_imported.add(key)
        else:
            # Ask whether two new households with the same carer are really one.
            self._households.check_new(rows[0])
        self._description = _describe(family, organisation["name"], today)
        values = self.seal(bson.encode(family), job["_id"])
        record = {"id": key, "row": rows[0].number, "values": values, "is_closed": is_closed}
        return Entry([key], record, len(rows))

    def check(self, row: ParsedRow, job: Document) -> Iterator[Refusal]:
        """Look for the organisation of a row that has other errors."""
        return failures(lambda: self._find_organisation(row, job))

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Return the preview text of the latest ``entry`` call, whose record is encrypted."""
        return self._description

    def reversers(self) -> Sequence[Reverser]:
        return [AddedFamilies(self._context)]

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        """Create a batch of validated families, and report those that someone added meanwhile."""
        log = ChangeLog(job, self._context.store.database, session)
        for record in records:
            family = bson.decode(self.unseal(record["values"], job["_id"]))
            case_type = _CLOSED_FAMILIES if record.get("is_closed") else FAMILIES
            families = CaseRepository(case_type, self._context, session)
            try:
                families.create(family, by=uploader_of(job), case_id=record["id"])
                log.add(AddedFamilies.kind, record["id"], NEW_CASE)
            except DuplicateFamily:  # added since the file was checked
                subject = f"#{record['row']}"
                record_outdated(self._context.store.database, job["_id"], subject, session)
        log.save()

    def _file(
        self, family: Document, listed: OrganisationReplica, row: ParsedRow, job: Document
    ) -> tuple[Document, OrganisationReplica, bool]:
        """Return the family, its organisation, and whether it was already filed in either place.

        Asks where to file a family that nobody could read. Raises NobodyCouldRead.

        ``listed`` is the organisation in the sheet. It is *vacant* if it has no coordinator. The
        user can leave the family there (LISTED), or file it in her own organisation above (OWN),
        which adds the listed place to its address.
        """
        self._filing = filing = self._filing or Filing(job["by"], self._context)
        if not (own := filing.own_organisation(listed)):
            return family, listed, False
        above = filed_above(family, listed, own)
        choice = row.answers.get(FILING)
        was_entered = any(self._was_entered(item, job["by"]) for item in (family, above))
        if was_entered or choice == LISTED or not filing.is_vacant(listed):
            return family, listed, was_entered
        if choice == OWN:
            if len(above["address"]) > BY_NAME["address"].maximum:
                raise CellTooLong(field="address", most=BY_NAME["address"].maximum)
            return above, own, False
        question = ask_where_to_file(own["name"], own["name"])
        raise NobodyCouldRead(field="organisation").asking(question)

    def _was_entered(self, family: Document, uploader_id: str) -> bool:
        """Check whether the uploader has entered exactly these values before."""
        ids = self._context.store.replicas.with_predecessors([family["organisation_id"]])
        entered = [family | {"organisation_id": key} for key in ids]
        entered += [values | {"is_namesake": True} for values in entered]
        digests = [first_values_hash(self._families, values, uploader_id) for values in entered]
        where = {"organisation_id": {"$in": ids}, FIRST_VALUES: {"$in": digests}}
        return bool(self._families.count(where, by=SYSTEM))

    def _check_size(self, rows: Sequence[ParsedRow], count: int) -> None:
        """Compare a stated size, unless the table does not set out to list whole households."""
        # Keep only the stated sizes that differ from the number of people found.
        sizes = {row.values["size"] for row in rows} - {None, count}
        if not sizes:
            return
        has_members = any(person.startswith("成员") for person in relatives_in(rows[0]))
        if has_members or self._households.lists_members(rows[0]) or min(sizes) < count:
            zh = "有些户的家庭人口与列出的人数不一致。请先核对；表中是否本来就没有列出全部成员？"
            en = "Some sizes differ from the people listed. Does the table list only some?"
            labels = {"listed": ("是，按列出的人导入", "Yes, import those listed")}
            error = HouseholdSizeDiffers(field="size", count=count)
            rows[0].choose(error, "household sizes", (zh, en), labels)

    def _is_already_imported(
        self, family: Document, rows: Sequence[ParsedRow], uploader_id: str, *, is_closed: bool
    ) -> bool:
        """Recognise the uploader's earlier rows, even if the record was edited or closed since.

        Only the row of a local coordinator is also compared with what other people entered.
        """
        families = self._families
        context = self._context
        if self._was_entered(family, uploader_id):
            return True
        if not is_local_coordinator(uploader_id, family["organisation_id"], context):
            return False
        if other := find_duplicate(families, family, context):
            is_same = len(family["members"]) == len(other["members"]) and _is_part_of(family, other)
            if is_same and (other["by"] == uploader_id or is_closed):
                return True
            if not is_closed:
                error = DuplicateFamily(field="name", number=other["number"])
                if is_duplicate(family | {"is_namesake": True}, other):
                    raise error
                raise error.asking(_ask_about_record(rows, other["number"]))
        closed = find_duplicates(families, family, context, "closed")
        return any(
            len(family["members"]) == len(record["members"]) and _is_part_of(family, record)
            for record in closed
        )

    def _refuse_duplicate_in_file(self, family: Document, rows: Sequence[ParsedRow]) -> None:
        keys = [(family["organisation_id"], text) for text in _names_and_id_numbers(family)]
        for key in keys:
            for place, earlier in self._earlier_families.get(key, ()):
                if is_duplicate(family, earlier):
                    error = FamilyListedTwice(field="name", row=place)
                    may_be_namesake = not is_duplicate(family | {"is_namesake": True}, earlier)
                    raise error.asking(_ask_about_repeat(rows, place, may_be_namesake))
        for key in keys:
            self._earlier_families.setdefault(key, []).append((rows[0].location, family))


def _check_has_child(family: Document, row: ParsedRow, today: date) -> None:
    """Ask about a lone adult under a title about children, unless the table lists households."""
    key = "adults among children"
    born = family["birth_date"]
    is_adult = born and today.year - int(born[:4]) > _OLDEST_STUDENT and not family["members"]
    is_stated = "types" in row.captioned and CHILD_TYPES.issuperset(family["types"])
    if is_adult and is_stated and "户主" not in str(row.findings):
        zh = (
            "儿童名单中有成年人，是否照样导入？如果这些是帮扶人的姓名，"
            "请把“姓名”改选为儿童所在的列，或跳过这些行。"
        )
        en = "Import the adults in this list? For helpers, change the Name column or skip them."
        labels = {"yes": ("是儿童的家长，导入", "They are the children's carers: import them")}
        row.choose(AdultAmongChildren(field="birth_date"), key, (zh, en), labels)


def _is_head_taken_for_child(family: Document, row: ParsedRow) -> bool:
    """Check for a lone head of household (户主) of unknown age, who would count as a child."""
    is_lone_head = "户主" in str(row.findings) and not family["members"]
    return is_lone_head and not is_age_given(family) and not CHILD_TYPES.isdisjoint(family["types"])


def _ask_age_of_heads(row: ParsedRow) -> str:
    zh = "这些家庭的困难类型与儿童有关，但表中每户只有一个姓名，也没有年龄。这个姓名是谁的？"
    en = "These families have a child's situation, but one name and no age. Whose name is it?"
    labels = {
        "adult": ("成年户主（导入后请补登儿童）", "An adult's: add the child after the import"),
        "child": ("儿童本人", "The child's"),
    }
    return row.choose(CellMissing(field="name"), "age of lone heads", (zh, en), labels)


def _names_and_id_numbers(family: Mapping[str, Any]) -> Iterator[str]:
    for _, person in people_of(family):
        yield from filter(None, (name_key(person["name"]), person["identity_number"]))


def _is_part_of(part: Mapping[str, Any], whole: Mapping[str, Any]) -> bool:
    """Check that each person of one family is in the other, with every value that is given."""

    def agrees(person: Mapping[str, Any], other: Mapping[str, Any], names: Sequence[str]) -> bool:
        return all(
            value == other.get(name) or (name == "types" and {*value} <= {*other[name]})
            for name in names
            if (value := person.get(name))
        )

    own = [f.name for f in FAMILIES.input_fields if f.name not in ("members", "organisation_id")]
    details = [field.name for field in MEMBERS.members]
    return agrees(part, whole, own) and all(
        any(agrees(member, other, details) for other in whole["members"])
        for member in part["members"]
    )


def _create_closed(change: CaseChange) -> None:
    if FAMILIES.on_create:
        FAMILIES.on_create(change)
    change.record["status"] = "closed"


_CLOSED_FAMILIES = replace(FAMILIES, on_create=_create_closed)


def _namesake_key(rows: Sequence[ParsedRow]) -> str:
    return f"repeat in {rows[0].reference}"


def _list_repeat_options(rows: Sequence[ParsedRow], may_be_namesake: bool) -> list[Option]:
    skipped = {row.reference: SKIP for row in rows}
    skip = Option("是重复的，跳过", "Yes, skip the repeat", Choices(rows=skipped))
    add = answer(_namesake_key(rows), _NAMESAKE, "不是，仅为同名", "No, they only share a name")
    return [skip, add] if may_be_namesake else [skip]


def _ask_about_record(rows: Sequence[ParsedRow], number: str) -> Question:
    place = rows[0].location
    return Question(
        _namesake_key(rows),
        f"{place:zh}与家庭档案{number}是同一户吗？",
        f"Is row {place} a repeat of family record {number}?",
        _list_repeat_options(rows, may_be_namesake=True),
    )


def _ask_about_repeat(
    rows: Sequence[ParsedRow], earlier: RowLocation, may_be_namesake: bool
) -> Question:
    place = rows[0].location
    return Question(
        _namesake_key(rows),
        f"{place:zh}与{earlier:zh}是同一户吗？",
        f"Is row {place} a repeat of row {earlier}?",
        _list_repeat_options(rows, may_be_namesake),
    )


def _describe(family: Document, organisation: str, today: date) -> tuple[str, str]:
    people = [
        f"{person['name']} ({details})" if details else person["name"]
        for person in (family, *family["members"])
        for details in [" ".join(filter(None, (person["relation"], person["birth_date"])))]
    ]
    zh, en = ([FAMILY_TYPES[name][index] for name in family["types"]] for index in (0, 1))
    zh_parts = ["、".join(people), "、".join(zh), organisation]
    en_parts = [", ".join(people), ", ".join(en), organisation]
    children = children_of(family, today)
    unknown = [child["name"] for child in children if not is_age_given(child)]
    adults = [p["name"] for _, p in people_of(family) if not (p in children or p["birth_date"])]
    reached = [m["name"] for m in family["members"] if m["phone"] and m["phone"] == family["phone"]]
    for zh_label, en_label, names in (
        ("本户电话取自", "Family's phone from", reached),
        ("委托监护人", "Entrusted carer", [family["guardian"]]),
        ("按成年人登记", "Counted as an adult", adults),
        ("年龄不详，按儿童对待", "Age unknown, so counted as a child", unknown),
    ):
        if any(names):
            zh_parts.insert(0, f"{zh_label}：" + mask_ids("、".join(names)))
            en_parts.insert(0, f"{en_label}: " + mask_ids(", ".join(names)))
    return " · ".join(zh_parts), " · ".join(en_parts)
