"""The person who browses, with what decides whether she can join a shift."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import cast

from services.activities.context import Context
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityBase,
    ShiftBase,
)
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.eligibility import Requirements
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.settings import ActivitySettings
from shared.refusal import Refusal
from shared.security.auth import Identity

_RECENT = timedelta(days=2)  # covers a night shift that ended today


@dataclass(frozen=True, slots=True)
class Viewer:
    """The person who browses. ``person`` is None for a visitor, and until the replica arrives."""

    settings: ActivitySettings
    person: VolunteerReplica | None = None
    sign_ups: Sequence[SignUp] = ()  # recent and coming, soonest first
    dissolved_teams: frozenset[str] = frozenset()

    def find_refusal(self, activity: ActivityBase, shift: ShiftBase) -> Refusal | None:
        """Return the requirement that keeps the viewer from signing up for the shift, if any."""
        if self.person is None:
            return None
        zone = self.settings.zone
        youngest = self.settings.youngest_age
        requirements = Requirements(cast(Activity, activity), zone, youngest, self.dissolved_teams)
        return requirements.find_refusal(self.person, shift)

    def has_booked(self, shift: ShiftBase) -> bool:
        return any(
            row["shift_id"] == shift["shift_id"] and row["status"] in ACTIVE_STATUSES
            for row in self.sign_ups
        )

    def is_busy_during(self, shift: ShiftBase) -> bool:
        busy = self.person["busy"] if self.person else ()
        return any(row["start"] < shift["end"] and shift["start"] < row["end"] for row in busy)


def load_viewer(caller: Identity | None, context: Context, now: datetime) -> Viewer:
    if caller is None:
        return Viewer(context.settings)
    volunteer_id = caller.volunteer_id
    store = context.store
    person = store.people.get(volunteer_id)
    teams = store.replicas.teams(person["team_ids"]) if person and person["team_ids"] else {}
    return Viewer(
        context.settings,
        person,
        store.own_sign_ups.list_since(volunteer_id, now - _RECENT),
        frozenset(key for key, team in teams.items() if team["status"] != "active"),
    )
