"""Turn a star rating into a filter of the directory. operations/ratings.py has the rule."""

from services.volunteers.context import Context
from services.volunteers.core.people.domain.search import StarRequirement


def list_requirements(star: int, context: Context) -> list[StarRequirement]:
    """Return what holding at least this star takes, for each area with rules of its own."""
    store = context.store
    book = store.counting_rules.book()
    if book is None:
        return []
    owner_ids = book.list_star_rule_owners()
    owners = store.organisations.find_many(owner_ids) if owner_ids else []
    paths = ["/", *(owner["path"] for owner in owners)]
    requirements = []
    for path in paths:
        rules = book.star_rules_for(path, context.today)
        if star <= len(rules.thresholds):
            requirement = StarRequirement(
                path=path,
                excluded_paths=[
                    other for other in paths if other != path and other.startswith(path)
                ],
                minutes=rules.thresholds[star - 1],
                awarded_ids=store.star_awards.list_ids(star) if rules.on_application else None,
            )
            requirements.append(requirement)
    return requirements
