"""The case type of a register's definition, which keeps the register's indicators in step.

A register (台账) is a table whose columns an office defines. An *indicator* is a statistic that
plans and reports can use. Each register has one for its number of rows and one for each summed
column. A register of loans might have "loans" and "loans: amount".

``counting`` is "amount" if a row counts in the year of its date, and "stock" if it counts until it
ends. ``names_people`` marks a register with personal data, which only coordinators may open.

Columns have the keys c1, c2 and so on, which ``columns_made`` counts. ``title_key`` is the column
that names a row. ``used_keys`` lists the columns that ever had a value, plus ROW_COUNT once there
has been a row. A background job erases the values of ``deleted_keys``. An indicator ``is_used``
once values or targets rely on it, which fixes its unit and kind.
"""

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import cast

from services.registers.case_forms.cases.options import ORGANISATION_FIELD, reopen_transition
from services.registers.context import Context
from services.registers.custom_registers.domain import errors
from services.registers.custom_registers.domain.definitions import (
    MAX_REGISTERS,
    ROW_COUNT,
    Register,
    change_columns,
    date_key,
    get_column,
    measures_of,
    role_for,
)
from services.registers.custom_registers.store.registers import REGISTERS
from services.registers.figures.cases.indicators import INDICATOR, organisations_in_view
from services.registers.figures.domain.errors import IndicatorInUse, IndicatorNameTaken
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
    copies = context.store.copies

    def is_in_view(role: str) -> bool:
        is_below = by.reaches(role, copies.path_of(register))
        return is_below or register["organisation_id"] in copies.lineage(by.paths(role))

    if is_in_view(role_for(register)):
        return register
    raise RoleMissing(role="coordinator") if is_in_view("organiser") else NoSuchCase


def get_own_register(register_id: str, by: Identity, context: Context) -> Register:
    """Return a register whose definition the caller may change. Also raises OutOfScope."""
    register = get_register(register_id, by, context)
    by.must_reach("coordinator", context.store.copies.path_of(register))
    return register


def indicator_ids(register: Register) -> dict[str, str]:
    return {key: id_from(register["_id"], key) for key in measures_of(register)}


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
    # Open now, but not before: the register was created or restored.
    is_new = register["status"] == "open" != before.get("status")
    if is_new or register["title"] != before["title"]:
        _check_among_others(register, change)
    if before:
        _recheck_imports(register, change)
    _update_indicators(register, change)


def _check_rows_fit(register: Register, change: CaseChange) -> None:
    """Refuse to turn off ``names_people`` once rows exist, or to count undated rows by year."""
    before = change.before
    key = date_key(register)
    if ROW_COUNT in register["used_keys"] and before["names_people"] > register["names_people"]:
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
    ids = organisations_in_view([store.copies.path_of(register)], change.context)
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
    old, new = (
        {(row["key"], row["kind"], row["unit"]) for row in side["columns"] if not row["is_hidden"]}
        | {side["counting"]}
        for side in (change.before, change.record)
    )
    # ``old <= new`` holds if nothing in these sets changed, except that columns were added.
    jobs.outdate_previews(database, name, change.session, keeps_choices=old <= new)


def _update_indicators(register: Register, change: CaseChange) -> None:
    """Define, rename, retire and restore indicators to match the columns.

    An indicator is retired rather than deleted, because targets and returns may refer to it.
    """
    cases = CaseRepository.joining(change, INDICATOR)
    old, new = (
        measures_of(cast(Register, side)) if side.get("status") == "open" else {}
        for side in (change.before, change.record)
    )
    is_recounted = change.before.get("counting") != register["counting"]
    for key in old | new:
        if old.get(key) == new.get(key) and not is_recounted:
            continue
        indicator_id = id_from(register["_id"], key)
        stored = cases.find_by_id(indicator_id, by=SYSTEM)
        if key in new:
            name, unit = new[key]
            values = {"unit": unit, "kind": register["counting"], "column": key}
            values |= {"register_id": register["_id"]}
            values |= {"organisation_id": register["organisation_id"]}
            _with_free_name(name, partial(_put_indicator, cases, indicator_id, stored, values))
        elif stored and stored["status"] == "open":
            cases.apply(indicator_id, "retire", by=SYSTEM)


def _with_free_name(name: str, save: Callable[[str], None]) -> None:
    """Save an indicator under ``name`` or, if another has that name, with a suffix."""
    with suppress(IndicatorNameTaken):
        return save(name)
    return save(f"{name} (register)" if name.isascii() else f"{name}（台账）")


def _put_indicator(
    cases: CaseRepository, key: str, stored: Record | None, values: Record, name: str
) -> None:
    values = {**values, "title": name}
    if stored is None:
        cases.create(values, by=SYSTEM, case_id=key)
    elif stored.get("is_used") and any(stored[part] != values[part] for part in ("unit", "kind")):
        raise IndicatorInUse
    elif stored["status"] == "open":
        cases.edit(key, values, by=SYSTEM)
    else:
        cases.update(key, lambda change: change.record.update(values), by=SYSTEM)
        cases.apply(key, "reopen", by=SYSTEM)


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
