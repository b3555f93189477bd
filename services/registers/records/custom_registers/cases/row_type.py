"""Build the case type of a register's rows from its definition.

The rows are cases, so that they get the usual forms, history and access checks. Each column becomes
a field named by its key: c1, c2 and so on. The office that defined the register may always enter
rows, and those below it only if their level, such as "town", is in ``levels``.

``successor_path`` is the path of the defining office, or of the one into which it has merged.
``role_for`` gives "coordinator" for a register with personal data, and otherwise "organiser".
COUNTED has the kinds of column that totals need: sums and the counting date.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import partial

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD, reopen_transition
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.records.custom_registers.cases.edits import build_dating, note_edit
from services.registers.records.custom_registers.cases.owners import follow_place_column
from services.registers.records.custom_registers.domain import errors
from services.registers.records.custom_registers.domain.definitions import (
    COUNTED,
    DATES,
    ENDED_ON,
    MAX_TEXT,
    NUMBERS,
    OWNER,
    Register,
    RegisterColumn,
    heading_of,
    is_required,
    role_for,
    shown_columns,
)
from services.registers.records.custom_registers.domain.rows import clean_value, derive, ending_day
from services.registers.records.custom_registers.store.erasure import erase_values
from services.registers.records.custom_registers.store.registers import ROWS
from shared.cases import (
    AccessRules,
    Caller,
    CaseChange,
    CaseField,
    CaseType,
    Cell,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.indexes import ATTACHMENTS
from shared.cases.refusals import FieldMissing, UnknownPerson
from shared.fields import Kind
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

STATES = {"open": ("有效", "Valid"), "ended": ("已退出", "Ended"), "void": ("已作废", "Voided")}
END_DAY = CaseField(name="day", zh=ENDED_ON[0], en=ENDED_ON[1], kind="date")
_LISTED_COLUMNS = 9
_DATE_HINT = ("如 2025-03-08，也可只填年月或年份。", "Such as 2025-03-08, 2025-03 or 2025.")
_FIELD_KINDS: dict[str, Kind] = {
    "counting_date": "date",
    "date": "date",
    "organisation": "organisation",
    "volunteer": "person",
    "file": "file",
}


def entry_paths(register: Register, by: Identity, role: str, context: Context) -> list[str]:
    """Return the subtrees in which the caller may enter rows. The defining office always may."""
    replicas = context.store.replicas
    home = replicas.successor_path(register)
    if by.reaches(role, home):
        return [home]
    offices = replicas.organisations(map(organisation_id_of, by.paths(role))).values()
    paths = (office["path"] for office in offices if office["level"] in register["levels"])
    return [path for path in paths if path.startswith(home)]


def check_can_enter(
    register: Register, path: str, by: Identity, role: str, context: Context
) -> None:
    by.must_reach(role, path)
    if register["status"] != "open":
        raise errors.RegisterRetired
    is_owner = by.reaches(role, context.store.replicas.path_of(register))
    if not (is_owner or path.startswith(tuple(entry_paths(register, by, role, context)))):
        raise errors.RegisterLevelBarred


def get_member(register: Register, key: str, field: str, context: Context) -> OrganisationReplica:
    """Return an active organisation that has the register. Raises OutsideRegister."""
    replicas = context.store.replicas
    organisation = replicas.known_organisation(key, field)
    is_inside = organisation["path"].startswith(replicas.successor_path(register))
    if not is_inside or organisation["status"] != "active":
        raise errors.OutsideRegister(field=field)
    return organisation


def linked_people(
    register: Register, rows: Iterable[Record], context: Context
) -> dict[str, Document]:
    keys = [column["key"] for column in shown_columns(register, "volunteer")]
    return context.store.replicas.people({row[key] for row in rows for key in keys if row.get(key)})


def kept_profiles(register: Register, rows: Iterable[Record], context: Context) -> dict[str, str]:
    """Map the rows' merged duplicate profiles to the profiles that remain.

    Rows go on storing the duplicate's id, so that the merge can be undone.
    """
    people = linked_people(register, rows, context).items()
    return {key: person["merge_chain"][-1] for key, person in people if person.get("merge_chain")}


@dataclass(kw_only=True)
class _RowPolicy(RolePolicy):
    """Staff read their organisations' rows, and write them if their level may."""

    register: Register

    def rules(self, caller: Caller) -> AccessRules:
        offices = caller.context.store.replicas.outline(caller.paths(self.read_role))
        return AccessRules(content=[{"organisation_id": {"$in": [row["_id"] for row in offices]}}])

    def check_edit(self, caller: Caller, record: Record) -> None:
        super().check_edit(caller, record)
        if by := caller.identity:
            path = caller.context.store.replicas.path_of(record)
            check_can_enter(self.register, path, by, self.create_role, caller.context)

    check_create = check_edit

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        super().check_transition(caller, record, name, role)
        if name == "erase":  # personal data can be erased even from a retired register
            replace(self, register={**self.register, "status": "open"}).check_edit(caller, record)
        else:
            self.check_edit(caller, record)

    def related_people(self, caller: Caller, record: Record) -> list[str]:
        return [*kept_profiles(self.register, [record], caller.context).values()]


