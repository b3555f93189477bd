"""Holds, which keep confidential records with their readers after a reorganisation.

A move, merger or closure takes effect at once. But who reads an organisation's families and help
requests depends on its *position*: its path, status and successor. So each organisation whose
position changes gets a *hold* that remembers the old one, and the registers service decides access
by the oldest hold. A hold ends after the waiting period, or when a second person confirms it.

For example, a village moves from town A to B on day 1, and on to C on day 3. A's desk stays above
it until day 8, and B's until day 10. Moving it back to A on day 5 ends both holds.
"""

from services.volunteers.core.records.domain.types import (
    Hold,
    Organisation,
    OrganisationChanges,
    Position,
    Reorganisation,
)


def position_of(node: Organisation) -> Position:
    merger = node.get("merger")
    successor_id = merger["successor_id"] if merger else None
    return Position(path=node["path"], status=node["status"], successor_id=successor_id)


def position_below(node: Organisation, old_path: str, new_path: str, *, closing: bool) -> Position:
    """Return a node's position once its ancestor at ``old_path`` has moved or closed."""
    position = position_of(node)
    position["path"] = new_path + node["path"].removeprefix(old_path)
    if closing:
        position["status"] = "closed"
    return position


def holds_after(
    node: Organisation, position: Position, reorganisation: Reorganisation | None
) -> list[Hold]:
    """Return the node's holds once it is in ``position``.

    ``reorganisation`` is None if the administrator has no colleague to wait for.
    """
    holds = node.get("holds", [])
    for index, hold in enumerate(holds):
        if hold["position"] == position:  # this undoes the reorganisation and all later ones
            return holds[:index]
    before = position_of(node)
    # Reopening in the same position gives nobody a record.
    if reorganisation is None or position in (before, {**before, "status": "active"}):
        return holds
    # A merger moves a village twice: along with its town, and then to the successor.
    if holds and holds[-1]["id"] == reorganisation["id"]:
        return holds
    return [*holds, {**reorganisation, "position": before}]


def hold_changes(holds: list[Hold]) -> OrganisationChanges:
    """Return the fields that store these holds."""
    if not holds:
        return {"holds": [], "hold": None}
    until = max(hold["until"] for hold in holds).isoformat()
    return {"holds": holds, "hold": {**holds[0]["position"], "until": until}}
