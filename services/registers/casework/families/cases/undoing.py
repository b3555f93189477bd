"""Destroy the families that an import added, as long as they hold only what its file said."""

from services.registers.casework.families.cases.families import FAMILIES, PAIRINGS
from services.registers.casework.families.cases.gifts import GIFTS
from services.registers.casework.families.cases.visits import VISITS
from services.registers.context import Context
from shared.cases import SYSTEM, CaseRepository
from shared.cases.import_undo import AddedCases
from shared.imports.store.changes import RecordChange
from shared.imports.undo.reverser import Changes, Label, Undoing, list_record_ids
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.paging import Page, iterate_pages

_PAGE_SIZE = 1_000


class AddedFamilies(AddedCases):
    kind = "family"
    title = ("家庭档案", "Families")
    effect = (
        "这次导入的家庭档案将被永久删除，其编号不再使用。",
        "The records are destroyed, and their numbers stay unused.",
    )
    url = "/desk/families"

    def __init__(self, context: Context) -> None:
        super().__init__(FAMILIES, context)

    def find_obstacle(self, case: Document, change: RecordChange, undoing: Undoing) -> str | None:
        """Keep a family that is cared for, or on whose record a colleague may be relying."""
        for case_type in (PAIRINGS, VISITS, GIFTS):
            linked = CaseRepository(case_type, self.context, undoing.session)
            if linked.count({"family_id": case["_id"]}, by=SYSTEM):
                return "care"

        def read_log(cursor: str | None) -> Page[str]:
            families = self.open(undoing)
            page = families.access_log(case["_id"], by=SYSTEM, cursor=cursor, limit=_PAGE_SIZE)
            return [entry["by"] for entry in page["items"]], page["next_cursor"]

        readers = set(iterate_pages(read_log)) - {undoing.job["by"], ""}
        return "opened" if readers else None

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        """Name a family only to those who read its record. Others see its number."""
        families = CaseRepository(FAMILIES, self.context).find_by_ids(
            list_record_ids(changes), by=by
        )
        labels = {
            family["_id"]: Label(
                " · ".join(filter(None, (family.get("name"), family["number"]))),
                f"{self.url}/{family['_id']}",
            )
            for family in families
        }
        return [labels.get(change["record_id"]) for change in changes]