class _RowType(CaseType):
    @property
    def editable_fields(self) -> list[CaseField]:
        """Allow edits to all fields. Other case types fix their files and organisations."""
        return self.input_fields


def build_row_type(register: Register) -> CaseType:
    role = role_for(register)
    columns = shown_columns(register)
    title_key = register["title_key"]
    return _RowType(
        "custom_row",
        (register["title"], register["title"]),
        ROWS,
        noun=("记录", "row"),
        fields=(
            *(_build_field(register, column) for column in columns),
            replace(ORGANISATION_FIELD, en=OWNER[1]),
        ),
        states=STATES,
        hides_initial_state=True,
        transitions=_build_transitions(register),
        policy=_RowPolicy(create_role=role, read_role=role, register=register),
        layout=Layout(
            columns=(
                *map(_build_list_column, choose_listed(register)),
                "organisation_id",
                "status",
            ),
            heading=(title_key,) if title_key else (),
            has_optional_first_column=True,
            type_label=register["title"],
        ),
        editable=True,
        dating=build_dating(register),
        timeline=True,
        # All registers share one collection, in which this selects the rows of one.
        discriminator={"register_id": register["_id"]},
        on_save=partial(_save, register),
        description=(
            f"保存后列入“{register['title']}”台账，并自动统计。",
            f"The row is added to {register['title']} and counted in its totals.",
        ),
    )


def choose_listed(register: Register) -> list[RegisterColumn]:
    """Return up to nine columns for the list, starting with the one that names the rows.

    If there are more, the summed columns and the counting date are preferred.
    """
    title_key = register["title_key"]
    columns = sorted(shown_columns(register), key=lambda column: column["key"] != title_key)
    ranked = sorted(columns, key=lambda c: c["key"] != title_key and c["kind"] not in COUNTED)
    return [column for column in columns if column in ranked[:_LISTED_COLUMNS]]


def _build_field(register: Register, column: RegisterColumn) -> CaseField:
    """Build a column's field. Numbers and choices are text here; ``clean_value`` checks them."""
    kind = column["kind"]
    return CaseField(
        name=column["key"],
        zh=heading_of(column),
        en=heading_of(column),
        kind=_FIELD_KINDS.get(kind, "prose"),
        required=is_required(register, column),
        blank=None,
        maximum=MAX_TEXT,
        approximate=kind in DATES,
        hint=_DATE_HINT if kind in DATES else ("", ""),
    )


def _build_list_column(column: RegisterColumn) -> ListColumn:
    def cell(row: Record) -> Cell:
        text = row.get(column["key"])
        return Cell(f"{Decimal(text):,f}", order=float(text)) if text else Cell()

    is_number = column["kind"] in NUMBERS
    return ListColumn(column["key"], value=cell if is_number else None, is_number=is_number)


