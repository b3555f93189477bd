"""Copy the star rules and the awarded stars from the hours service's events."""

from collections.abc import Sequence

from services.volunteers.context import Context
from shared.contracts.envelope import Event
from shared.contracts.hours import CountingRulesChanged


def replicate_stars(events: Sequence[Event], *, context: Context) -> None:
    """Apply the events. The latest rules and the highest star win, so order does not matter."""
    rules = []
    awards = []
    for event in events:
        data = event["data"]
        if event["type"] == CountingRulesChanged.type:
            rules.append(data)
        elif data.get("star"):  # imported hours carry a star only if they reached one
            awards.append((data["volunteer_id"], data["star"]))
    context.store.counting_rules.keep(rules)
    context.store.star_awards.save(awards)
