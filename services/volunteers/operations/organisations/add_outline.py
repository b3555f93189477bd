"""Add many organisations at once, from a list that is written as a tree."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.organisations import check_place, read_code
from services.volunteers.domain.outlines import (
    CodeDiffers,
    Line,
    check_level,
    level_below,
    read_outline,
    refusal_at,
)
from services.volunteers.operations.organisations.add_organisation import new_node
from services.volunteers.store.districts import is_district
from shared.auth import Identity
from shared.ids import id_from, new_id
from shared.refusal import Refusal
from shared.storage.mongo import Document


def add_outline(text: str, parent_id: str, *, actor: Identity, context: Context) -> int:
    """How many are new: all of them or, where one does not fit, none. One that is there by its name
    is left as it is, so that a list may be sent again.

    Raises OutOfScope, NoSuchOrganisation, TooManyLines, LineRefused.
    """
    lines = read_outline(text)

    def work(session: ClientSession) -> int:
        context.store.organisations.lock(session)
        top = context.store.organisations.chosen(parent_id, session, field="rows")
        actor.must_reach("administrator", top["path"])
        above, made = [top], 0
        for line in lines:
            parent = above[line.depth]
            node = context.store.organisations.child(parent["_id"], line.name, session)
            try:
                if node is None:
                    node, made = _add(line, parent, context, session), made + 1
                elif read_code(node["level"], line.code, is_district) not in (
                    None,
                    node.get("code"),
                ):
                    raise CodeDiffers
            except Refusal as error:
                raise refusal_at(line.number, line.name, error) from error
            above[line.depth + 1 :] = [node]
        return made

    try:
        return context.store.transaction(work)
    except Refusal as no:
        no.field = "rows"
        raise


def _add(line: Line, parent: Document, context: Context, session: ClientSession) -> Document:
    level = level_below(parent["level"], line.unit)
    check_place(level, parent)
    check_level(line, level)
    code = read_code(level, line.code, is_district)
    key = id_from(parent["_id"], line.name, new_id())
    node = new_node(key, line.name, level, code, parent, context.clock())
    context.store.organisations.insert(node, node["created_at"], session)
    return node