def _build_transitions(register: Register) -> tuple[Transition, ...]:
    role = role_for(register)
    erasable = CaseField(
        name="columns",
        zh="要清除的列",
        en="columns to erase",
        kind="choices",
        choices={
            column["key"]: (column["name"], column["name"])
            for column in register["columns"]
            if column["kind"] not in COUNTED
        },
    )
    return (
        Transition(
            "end",
            "登记退出",
            "Mark as ended",
            target="ended",
            role=role,
            when=lambda _: register["counting"] == "stock",
            inputs=(END_DAY,),
            logs_inputs=False,
            description=(
                "已停办或退出的，请填写日期。此后不再计入现有数。",
                "Enter the day on which it ended. From then on it is no longer counted.",
            ),
        ),
        Transition("void", "作废", "Void this row", target="void", role=role),
        reopen_transition(sources=("ended", "void"), role=role),
        Transition(
            "erase",
            "清除个人信息或文件",
            "Erase personal data or files",
            sources=(*STATES,),
            inputs=(erasable,),
            logs_inputs=False,
            description=(
                "当事人要求删除的，请勾选含有其信息的列。统计数字不受影响。",
                "If someone asks to be erased, tick the columns about her. Totals do not change.",
            ),
            warning=(
                "勾选的内容将从这条记录中永久删除，连同修改历史和文件。",
                "The ticked values are deleted for good, with their history and files.",
            ),
        ),
    )


def _save(register: Register, change: CaseChange) -> None:
    """Check a row and update its register's sums. An entry or edit has no ``transition``."""
    row = change.record
    before = change.before
    context = change.context
    if change.transition is None:
        _check_values(register, change)
        note_edit(register, change)
    elif change.transition == "erase":
        erase_values(context.store.database, row, change.values["columns"], change.session)
    elif change.transition == "end":
        row["until"] = ending_day(register, row, change.values["day"], change.today, "day")
    else:
        # Voiding and reopening both clear the day on which the row ended.
        row["until"] = None
    names = {key: person["name"] for key, person in linked_people(register, [row], context).items()}
    # This sets the title, the counting day, the linked people and the hashes that imports use.
    row |= derive(register, row, before, names, change.today)
    replaced = [before] if before else []
    context.store.custom_registers.count_change(register, replaced, [row], change.session)


def _check_values(register: Register, change: CaseChange) -> None:
    """Check what is new, so that a value stays valid when its choice or organisation has gone."""
    row = change.record
    before = change.before
    context = change.context
    follow_place_column(register, change)
    if row["organisation_id"] != before.get("organisation_id"):
        home = get_member(register, row["organisation_id"], "organisation_id", context)
        check_can_enter(register, home["path"], change.by, role_for(register), context)
        change.move_to(home["_id"])
    kept = kept_profiles(register, [before], context)
    columns = shown_columns(register)
    for column in (column for column in columns if column["key"] in change.values):
        key = column["key"]
        kind = column["kind"]
        value = row[key]
        earlier = before.get(key)
        # A row may be older than the column's requirement, or have had its value erased.
        if not value and is_required(register, column) and (earlier or not before):
            raise FieldMissing(field=key)
        if not value or value == earlier:
            continue
        if kind == "file":
            # Erasing a column finds its files by this key, including those since replaced.
            row[ATTACHMENTS][value["attachment_id"]]["column"] = key
        elif kind == "organisation":
            get_member(register, value, key, context)
        elif kind == "volunteer" and earlier and kept.get(earlier) == value:
            row[key] = earlier  # the form posts the remaining profile; see kept_profiles
        elif kind == "volunteer" and _is_erased(value, context):
            raise UnknownPerson(field=key)
        else:
            row[key] = clean_value(register, column, value, change.today)
    if not any(row.get(column["key"]) for column in columns):
        raise errors.RegisterRowEmpty(field=columns[0]["key"])


def _is_erased(volunteer_id: str, context: Context) -> bool:
    """Return whether the account was deleted. Nothing would then remove a new link to it."""
    return (context.store.replicas.person(volunteer_id) or {}).get("closed") == "erased"
