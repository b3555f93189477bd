"""Undo the cases that an import created or edited.

For each case, the import stored a change with the length of the case's history before and after
it. From 2 to 3, for example, means that the import wrote entry 3. If the history now has 4 entries,
somebody has edited the case since, and the undo keeps it.

A change holds no values. The earlier ones are read from the history, which erasure of personal data
already covers.
"""

from collections.abc import Callable
from typing import Any

from shared.cases.case_type import CaseType
from shared.cases.changes import CaseChange
from shared.cases.indexes import HISTORY_LENGTH
from shared.cases.principals import SYSTEM
from shared.cases.repository import CaseRepository
from shared.imports.store import changes as changes_store
from shared.imports.store.changes import RecordChange
from shared.imports.undo.reasons import GONE
from shared.imports.undo.reverser import Changes, Label, Reverser, Undoing, list_record_ids
from shared.security.auth import Identity
from shared.storage.mongo import Document

NEW_CASE: Document = {"history": 0}
"""The ``after`` of a case that an import has just created."""


class CaseReverser(Reverser):
    """The part that added and edited cases share. ``url`` is that of their list."""

    url = ""
    batch_size = 25

    def __init__(self, case_type: CaseType, context: Any) -> None:
        self.case_type = case_type
        self.context = context

    def find_obstacle(self, case: Document, change: RecordChange, undoing: Undoing) -> str | None:
        """Return the reason for keeping a case that nobody has edited, if there is one."""
        return None

    def name(self, case: Document) -> str:
        return str(case["title"])

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        """Return for each change None if it can be undone, or else the reason why not."""
        cases = self.open(undoing).list_stored(list_record_ids(changes), by=SYSTEM)
        reaches = self._check_reach(undoing.by)
        verdicts: list[str | None] = []
        for change in changes:
            case = cases.get(change["record_id"])
            if case is None:
                verdicts.append(GONE)
            elif not reaches(case):
                verdicts.append("out_of_scope")
            elif case.get(HISTORY_LENGTH, 0) != change["after"]["history"]:
                verdicts.append("edited")
            else:
                verdicts.append(self.find_obstacle(case, change, undoing))
        return verdicts

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        repository = CaseRepository(self.case_type, self.context)
        cases = repository.list_stored(list_record_ids(changes), by=SYSTEM)
        labels = {
            case["_id"]: Label(self.name(case), f"{self.url}/{case['_id']}" if self.url else "")
            for case in filter(self._check_reach(by), cases.values())
        }
        return [labels.get(change["record_id"]) for change in changes]

    def open(self, undoing: Undoing) -> CaseRepository:
        return CaseRepository(self.case_type, self.context, undoing.session)

    def _check_reach(self, by: Identity) -> Callable[[Document], bool]:
        def reaches(case: Document) -> bool:
            path = self.case_type.organisation.current_path(case, self.context)
            return by.reaches("coordinator", path)

        return reaches


class AddedCases(CaseReverser):
    """The undo of created cases, which deletes them."""

    def on_discard(self, change: CaseChange, undoing: Undoing) -> None:
        """Remove the case's statistics and publish its deletion. Subclasses override this."""

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        cases = self.open(undoing)

        def take_back(change: CaseChange) -> None:
            self.on_discard(change, undoing)

        for case_id in list_record_ids(changes):
            undoing.events.extend(cases.discard(case_id, take_back, by=SYSTEM))


class EditedCases(CaseReverser):
    """The undo of edits, which is a further edit in the name of whoever undoes the import."""

    def restore(
        self, cases: CaseRepository, change: RecordChange, values: Document, undoing: Undoing
    ) -> None:
        cases.edit(change["record_id"], values, by=undoing.by)

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        cases = self.open(undoing)
        for change in changes:
            self.restore(cases, change, self._read_earlier_values(cases, change), undoing)
            _renew_earlier_imports(cases, change, undoing)

    def _read_earlier_values(self, cases: CaseRepository, change: RecordChange) -> Document:
        """Return the edited fields' values from before the import. The oldest entry wins."""
        count = change["after"]["history"] - change["before"]["history"]
        if not count:
            return {}
        editable = {field.stored_name for field in self.case_type.editable_fields}
        newest_first = cases.history(change["record_id"], by=SYSTEM, limit=count)["items"]
        return {
            name: value
            for entry in newest_first
            for name, value in entry.previous.items()
            if name in editable
        }


def read_history_length(cases: CaseRepository, case_id: str) -> int:
    case = cases.list_stored([case_id], by=SYSTEM).get(case_id, {})
    return int(case.get(HISTORY_LENGTH, 0))


def _renew_earlier_imports(cases: CaseRepository, change: RecordChange, undoing: Undoing) -> None:
    """Keep the previous import of this case undoable, by updating its stored history length.

    The case again has the values which that import left, but its longer history would look like
    somebody's edit.
    """
    earlier = {"record_id": change["record_id"], "after.history": change["before"]["history"]}
    update = {"$set": {"after.history": read_history_length(cases, change["record_id"])}}
    undoing.database[changes_store.COLLECTION].update_many(earlier, update, session=undoing.session)
