"""Read what one row of a family table says about its household: a number, a head or an address."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from services.registers.casework.families.cases.sheets.people import relatives_in
from services.registers.casework.families.cases.sheets.relations import HEAD, is_head_word
from shared.imports.importer import ParsedRow
from shared.imports.organisations import name_key


class Clues(NamedTuple):
    """The signs of its household in one row. Texts are normalised, and empty if absent."""

    row: ParsedRow
    number: str
    head: str
    """The head's name, or else the names of a child's parents."""
    head_id: str
    address: str
    is_head: bool
    is_relative: bool


def contradict(first: str, second: str) -> bool:
    return bool(first and second and first != second)


def read_clues(row: ParsedRow) -> Clues:
    values = row.values
    relatives = relatives_in(row)
    head = name_key(values["head"] or "")
    is_head = _describes_head(row, head)
    head_id = relatives.get(HEAD, {}).get("identity_number")
    if not head_id and is_head:
        head_id = values["identity_number"]
    if "head" not in row.present and not (is_head or values["household"]):
        head, head_id = _identify_by_carers(relatives)
    # A name that is merged over several rows makes only the first of them the head's row.
    is_name_inherited = "name" in row.inherited or "member" in row.inherited
    states_relation = bool(values["relation"]) or values["is_head"] is False
    return Clues(
        row=row,
        number=name_key(values["household"] or ""),
        head=head,
        head_id=head_id or "",
        address=name_key(values["address"] or ""),
        is_head=is_head and not is_name_inherited,
        is_relative=states_relation and not is_head,
    )


def _describes_head(row: ParsedRow, head: str) -> bool:
    """Check whether the row's person is the head. A stated relation overrides the other signs."""
    values = row.values
    if values["relation"]:
        return is_head_word(values["relation"])
    if values["is_head"]:
        return True
    name = name_key(values["name"] or values["member"] or "")
    if name:
        return name == head
    return bool(head) and "head" not in row.inherited  # the row names nobody but the head


def _identify_by_carers(relatives: Mapping[str, Mapping[str, Any]]) -> tuple[str, str]:
    """Return stand-ins for the head's name and ID number, for a table that names no heads.

    >>> _identify_by_carers({"父亲": {"name": "王强"}, "母亲": {"name": "李梅"}})
    ('王强/李梅', '')
    """
    parents = (relatives.get(role, {}).get("name", "") for role in ("父亲", "母亲"))
    names = "/".join(filter(None, map(name_key, parents)))
    for role in ("父亲", "母亲", "监护人"):
        if identity_number := relatives.get(role, {}).get("identity_number"):
            return names or identity_number, identity_number
    return names, ""
