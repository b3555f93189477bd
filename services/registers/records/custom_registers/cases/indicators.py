"""Keep a register's indicators in step with its definition.

Each register has one indicator for its number of rows, and one for each summed column. A register
of loans might have "loans" and "loans: amount". Once values or targets rely on an indicator, it
``is_used``, which fixes its unit and kind.
"""

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import cast

from services.registers.core.figures.cases.indicators import INDICATOR
from services.registers.core.figures.domain.errors import IndicatorInUse, IndicatorNameTaken
from services.registers.records.custom_registers.domain.definitions import (
    Register,
    measures_of,
)
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseRepository,
    Record,
)
from shared.ids import id_from


def indicator_ids(register: Register) -> dict[str, str]:
    return {key: id_from(register["_id"], key) for key in measures_of(register)}


def update_indicators(register: Register, change: CaseChange) -> None:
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
