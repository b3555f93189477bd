"""Delete the organisations that an import created.

``judge`` gives each one a reason to stay, such as "edited", or None to delete it. A record is
*going* if the same undo removes it, so a village whose people are all going can go too. ``revert``
keeps a ``copy``, from which ``bring_back`` restores an organisation that turns out to be in use. A
change's ``use`` is another service's reason for keeping it.

GONE means that nothing is left to undo. The other reasons are keys of the texts in
shared/imports/undo/reasons.py. ``judge_again`` runs after the deletion, to catch uses that arose
meanwhile. ``after["digest"]`` is a hash of the organisation as it was imported.
"""

from collections.abc import Sequence
from typing import cast

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import build_path, event_payload, split_path
from services.volunteers.core.records.domain.types import Organisation
from services.volunteers.imports.import_undo import domain
from services.volunteers.imports.import_undo.operations.labels import label_units
from services.volunteers.imports.import_undo.operations.recording import digest_content
from services.volunteers.store.references import REFERENCES
from shared.contracts.volunteers import OrganisationChanged
from shared.imports.store.changes import RecordChange
from shared.imports.undo.reasons import GONE
from shared.imports.undo.reverser import Changes, Label, Reverser, Undoing, list_record_ids
from shared.imports.undo.steps import record_brought_back
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry
from shared.storage.references import find_referenced


class AddedOrganisations(Reverser):
    kind = domain.ORGANISATION
    title = ("新建的组织", "Organisations created")
    effect = (
        "这些组织将被删除，不再计入统计。",
        "These organisations are deleted and leave all figures.",
    )
    # Other services are asked whether they use these records.
    is_shared = True

    def __init__(self, context: Context) -> None:
        self._context = context
        self._lookups = context.store.undo_lookups

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        ids = list_record_ids(changes)
        nodes = self._lookups.organisations(ids, undoing.session)
        uses = self._find_uses(ids, undoing)
        children = self._lookups.list_children(ids, undoing.session)
        going = set(list_record_ids(undoing.list_going(self.kind))) - set(ids)
        # Children come before their parents, so ``going`` is complete when a parent is judged.
        verdicts = []
        for change in changes:
            key = change["record_id"]
            reason = _find_obstacle(nodes.get(key), change, undoing.by)
            reason = reason or uses.get(key) or change.get("use")
            if not reason and children.get(key, set()) - going:
                reason = "members"
            if not reason:
                going.add(key)
            verdicts.append(reason)
        return verdicts

    def _find_uses(self, ids: Sequence[str], undoing: Undoing) -> dict[str, str]:
        # These existing people were moved by the import, and the undo moves them back.
        moving_out = undoing.list_going(domain.DETAILS, {"before.organisation_id": {"$ne": None}})
        going = [*undoing.list_going(domain.PERSON), *undoing.list_going(domain.TEAM), *moving_out]
        tied = self._lookups.list_dependants(ids, set(list_record_ids(going)), undoing.session)
        uses = find_referenced(undoing.database, REFERENCES, self.kind, ids, {}, undoing.session)
        return uses | dict.fromkeys(tied, "members")

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        self._context.store.organisations.lock(undoing.session)
        ids = list_record_ids(changes)
        nodes = self._lookups.organisations(ids, undoing.session)
        # ``delete`` returns the events still in the documents' outboxes, which must not be lost.
        undoing.events.extend(self._lookups.delete("organisations", ids, undoing.session))
        for change in changes:
            node = nodes[change["record_id"]]
            change["copy"] = dict(node)
            change["revision"] = node["revision"] + 1
            # Other services learn of the deletion as a closure that is marked ``undone``.
            state = event_payload({**node, "status": "closed", "revision": change["revision"]})
            state["undone"] = True
            event = outbox_entry(OrganisationChanged, node["_id"], state, at=undoing.at)
            undoing.events.append(event)

    def judge_again(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        uses = self._find_uses(list_record_ids(changes), undoing)
        return [uses.get(change["record_id"]) for change in changes]

    def bring_back(self, change: RecordChange, undoing: Undoing) -> None:
        organisations = self._context.store.organisations
        node = cast(Organisation, change["copy"])
        if organisations.find(node["_id"], undoing.session):  # already restored for a child
            return
        parent = find_home(node["path"].removesuffix(f"{node['_id']}/"), undoing, self._context)
        restored: Organisation = {**node, "revision": change["revision"] + 1}
        restored["parent_id"] = parent["_id"]
        restored["path"] = build_path(node["_id"], parent)
        organisations.lock(undoing.session)
        if organisations.find_child(parent["_id"], node["name"], undoing.session):
            restored["status"] = "closed"  # it was imported again meanwhile
        organisations.insert(restored, undoing.at, undoing.session)

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        nodes = self._lookups.organisations(list_record_ids(changes), None)
        return label_units(changes, nodes, "/office/organisations")


def find_home(path: str, undoing: Undoing, context: Context) -> Organisation:
    """Return the organisation at ``path``, bringing it back if need be, or else the next above."""
    organisations = context.store.organisations
    key = split_path(path)[-1]
    if not organisations.find(key, undoing.session):
        for change in undoing.find(domain.ORGANISATION, {"record_id": key, "copy": {"$ne": None}}):
            AddedOrganisations(context).bring_back(change, undoing)
            record_brought_back(change, "members", undoing)
    node = organisations.find(key, undoing.session)
    if node and (node["status"] == "active" or not node["parent_id"]):
        return node
    return find_home(path.removesuffix(f"{key}/"), undoing, context)


def _find_obstacle(node: Organisation | None, change: RecordChange, by: Identity) -> str | None:
    if node is None:
        return GONE
    # It was merged itself, or handed to the successor of its merged parent.
    if node.get("merger") or node.get("handover"):
        return "merged"
    if digest_content(node) != change["after"]["digest"]:
        return "edited"
    # This reason says that only an administrator may delete it.
    return None if by.reaches("administrator", node["path"]) else "administrator"
