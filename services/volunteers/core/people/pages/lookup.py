"""Resolve the volunteer that a coordinator names in a form."""

from services.volunteers.context import Context
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.views import VolunteerSummary
from shared.parsing.identity_numbers import redact
from shared.people.matching import PersonNotFound
from shared.refusal import Invalid
from shared.web import current


class SeveralFound(Invalid):
    zh = "有多位志愿者符合，请在下面选择。"
    en = "More than one volunteer matches. Select one below."


class NoExactMatch(Invalid):
    zh = "没有完全符合的志愿者。是下面这位吗？"
    en = "No exact match was found. Did you mean the volunteer below?"


def require_volunteer_id(text: str, field: str, context: Context) -> str:
    """Return the ID of the volunteer that a person picker names, or raise a form error."""
    paths = current().paths("coordinator")
    return context.store.people.require_id(text, paths, context.today, field=field)


def find_volunteer_id(
    text: str, field: str, candidates: list[VolunteerSummary], context: Context
) -> str:
    """Return the matching volunteer's ID, or fill ``candidates`` and raise a form error."""
    paths = current().paths("coordinator")
    person, similar = context.store.people.match_text(text, paths, context.today, field=field)
    if person:
        return person["_id"]
    candidates.extend(map(people_views.serialise_summary, similar))
    if not candidates:
        raise PersonNotFound(field=field, text=redact(text))
    raise SeveralFound(field=field) if len(candidates) > 1 else NoExactMatch(field=field)
