"""Write the checked lines of an imported file into a register.

In a staged record, ``row`` has the values, ``line`` the position in the file, and ``revision`` that
of the register's definition. ``updates`` is the id of a stored row to edit. ``moves`` changes that
row's owner, and ``reopens`` lets an ended row take a new end date. ``changed_on`` dates the edit.
"""

from collections.abc import Sequence
from contextlib import suppress

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.records.custom_registers.cases.reading.columns import (
    list_imported,
)
from services.registers.records.custom_registers.cases.rows import RegisterRows
from services.registers.records.custom_registers.cases.undoing import AddedRows, noting_update
from services.registers.records.custom_registers.domain.definitions import (
    MAX_ROWS,
    Register,
)
from shared.cases import SYSTEM
from shared.cases.import_undo import NEW_CASE
from shared.cases.indexes import HISTORY_LENGTH
from shared.imports import jobs
from shared.imports.base import uploader_of
from shared.imports.store.changes import ChangeLog
from shared.refusal import Refusal
from shared.storage.mongo import Document


class RowWriter:
    """Writes one batch of a job, in its transaction."""

    def __init__(
        self, register: Register, job: Document, context: Context, session: ClientSession
    ) -> None:
        self._register = context.store.custom_registers.get(register["_id"], session)
        self._keys = [column["key"] for column in list_imported(register)]
        self._job = job
        self._context = context
        self._session = session
        self._rows = RegisterRows(register, context, session)
        self._log = ChangeLog(job, context.store.database, session)

    def write(self, records: Sequence[Document]) -> None:
        """Add or update the staged rows, and report as outdated those that no longer fit."""
        new_rows = list[Document]()
        for record in records:
            if record["revision"] != self._register["revision"]:
                is_written = False  # the columns have changed since the line was checked
            elif "updates" in record:
                with noting_update(self._log, self._rows, record["updates"]):
                    is_written = self._update(record)
            else:
                is_written = self._register["row_count"] + len(new_rows) < MAX_ROWS
                if is_written:
                    new_rows.append(record["row"])
            if not is_written:
                database = self._context.store.database
                line = f"#{record['line']}"
                jobs.record_outdated(database, self._job["_id"], line, self._session)
        if new_rows:
            self._insert(new_rows)
        self._log.save()

    def _insert(self, rows: Sequence[Document]) -> None:
        store = self._context.store
        owners = store.replicas.organisations({row["organisation_id"] for row in rows})
        common = {
            "register_id": self._register["_id"],
            "by": self._job["by"],
            HISTORY_LENGTH: 0,
            "at": self._context.clock(),
        }
        documents = [
            {**row, **common, "organisation_path": owners[row["organisation_id"]]["path"]}
            for row in rows
        ]
        store.custom_registers.insert_rows(self._register, documents, self._session)
        for row in rows:
            self._log.add(AddedRows.kind, row["_id"], NEW_CASE)

    def _update(self, record: Document) -> bool:
        """Edit a stored row. If that is refused, give it back its end date and return False."""
        rows = self._rows
        row = record["row"]
        values = {key: row[key] for key in self._keys if key in row}
        row_id = record["updates"]
        by = uploader_of(self._job)
        if record.get("moves"):
            values["organisation_id"] = row["organisation_id"]
        if record.get("changed_on"):
            values["changed_on"] = record["changed_on"]
        earlier_end = None
        try:
            if record.get("reopens"):
                stored = rows.list_stored([row_id], by=SYSTEM)
                rows.apply(row_id, "reopen", {}, by=by)
                earlier_end = stored[row_id].get("until")
            rows.edit(row_id, values, by=by)
            if row.get("until"):
                rows.apply(row_id, "end", {"day": row["until"]}, by=by)
        except Refusal:
            # The batch's transaction goes on, so it would commit the reopening.
            if earlier_end:
                with suppress(Refusal):
                    rows.apply(row_id, "end", {"day": earlier_end}, by=by)
            return False
        return True
