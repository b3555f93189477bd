"""Create the fictional families that the example's coordinator supports."""

from functools import partial

from deploy.example import county
from deploy.example.api_client import ExampleClient

_FAMILIES = (
    ("林小雨", "left_behind", "父母在外务工，由奶奶照看。", 50),
    ("高玉珍", "elderly", "独居，行动不便。", 45),
    ("唐春梅", "single_parent", "想找一份离家近的工作。", 26),
)
"""The name, situation, needs and days since the last visit."""


def create_families(cast: ExampleClient) -> None:
    """Add three families, of which two are due for a visit, and two pairings, visits and gifts."""
    send, office = partial(cast.send, by="coordinator"), cast.units[county.COUNTY]

    def days_ago(days: int) -> str:
        return cast.at(-days, 0).date().isoformat()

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
        links.append({"family_id": send("families", body)["family_id"]})
    child, elder, mother = links
    volunteer = {"volunteer_id": cast.people["volunteer"].volunteer_id}
    check = {"organisation_id": office, "checked_on": days_ago(60), "source": "青禾派出所"}
    send("screenings", volunteer | check)
    send("pairings", child | volunteer | {"guardian_consent": True})
    send("pairings", elder | {"volunteer_id": cast.people["沈玉兰"].volunteer_id})
    send("visits", child | {"outcome": "seen"})
    send("visits", elder | {"outcome": "phoned"})
    send("gifts", child | {"kind": "gift", "cash": 500, "goods": "书包", "goods_value": 120})
    send("gifts", mother | {"kind": "parcel", "quantity": 1, "planned": True})
