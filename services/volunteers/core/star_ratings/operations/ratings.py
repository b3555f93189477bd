"""Work out the directory's star ratings from the hours and the published rules.

A volunteer has the rating that her hours reach under the rules of her organisation. Where stars
are awarded on application, she has at most the one that was awarded to one of her profiles.
"""

from bisect import bisect_right
from collections.abc import Sequence

from services.volunteers.context import Context
from services.volunteers.core.records.domain.types import Volunteer
from shared.people.profiles import merged_profile_ids


def rate_people(people: Sequence[Volunteer], context: Context) -> dict[str, int]:
    """Return each person's star rating, which is 0 if she has none."""
    store = context.store
    totals = {row["_id"]: service["minutes"] for row in people if (service := row.get("service"))}
    ratings = {person["_id"]: 0 for person in people}
    book = store.counting_rules.book() if totals else None
    if book is None:
        return ratings
    applicants = []
    for person in people:
        rules = book.star_rules_for(person["organisation_path"], context.today)
        ratings[person["_id"]] = bisect_right(rules.thresholds, totals.get(person["_id"], 0))
        if rules.on_application and ratings[person["_id"]]:
            applicants.append(person)
    if applicants:
        profile_ids = {person["_id"]: merged_profile_ids(person) for person in applicants}
        awarded = store.star_awards.get_many(set().union(*profile_ids.values()))
        for key, own_ids in profile_ids.items():
            ratings[key] = min(ratings[key], max(awarded.get(own, 0) for own in own_ids))
    return ratings
