"""Add two example home visits that earn hours: one confirmed, and one awaiting confirmation."""

from datetime import timedelta

from deploy.example.api_client import ExampleClient
from shared.json_types import JsonDict


def create_timed_visits(cast: ExampleClient) -> None:
    """Have two volunteers visit the families that they are paired with.

    One finds nobody at home, so that family remains on the list of visits due.
    """
    visit = _visit(cast, "沈玉兰", "not_reached", 15)
    times = {name: visit[name] for name in ("started_at", "ended_at")}
    cast.send(f"visits/{visit['visit_id']}/confirm", times, "coordinator")
    _visit(cast, "volunteer", "seen", 50)


def _visit(cast: ExampleClient, visitor: str, outcome: str, minutes: int) -> JsonDict:
    pairings, visitor_id = cast.get("pairings", visitor)["items"], cast.people[visitor].volunteer_id
    [pairing_id] = [row["pairing_id"] for row in pairings if row.get("volunteer_id") == visitor_id]
    visit = cast.send("visits/start", {"pairing_id": pairing_id}, visitor)
    cast.clock.move_to(cast.clock.now() + timedelta(minutes=minutes))
    return cast.send(f"visits/{visit['visit_id']}/end", {"outcome": outcome}, visitor)
