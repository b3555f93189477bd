"""Create organisations in bulk from an indented list."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.organisations import check_placement, parse_area_code
from services.volunteers.domain.outlines import (
    CodeDiffers,
    Line,
    check_level,
    level_below,
    line_error,
    parse_outline,
)
from services.volunteers.domain.records import Organisation
from services.volunteers.operations.organisations.add_organisation import new_node
from services.volunteers.store.districts import is_district
from shared.auth import Identity
from shared.ids import id_from, new_id
from shared.refusal import Refusal


def add_outline(text: str, parent_id: str, *, actor: Identity, context: Context) -> int:
    """Create the listed organisations in one transaction and return how many are new.

    Existing names are skipped, so a list can be resubmitted. Raises OutOfScope, NoSuchOrganisation,
    TooManyLines, LineRefused.
    """
    lines = parse_outline(text)

    def work(session: ClientSession) -> int:
        context.store.organisations.lock(session)
        top = context.store.organisations.get_active(parent_id, session, field="rows")
        actor.must_reach("administrator", top["path"])
        ancestors, created = [top], 0
        for line in lines:
            parent = ancestors[line.depth]
            node = context.store.organisations.find_child(parent["_id"], line.name, session)
            try:
                if node is None:
                    node, created = _create_from_line(line, parent, context, session), created + 1
                elif parse_area_code(node["level"], line.code, is_district) not in (
                    None,
                    node.get("code"),
                ):
                    raise CodeDiffers
            except Refusal as error:
                raise line_error(line.number, line.name, error) from error
            ancestors[line.depth + 1 :] = [node]
        return created

    try:
        return context.store.transaction(work)
    except Refusal as refusal:
        refusal.field = "rows"
        raise


def _create_from_line(
    line: Line, parent: Organisation, context: Context, session: ClientSession
) -> Organisation:
    level = level_below(parent["level"], line.unit)
    check_placement(level, parent)
    check_level(line, level)
    code = parse_area_code(level, line.code, is_district)
    key = id_from(parent["_id"], line.name, new_id())
    node = new_node(key, line.name, level, code, parent, context.clock())
    context.store.organisations.insert(node, node["created_at"], session)
    return node
