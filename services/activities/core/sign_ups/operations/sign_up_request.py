"""A request to sign up, and its result before that is saved."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from services.activities.core.programme.domain.records import Activity
from services.activities.core.sign_ups.domain import (
    families,
    questions,
)
from services.activities.core.sign_ups.domain.records import (
    Arrival,
    Covering,
    OpenCheckIn,
    SignUp,
)
from shared.refusal import NotYet
from shared.security.auth import Identity


class PersonNotYet(NotYet):
    """Raised when the volunteer has not been replicated to this service yet."""

    zh = "注册信息正在同步，请稍后重试。"
    en = "The volunteer account is still being set up. Try again in a moment."


@dataclass(frozen=True, slots=True)
class SignUpRequest:
    """A sign-up request. ``organiser`` is the caller who acts for the volunteer, if any.

    A ``walk_in`` bypasses the sign-up window, team restriction and waitlist, but needs a free place
    unless ``over_places`` is set. ``came_at`` is the arrival time when it is recorded later.

    ``entered`` records how a volunteer added by an organiser confirmed, such as "by phone".
    Organisers may add volunteers until the shift ends.

    A volunteer who joins at the door has an ``arrival`` and a ``check_in``, which counts once she
    has a place.
    """

    shift_id: str
    volunteer_id: str
    role_id: str | None = None
    organiser: Identity | None = None
    walk_in: bool = False
    over_places: bool = False
    came_at: datetime | None = None
    entered: str | None = None
    remark: str = ""  # what the volunteer wrote beside her name on the organiser's list
    responses: questions.Responses = field(default_factory=questions.Responses)
    children: dict[str, str] = field(default_factory=dict)  # names by volunteer id
    new_children: tuple[families.NewChild, ...] = ()  # named on the form, without an id
    attribution: dict[str, str] | None = None  # the organiser's, if read once for a whole list
    agreement_version: int | None = None  # accepted by the volunteer, also for the children
    stands_in_for: str | None = None  # an offer's id; see stand_ins.py
    covering: Covering | None = None
    arrival: Arrival | None = None
    check_in: OpenCheckIn | None = None

    @property
    def is_admitted(self) -> bool:
        """Whether an organiser lets the volunteer in, on site or in advance."""
        return self.walk_in or self.entered is not None


@dataclass(frozen=True, slots=True)
class UnsavedSignUp:
    """An unsaved sign-up, its previous version and extra event data."""

    row: SignUp
    old: SignUp | None
    extra: dict[str, Any]
    activity: Activity
