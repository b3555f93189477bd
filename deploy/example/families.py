"""Create the fictional families that the example's coordinator supports, and visits to them."""

from datetime import timedelta

from deploy.county.users import User
from deploy.example.state import ExampleCounty
from shared.json_types import JsonDict

_FAMILIES = (
    ("林小雨", "left_behind", "父母在外务工，由奶奶照看。", 50),
    ("高玉珍", "elderly", "独居，行动不便。", 45),
    ("唐春梅", "single_parent", "想找一份离家近的工作。", 26),
)
"""The name, situation, needs and days since the last visit."""


def create_families(example: ExampleCounty) -> None:
    """Add three families, of which two are due for a visit, and two pairings, visits and gifts."""
    post, office = example.coordinator.post, example.county_id

    def days_ago(days: int) -> str:
        return example.at(-days).date().isoformat()

    links = []
    for name, situation, needs, days in _FAMILIES:
        body = {
            "organisation_id": office,
            "name": name,
            "types": [situation],
            "consent": "guardian" if situation == "left_behind" else "self",
            "address": "青禾村溪边路",
            "needs": needs,
            "seen_before": days_ago(days),
        }
        links.append({"family_id": post("families", body)["family_id"]})
    child, elder, mother = links
    volunteer = {"volunteer_id": example.volunteer.volunteer_id}
    check = {"organisation_id": office, "checked_on": days_ago(60), "source": "青禾派出所"}
    post("screenings", volunteer | check)
    post("pairings", child | volunteer | {"guardian_consent": True})
    post("pairings", elder | {"volunteer_id": example.users["沈玉兰"].volunteer_id})
    post("visits", child | {"outcome": "seen"})
    post("visits", elder | {"outcome": "phoned"})
    post("gifts", child | {"kind": "gift", "cash": 500, "goods": "书包", "goods_value": 120})
    post("gifts", mother | {"kind": "parcel", "quantity": 1, "planned": True})


def create_timed_visits(example: ExampleCounty) -> None:
    """Have two volunteers visit the families that they are paired with, which earns hours.

    The first visit is confirmed; the second awaits confirmation. The first volunteer finds nobody
    at home, so that family remains on the list of visits due.
    """
    visit = _visit(example, example.users["沈玉兰"], "not_reached", 15)
    times = {name: visit[name] for name in ("started_at", "ended_at")}
    example.coordinator.post(f"visits/{visit['visit_id']}/confirm", times)
    _visit(example, example.volunteer, "seen", 50)


def _visit(example: ExampleCounty, visitor: User, outcome: str, minutes: int) -> JsonDict:
    pairings = visitor.get("pairings")["items"]
    [pairing] = [row for row in pairings if row.get("volunteer_id") == visitor.volunteer_id]
    visit = visitor.post("visits/start", {"pairing_id": pairing["pairing_id"]})
    example.clock.move_to(example.clock.now() + timedelta(minutes=minutes))
    return visitor.post(f"visits/{visit['visit_id']}/end", {"outcome": outcome})
