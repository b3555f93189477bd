"""Verify that a volunteer is on site, by QR token, six-digit code or location."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import (
    CheckInRules,
    NotSignedUp,
    lockout_refusal,
    shares_a_day,
)
from services.activities.core.attendance.domain.codes import Codes, WrongDigits
from services.activities.core.programme.domain.location import (
    LocationNotAllowed,
    Point,
    check_distance,
)
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.programme.domain.records import required
from services.activities.core.programme.operations import can_manage_activity
from services.activities.core.sign_ups.domain.intervals import (
    OwnAttendance,
    new_check_in,
    self_check_out_of,
)
from services.activities.core.sign_ups.domain.records import Interval, OpenCheckIn, SignUp
from services.activities.core.sign_ups.domain.witnesses import list_presenters
from services.activities.settings import ActivitySettings
from shared.ids import id_from, new_id
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class PresenceClaim:
    """A volunteer's evidence of being on site.

    It is either ``token``, or ``shift_id`` with ``digits`` or ``phone`` (the phone's position, to
    ``accuracy`` metres). ``device`` is the device id and ``by`` is the caller. A kiosk verifies
    presence itself, and supplies the ``proof``.
    """

    volunteer_id: str
    token: str | None = None
    shift_id: str | None = None
    digits: str | None = None
    phone: Point | None = None
    accuracy: float = 0.0
    device: str | None = None
    by: Identity | None = None
    proof: "Proof | None" = None


@dataclass(frozen=True, slots=True)
class Proof:
    """A verified claim.

    ``shared_day`` means that the activity has another shift that day, which shares the daily
    check-in limit. ``method`` is "qr", "code" (typed digits) or "location", and ``distance`` is
    in metres, for check-in by location. ``at_kiosk`` means that the code was the volunteer's
    own, so the rules about the shift's code do not apply.

    Its witness is the presenter of the QR code's ``screen``, unless ``witness_ids`` names others,
    such as whoever set up the kiosk.
    """

    shift_id: str
    method: str
    shared_day: bool
    distance: int | None = None
    at_kiosk: bool = False
    screen: int = 0
    witness_ids: Sequence[str] | None = None

    @property
    def by_code(self) -> bool:
        return self.method in ("qr", "code") and not self.at_kiosk

    @property
    def by_digits(self) -> bool:
        return self.method == "code" and not self.at_kiosk

    @property
    def marks(self) -> tuple[str, ...]:
        """The flags that the roster shows."""
        if self.at_kiosk:
            return ("kiosk",)
        return ("by_location",) if self.method == "location" else ()

    def list_witnesses(self, row: SignUp, at: datetime) -> Sequence[str]:
        """Return the witnesses, given the volunteer's sign-up for the proof's shift."""
        if self.witness_ids is not None:
            return self.witness_ids
        return list_presenters(row, self.screen, at)

    def open_check_in(self, at: datetime) -> OpenCheckIn:
        """Build the check-in that the volunteer makes herself, so that it has no recorder."""
        opened = new_check_in(new_id(), at, self.method, None)
        if self.witness_ids is not None:
            opened["witness_ids"] = [*self.witness_ids]
        elif self.screen:
            opened["screen"] = self.screen
        return opened

    def close_check_in(self, row: SignUp, at: datetime) -> Interval:
        """Build the interval that ends with the volunteer's own check-out."""
        return self_check_out_of(row, at, self.method, self.list_witnesses(row, at))


def prove_presence(claim: PresenceClaim, now: datetime, *, context: Context) -> Proof:
    """Verify a claim. A valid token or code needs no database access.

    Raises CodeNotOurs, CodeExpired, NotSignedUp, WrongDigits, TooManyTries, NoSuchShift,
    OwnAttendance, LocationNotAllowed, LocationTooVague, TooFarAway.
    """
    if claim.proof:
        return claim.proof
    codes = get_check_in_codes(context.settings)
    if claim.token is not None:
        code = codes.read_token(claim.token, now)
        return Proof(code.shift_id, "qr", code.shared_day, screen=code.screen)
    shift_id = str(claim.shift_id)
    if claim.digits is not None:
        try:
            code = codes.read_digits(shift_id, claim.digits, now)
        except WrongDigits:
            if context.store.sign_ups.get_by_current_command(claim.volunteer_id):
                raise  # a retry of a successful request does not count as a guess
            _record_failed_attempt(id_from(shift_id, claim.volunteer_id), now, context)
            raise
        return Proof(shift_id, "code", code.shared_day)
    return _verify_location(claim, shift_id, context)


def _record_failed_attempt(sign_up_id: str, now: datetime, context: Context) -> None:
    """Count a wrong code on the sign-up itself, so that check-in needs no extra read."""
    rules = get_check_in_rules(context.settings)
    row = context.store.attendance.record_failed_attempt(sign_up_id, now, rules.tries_window)
    if row is None:  # same error as for a correct code, so that uncounted guesses reveal nothing
        raise NotSignedUp()
    if error := lockout_refusal(row, now, rules):
        raise error


def _verify_location(claim: PresenceClaim, shift_id: str, context: Context) -> Proof:
    activity = context.store.activities.get_by_shift(shift_id)
    if activity is None:
        raise NoSuchShift()
    if claim.by is not None and can_manage_activity(claim.by, activity):
        raise OwnAttendance()  # managers can edit the location, so it proves nothing for them
    if not activity["check_in"]["location"] or claim.phone is None:
        raise LocationNotAllowed(field="shift_id")
    longitude, latitude = required(activity["point"])["coordinates"]
    distance = check_distance(
        claim.phone,
        claim.accuracy,
        Point(latitude, longitude),
        radius=required(activity["check_in"]["radius"]),
        max_error=context.settings.location_accuracy_metres,
    )
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    shared_day = shares_a_day(
        shift_id, activity["shifts"], early, get_check_in_rules(context.settings)
    )
    # A position proves only as much as the activity's location, for which these two answer.
    witness_ids = [activity["created_by"], activity["person_in_charge_id"]]
    return Proof(shift_id, "location", shared_day, round(distance), witness_ids=witness_ids)


def get_check_in_codes(settings: ActivitySettings) -> Codes:
    return Codes(settings.code_secret.encode(), settings.code_seconds)


def get_check_in_rules(settings: ActivitySettings) -> CheckInRules:
    return CheckInRules(
        zone=settings.zone,
        pairs_a_day=settings.pairs_a_day,
        tries=settings.code_tries,
        tries_window=timedelta(minutes=settings.code_tries_minutes),
    )
