"""Record and undo what an import does to a committee's members and their contacts.

The import's log notes the length of each member's history before and after the import, which
identifies the import's own edits.

``find_obstacle`` returns the code of a reason to keep a record. For example, an added member stays
if she has since gained a contact, a record in another term or a recorded duty.
"""

from collections.abc import Iterable

from services.registers.context import Context
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.records.committee import domain, store
from services.registers.records.committee.cases.records import DUTIES, MEMBERS, MEMBERS_URL
from shared.cases import SYSTEM, CaseChange, CaseRepository
from shared.cases.import_undo import AddedCases, EditedCases, read_history_length
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.imports.store.changes import ChangeLog, RecordChange
from shared.imports.undo.reverser import Undoing
from shared.storage.mongo import Document


def note_member(
    log: ChangeLog,
    members: CaseRepository,
    member_id: str,
    earlier_length: int | None,
    contact_ids: Iterable[str],
) -> None:
    """Note a saved member and her new contacts. A new member has no ``earlier_length``."""
    # A member whom an earlier row of this import added still counts as added when a later row gives
    # her a second seat. Undoing must delete her.
    is_new = earlier_length is None or log.find(AddedMembers.kind, member_id)
    kind = AddedMembers.kind if is_new else EditedMembers.kind
    noted = log.find(kind, member_id)
    linked_ids = {*contact_ids, *(noted["after"].get("contact_ids", ()) if noted else ())}
    length = read_history_length(members, member_id)
    if is_new or linked_ids or length != earlier_length:
        after = {"history": length, "contact_ids": sorted(linked_ids)}
        log.update(kind, member_id, {"history": earlier_length or 0}, after)


class AddedMembers(AddedCases):
    kind = "member"
    title = ("新增的执委和代表", "Members and delegates added")
    effect = (
        "这些人员将从名册和各项统计中删除。",
        "These people are deleted from the roster and from all figures.",
    )
    url = MEMBERS_URL

    def __init__(self, context: Context) -> None:
        super().__init__(MEMBERS, context)

    def find_obstacle(self, case: Document, change: RecordChange, undoing: Undoing) -> str | None:
        own = {"holder_id": case["holder_id"]}
        contact_ids = store.contact_ids(undoing.database, case["holder_id"], undoing.session)
        is_used = (
            set(contact_ids) - set(change["after"]["contact_ids"])
            or self.open(undoing).count(own, by=SYSTEM) > 1
            or CaseRepository(DUTIES, self.context, undoing.session).count(own, by=SYSTEM)
        )
        return "committee" if is_used else None

    def on_discard(self, change: CaseChange, undoing: Undoing) -> None:
        member = change.record
        database = undoing.database
        store.lock_committee(database, member["organisation_id"], change.session)
        contact_ids = store.contact_ids(database, member["holder_id"], change.session)
        store.unlink_contacts(database, member["holder_id"], contact_ids, change.session)
        # None in place of each row removes her seats from the statistics.
        replace_fact_rows(change, dict.fromkeys(domain.seat_rows(member)))


class EditedMembers(EditedCases):
    kind = "member_details"
    title = ("补充了职务或联系人的执委和代表", "Members who gained a seat or contacts")
    effect = (
        "这些人员的职务和联系人将恢复到导入前。",
        "Their posts and contacts go back to what they were before the import.",
    )
    url = MEMBERS_URL

    def __init__(self, context: Context) -> None:
        super().__init__(MEMBERS, context)

    def find_obstacle(self, case: Document, change: RecordChange, undoing: Undoing) -> str | None:
        # ``title`` holds her name. A status other than "open" means that she left or was voided.
        if case["title"] == ERASED_NAME:
            return "erased"
        return None if case["status"] == "open" else "edited"

    def restore(
        self, cases: CaseRepository, change: RecordChange, values: Document, undoing: Undoing
    ) -> None:
        member = cases.edit(change["record_id"], values, by=undoing.by)
        contact_ids = change["after"]["contact_ids"]
        store.unlink_contacts(undoing.database, member["holder_id"], contact_ids, undoing.session)
