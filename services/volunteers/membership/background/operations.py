"""Read and change a background, as its owner or her coordinator."""

from collections.abc import Mapping

from services.volunteers.context import Context
from services.volunteers.core.people.operations import view_volunteer
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.profiles.operations.change import change_details
from shared.security.auth import Identity


def open_profile(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Load a profile for its background. Raises PasswordSignInNeeded, and as ``view_volunteer``."""
    actor.require_password_sign_in()
    return view_volunteer(volunteer_id, actor=actor, context=context)


def change_background(
    volunteer_id: str, values: Mapping[str, str | None], *, actor: Identity, context: Context
) -> Volunteer:
    """Change the given values. Raises PasswordSignInNeeded, and as ``change_details``."""
    actor.require_password_sign_in()
    return change_details(volunteer_id, values, actor=actor, context=context)
