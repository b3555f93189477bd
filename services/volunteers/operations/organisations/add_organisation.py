"""Add an organisation to the tree."""

from dataclasses import dataclass
from datetime import datetime

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.organisations import build_path, check_placement, parse_area_code
from services.volunteers.domain.records import Organisation
from services.volunteers.store.districts import is_district
from shared.auth import Identity
from shared.ids import command_id


@dataclass(frozen=True, slots=True, kw_only=True)
class NewOrganisation:
    """Input for a new organisation. ``code`` is a GB/T 2260 code, extended to 9 digits for towns
    and 12 for villages.
    """

    name: str
    level: str
    parent_id: str
    code: str | None = None


def add_organisation(
    details: NewOrganisation, *, actor: Identity, context: Context
) -> Organisation:
    """Create and return an organisation.

    Raises OutOfScope, NoSuchOrganisation, LevelMisplaced, CodeUnknown, OrganisationExists.
    """
    node_id = command_id()

    def work(session: ClientSession) -> Organisation:
        context.store.organisations.lock(session)
        if existing := context.store.organisations.find(node_id, session):
            return existing
        parent = context.store.organisations.get_active(
            details.parent_id, session, field="parent_id"
        )
        actor.must_reach("administrator", parent["path"])
        check_placement(details.level, parent)
        code = parse_area_code(details.level, details.code, is_district)
        node = new_node(node_id, details.name, details.level, code, parent, context.clock())
        context.store.organisations.insert(node, node["created_at"], session)
        return node

    return context.store.transaction(work)


def new_node(
    node_id: str, name: str, level: str, code: str | None, parent: Organisation | None, at: datetime
) -> Organisation:
    """Build the document for a new organisation."""
    return {
        "_id": node_id,
        "name": name,
        "level": level,
        "code": code,
        "parent_id": parent["_id"] if parent else None,
        "path": build_path(node_id, parent),
        "status": "active",
        "revision": 1,
        "created_at": at,
    }
