"""Directory rows: one per person, with qualifications and hours."""

from collections.abc import Sequence
from datetime import date
from typing import TypedDict

from services.volunteers.context import Context
from services.volunteers.domain.qualifications import Qualification, list_qualifications
from services.volunteers.domain.records import Volunteer
from services.volunteers.store.phones import mask_phone
from shared.dates import age_on


class DirectoryRow(TypedDict):
    volunteer_id: str
    number: str
    name: str
    sex: str
    status: str
    organisation_id: str
    organisation_path: str
    team_ids: list[str]
    phone: str | None
    age: int
    organisation: str
    teams: list[str]
    skills: list[str]
    all_qualifications: list[Qualification]
    availability: list[str]
    minutes: int
    period_minutes: int | None  # None unless the search has a period
    last_service: str | None


def serialise_rows(people: Sequence[Volunteer], context: Context) -> list[DirectoryRow]:
    """Serialise search results, with masked phone numbers."""
    store, today = context.store, context.today
    organisations = store.organisations.find_many({row["organisation_id"] for row in people})
    nodes = {row["_id"]: row for row in organisations}
    teams = store.teams.names({team_id for row in people for team_id in row["team_ids"]})
    rows: list[DirectoryRow] = []
    for person in people:
        service = person.get("service")
        rows.append(
            {
                "volunteer_id": person["_id"],
                "number": person["number"],
                "name": person["name"],
                "sex": person["sex"],
                "status": person["status"],
                "organisation_id": person["organisation_id"],
                "organisation_path": person["organisation_path"],
                "team_ids": person["team_ids"],
                "phone": mask_phone(person["phone"]),
                "age": age_on(date.fromisoformat(person["birth_date"]), today),
                "organisation": nodes[person["organisation_id"]]["name"],
                "teams": [teams[key] for key in person["team_ids"] if key in teams],
                "skills": person.get("skills", []),
                "all_qualifications": list_qualifications(person),
                "availability": person.get("availability", []),
                "minutes": service["minutes"] if service else 0,
                "period_minutes": person.get("period_minutes"),
                "last_service": service["last"] if service else None,
            }
        )
    return rows
