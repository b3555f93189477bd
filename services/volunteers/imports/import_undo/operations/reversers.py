"""The reversers of this service's imports, each before those of the records that it depends on."""

from services.volunteers.context import Context
from services.volunteers.imports.import_undo.operations.organisations import AddedOrganisations
from services.volunteers.imports.import_undo.operations.people import AddedPeople
from services.volunteers.imports.import_undo.operations.profiles import (
    CompletedProfiles,
    Qualifications,
)
from services.volunteers.imports.import_undo.operations.teams import (
    AddedTeams,
    Memberships,
    TeamDates,
)
from shared.imports.undo.reverser import Reverser


def build_reversers(context: Context) -> list[Reverser]:
    return [
        Qualifications(context),
        Memberships(context),
        CompletedProfiles(context),
        AddedPeople(context),
        TeamDates(context),
        AddedTeams(context),
        AddedOrganisations(context),
    ]
