"""Keep the values that an edit replaces with the row, for the registers of earlier years."""

from services.registers.records.custom_registers.cases.reading.columns import OWNER_COLUMN
from services.registers.records.custom_registers.domain.definitions import Register, shown_columns
from services.registers.records.custom_registers.domain.past import Edit
from shared.cases import CaseChange, Dating
from shared.cases.indexes import HISTORY_LENGTH
from shared.time.periods import first_day


def build_dating(register: Register) -> Dating | None:
    """Date every column of what exists, except files and a row's name, start and village."""
    if register["counting"] != "stock":
        return None
    keys = (
        column["key"]
        for column in shown_columns(register)
        if column["kind"] not in ("counting_date", "file")
        and column["key"] != register["title_key"]
        and column["name"] not in OWNER_COLUMN.also
    )
    return Dating((*keys,))


def note_edit(register: Register, change: CaseChange) -> None:
    row = change.record
    before = change.before
    if not (before and (dating := build_dating(register))):
        return
    changed = [key for key in change.values if (row.get(key) or None) != (before.get(key) or None)]
    previous = {key: before.get(key) or None for key in changed if key in dating.fields}
    if previous or (change.changed_on and not changed):
        edit = Edit(
            previous=previous or None,
            since=str(first_day(change.changed_on)) if change.changed_on else None,
            made_on=str(change.today),
            entered_on=str(row["at"].astimezone(change.context.zone).date()),
            history=before[HISTORY_LENGTH],
        )
        row["edits"] = [*row.get("edits", ()), edit]
