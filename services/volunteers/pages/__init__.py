"""Web pages of the volunteers service. Each validates input and calls an operation or view."""

from services.volunteers.context import Context
from services.volunteers.pages import (
    availability,
    consent,
    grants,
    health,
    imports,
    me,
    my_account,
    organisations,
    organisations_new,
    parts,
    password_reset,
    people,
    people_actions,
    person,
    person_change,
    privacy,
    qualifications,
    register,
    renewal,
    second_factor,
    settings,
    setup,
    sign_in,
    team,
    teams,
    tour,
)
from shared.pages import Pages


def blueprints(context: Context) -> list[Pages]:
    """Return the service's page blueprints."""
    return [
        setup.pages(context),
        sign_in.pages(context),
        password_reset.pages(context),
        renewal.pages(context),
        tour.pages(context),
        register.pages(context),
        me.pages(context),
        consent.pages(context),
        privacy.pages(context),
        my_account.pages(context),
        second_factor.pages(context),
        people.pages(context),
        people_actions.pages(context),
        availability.pages(context),
        qualifications.pages(context),
        person.pages(context),
        person_change.pages(context),
        teams.pages(context),
        team.pages(context),
        organisations.pages(context),
        organisations_new.pages(context),
        grants.pages(context),
        imports.pages(context),
        settings.pages(context),
        parts.pages(context),
        health.pages(context.store),
    ]
