"""The case type of a register's definition, and who may open or change one.

Columns have the keys c1, c2 and so on, which ``columns_made`` counts. ``used_keys`` lists the
columns that ever had a value, plus ROW_COUNT once there has been a row. A background job erases the
values of ``deleted_keys``.
"""

from functools import partial
from typing import cast

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD, reopen_transition
from services.registers.core.figures.cases.indicators import INDICATOR, organisations_in_view
from services.registers.core.figures.domain.registers import ROW_COUNT
from services.registers.records.custom_registers.cases.indicators import update_indicators
from services.registers.records.custom_registers.domain import errors
from services.registers.records.custom_registers.domain.definitions import (
    MAX_REGISTERS,
    Register,
    change_columns,
    date_key,
    get_column,
    role_for,
)
from services.registers.records.custom_registers.store.registers import REGISTERS
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.refusals import NoSuchCase
from shared.ids import id_from
from shared.imports import jobs
from shared.imports.headings import normalise_heading
from shared.security.auth import Identity, RoleMissing

IMPORT_PREFIX = "register-"
"""With a register's id, the name of its importer."""


def list_registers(by: Identity, context: Context) -> list[Register]:
    """List the registers that the caller may open: those defined above, at or below her office."""
    store = context.store
    paths = by.paths("organiser")
    registers = store.custom_registers.defined_by(organisations_in_view(paths, context))
    if paths == by.paths("coordinator"):
        return registers
    ids = {*organisations_in_view(by.paths("coordinator"), context)}
    return [row for row in registers if not row["names_people"] or row["organisation_id"] in ids]


def get_register(register_id: str, by: Identity, context: Context) -> Register:
    """Return a register that the caller may open. Raises NoSuchCase, RoleMissing."""
    register = context.store.custom_registers.get(register_id)
    replicas = context.store.replicas

    def is_in_view(role: str) -> bool:
        is_below = by.reaches(role, replicas.path_of(register))
        return is_below or register["organisation_id"] in replicas.lineage(by.paths(role))

    if is_in_view(role_for(register)):
        return register
    raise RoleMissing(role="coordinator") if is_in_view("organiser") else NoSuchCase


def get_own_register(register_id: str, by: Identity, context: Context) -> Register:
    """Return a register whose definition the caller may change. Also raises OutOfScope."""
    register = get_register(register_id, by, context)
    by.must_reach("coordinator", context.store.replicas.path_of(register))
    return register


def _begin(change: CaseChange) -> None:
    change.record |= {"revision": 0, "columns_made": 0, "row_count": 0, "title_key": ""}
    change.record |= {"used_keys": [], "deleted_keys": []}


def _save(change: CaseChange) -> None:
    register = cast(Register, change.record)
    before = change.before
    register["revision"] += 1
    if not change.transition:
        # The input may list only some columns, but has already replaced the stored list. Restore
        # that list and apply the input to it.
        register["columns"] = before.get("columns", [])
        change_columns(register, change.values["columns"], normalise_heading)
        _check_rows_fit(register, change)
    is_created_or_restored = register["status"] == "open" and before.get("status") != "open"
    if is_created_or_restored or register["title"] != before["title"]:
        _check_among_others(register, change)
    if before:
        _recheck_imports(register, change)
    update_indicators(register, change)


def _check_rows_fit(register: Register, change: CaseChange) -> None:
    """Refuse to turn off ``names_people`` once rows exist, or to count undated rows by year."""
    before = change.before
    key = date_key(register)
    has_had_rows = ROW_COUNT in register["used_keys"]
    if has_had_rows and before["names_people"] and not register["names_people"]:
        raise errors.RegisterStillNamesPeople(field="names_people")
    if register["counting"] == "amount":
        undated = {"register_id": register["_id"], key: {"$in": [None, ""]}}
        find_undated = partial(change.context.store.custom_registers.find_rows, undated, 1)
        if not key or (before.get("counting") == "stock" and find_undated(change.session)):
            raise errors.CountingDateNeeded(field="counting")


def _check_among_others(register: Register, change: CaseChange) -> None:
    store = change.context.store
    title = register["title"]
    # Concurrent saves conflict on this lock, so two cannot both take one name.
    store.indicators.lock("names", change.session)
    ids = organisations_in_view([store.replicas.path_of(register)], change.context)
    others = [
        other
        for other in store.custom_registers.defined_by(ids, change.session)
        if other["status"] == "open" and other["_id"] != register["_id"]
    ]
    if normalise_heading(title) in (normalise_heading(other["title"]) for other in others):
        raise errors.RegisterNameTaken(field="title", name=title)
    own = [other for other in others if other["organisation_id"] == register["organisation_id"]]
    if len(own) >= MAX_REGISTERS:
        raise errors.TooManyRegisters(limit=MAX_REGISTERS)


def _recheck_imports(register: Register, change: CaseChange) -> None:
    """Have open previews checked again. Their choices stay unless they may name a lost column."""
    database = change.context.store.database
    name = IMPORT_PREFIX + register["_id"]
    if jobs.pending_names(database, [name]):
        raise errors.RegisterImportRunning
    has_only_additions = _list_meanings(change.before) <= _list_meanings(change.record)
    jobs.outdate_previews(database, name, change.session, keeps_choices=has_only_additions)


def _list_meanings(register: Record) -> set[object]:
    """Return what an import's choices rely on: the shown columns, and how rows count."""
    shown = (column for column in register["columns"] if not column["is_hidden"])
    return {register["counting"], *((item["key"], item["kind"], item["unit"]) for item in shown)}


def _delete_column(change: CaseChange) -> None:
    register = cast(Register, change.record)
    key = change.values["column"]
    column = get_column(register, key)
    if not column["is_hidden"]:
        raise errors.RegisterColumnShown
    used = {"_id": id_from(register["_id"], key), "is_used": True}
    if CaseRepository.joining(change, INDICATOR).exists(used, by=SYSTEM):
        raise errors.RegisterColumnCounted(name=column["name"])
    register["columns"].remove(column)
    register["deleted_keys"].append(key)


DEFINITIONS = CaseType(
    "custom_register",
    ("自建台账", "Custom registers"),
    REGISTERS,
    fields=(
        ORGANISATION_FIELD,
        *(  # schemas.py has their schema
            CaseField(name=name, zh=name, en=name, kind="other")
            for name in ("title", "unit", "counting", "levels", "names_people", "columns")
        ),
    ),
    states={"open": ("使用中", "In use"), "retired": ("已停用", "Retired")},
    transitions=(
        Transition("retire", "停用", "Retire", target="retired"),
        reopen_transition(sources=("retired",), role="coordinator"),
        Transition(
            "delete_column",
            "删除列",
            "Delete a column",
            inputs=(CaseField(name="column", zh="列", en="column", kind="key"),),
            on_apply=_delete_column,
        ),
    ),
    policy=RolePolicy(),
    editable=True,
    on_create=_begin,
    on_save=_save,
)
