"""The template context of a volunteer's profile."""

from datetime import date
from typing import Any

from services.volunteers.context import Context
from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.people.pages import labels
from services.volunteers.core.people.views import Profile, load_team_censor
from services.volunteers.core.records.domain.types import Volunteer
from shared.contracts.volunteer_fields import FIELDS
from shared.pages import t
from shared.pages.words import full_date
from shared.people.matching import is_estimated_birth
from shared.time.births import birth_span, is_full_date


def describe_birth_date(person: Volunteer) -> str:
    """Return the date of birth as far as it is known, or the year that was estimated on site."""
    born = person["birth_date"]
    if not born and (stated := person.get("stated_age")):
        years = stated["years"]
        day = full_date(date.fromisoformat(stated["on"]))
        return t(f"未登记（{day}监护人填写为{years}周岁）", f"Not recorded (aged {years} on {day})")
    if not born:
        return t("未登记", "Not recorded")
    if not is_full_date(born):
        first = birth_span(born)[0]
        month = t(f"{first.year}年{first.month}月", f"{first:%b %Y}")
        return month if "-" in born else t(f"{born}年", born)
    if person.get("by_name_only") and is_estimated_birth(born, person):
        return t(f"约{born[:4]}年（估计）", f"About {born[:4]} (estimated)")
    return full_date(date.fromisoformat(born))


def profile_context(person: Profile, context: Context, *, is_own: bool = False) -> dict[str, Any]:
    """Build a profile's template context: organisation, team and role names, and labels."""
    store = context.store
    role_organisation_ids = [
        entry["organisation_id"] for entry in (*person["roles"], *person["role_history"])
    ]
    grantor_names = store.people.names(entry["by"] for entry in person["role_history"])
    nodes = organisations_views.get_by_ids(
        store, [person["organisation_id"], *role_organisation_ids]
    )
    trails = organisations_views.build_breadcrumbs(store, list(nodes.values()))
    names = store.teams.names(person["team_ids"])
    if names and is_own:
        office_ids = {store.teams.get(key)["organisation_id"] for key in names}
        censor = load_team_censor(names.values(), office_ids, context.today, store)
        names = {team_id: censor.hide_names(name) for team_id, name in names.items()}
    return {
        "organisation": trails.get(person["organisation_id"], ""),
        "teams": [names[team_id] for team_id in person["team_ids"] if team_id in names],
        "roles": [
            (labels.ROLES[grant["role"]], trails.get(grant["organisation_id"], ""), grant)
            for grant in person["roles"]
        ],
        "role_steps": [
            (
                labels.ROLE_CHANGES[entry["step"]],
                labels.ROLES[entry["role"]],
                trails.get(entry["organisation_id"], ""),
                grantor_names.get(entry["by"]) if entry["by"] else None,
                entry["at"],
            )
            for entry in person["role_history"]
        ],
        "document": labels.document_label(person["identity_kind"]),
        "profile_fields": FIELDS,
        "slots": labels.SLOTS,
        "gender": labels.sex_label(person["sex"]),
        "statuses": labels.STATUSES,
        "steps": labels.STATUS_CHANGES,
        "relations": labels.RELATIONS,
        "languages_of": labels.LANGUAGES,
    }
