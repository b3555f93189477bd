"""Record and undo what an import does to a register's rows.

Undoing deletes the rows that were added, and restores the earlier values of updated rows from their
history. ``find_obstacle`` returns the code of a reason to leave a row as it is, or None.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

from services.registers.context import Context
from services.registers.core.figures.domain.registers import REGISTERS_URL
from services.registers.records.custom_registers.cases.row_type import (
    build_row_type,
    check_can_enter,
)
from services.registers.records.custom_registers.cases.rows import log_read
from services.registers.records.custom_registers.domain.definitions import Register
from shared.cases import SYSTEM, CaseChange, CaseRepository
from shared.cases.import_undo import CaseReverser, EditedCases, read_history_length
from shared.cases.indexes import HISTORY_LENGTH
from shared.imports.store.changes import ChangeLog, RecordChange
from shared.imports.undo.reverser import Changes, Label, Undoing, list_record_ids
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document


@contextmanager
def noting_update(log: ChangeLog, rows: CaseRepository, row_id: str) -> Iterator[None]:
    """Log the length of a row's history before and after the block, if the block changes it.

    The earlier end date (``until``) is logged too, because the history does not hold it.
    """
    row = rows.list_stored([row_id], by=SYSTEM).get(row_id)
    yield
    if row and (length := read_history_length(rows, row_id)) != row[HISTORY_LENGTH]:
        before = {"history": row[HISTORY_LENGTH], "until": row.get("until")}
        log.update(UpdatedRows.kind, row_id, before, {"history": length})


class _RowReverser(CaseReverser):
    def __init__(self, register: Register, context: Context) -> None:
        super().__init__(build_row_type(register), context)
        self.register = register
        self.url = f"{REGISTERS_URL}/{register['_id']}"

    def find_obstacle(self, case: Document, change: RecordChange, undoing: Undoing) -> str | None:
        path = self.context.store.replicas.path_of(case)
        try:
            check_can_enter(self.register, path, undoing.by, "coordinator", self.context)
        except Refusal:
            return "out_of_scope"
        return None

    def name(self, case: Document) -> str:
        return str(case["title"] or case["day"])

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        log_read(self.register, "list", by, self.context)
        return super().label(changes, by)


class AddedRows(_RowReverser):
    kind = "row"
    title = ("新增的台账记录", "Rows added")
    effect = (
        "这些记录将从台账和各项统计中删除。",
        "These rows are deleted from the register and from all figures.",
    )
    batch_size = 200

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        store = self.context.store.custom_registers
        register = store.get(self.register["_id"], undoing.session)
        store.delete_rows(register, list_record_ids(changes), undoing.session)


class UpdatedRows(_RowReverser, EditedCases):
    kind = "row_values"
    title = ("更新的台账记录", "Rows updated")
    effect = (
        "这些记录将恢复为导入前的内容。",
        "These rows go back to their values before the import.",
    )

    def find_obstacle(self, case: Document, change: RecordChange, undoing: Undoing) -> str | None:
        return "erased" if case.get("_erased") else super().find_obstacle(case, change, undoing)

    def restore(
        self, cases: CaseRepository, change: RecordChange, values: Document, undoing: Undoing
    ) -> None:
        row_id = change["record_id"]
        if cases.list_stored([row_id], by=SYSTEM)[row_id]["status"] == "ended":
            cases.apply(row_id, "reopen", {}, by=undoing.by)
        cases.edit(row_id, values, by=undoing.by)
        cases.update(row_id, partial(self._forget_edits, change["before"]["history"]), by=SYSTEM)
        if until := change["before"]["until"]:
            cases.apply(row_id, "end", {"day": until}, by=undoing.by)

    def _forget_edits(self, history_length: int, change: CaseChange) -> None:
        """Drop the import's edit and its undoing, so that no year keeps the imported values."""
        row = change.record
        row["edits"] = [edit for edit in row.get("edits", ()) if edit["history"] < history_length]
        store = self.context.store.custom_registers
        store.count_change(self.register, [change.before], [row], change.session)
