"""Name the helpers of pairings on pages."""

from collections.abc import Sequence

from services.registers.context import Context
from shared.cases import Cell, Record
from shared.people.namesakes import Namesakes


def helper_cells(pairings: Sequence[Record], context: Context) -> dict[str, Cell]:
    """Return each readable pairing's volunteer or team, by the pairing's id."""
    replicas = context.store.replicas
    people = replicas.people(row["volunteer_id"] for row in pairings if row["volunteer_id"])
    teams = replicas.teams(row["team_id"] for row in pairings if row["team_id"])
    namesakes = Namesakes(people.values())
    labels = {key: namesakes.label(person) for key, person in people.items()}
    labels |= {key: team["name"] for key, team in teams.items()}
    return {
        row["_id"]: Cell(labels.get(row["volunteer_id"] or row["team_id"], "")) for row in pairings
    }
