"""Settings of the activities service, read from environment variables."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from services.activities.core.programme.domain.records import Shift
from services.activities.core.sign_ups.domain.reminder_times import remind_at
from shared.settings import environment


@dataclass(frozen=True, slots=True)
class ActivitySettings:
    """Time windows, limits and secrets for sign-ups, check-in and courses."""

    timezone: str = "Asia/Shanghai"
    """Time zone that defines the office's calendar days."""
    withdrawal_minutes: int = 24 * 60
    """Default deadline for cancelling a sign-up, counted back from the shift's start."""
    withdrawal_grace_minutes: int = 30
    """Time to cancel after being accepted or after a change, even past the deadline."""
    take_back_minutes: int = 60
    """Time within which an organiser can undo an activity's last change or cancellation."""
    remind_minutes: int = 24 * 60
    """Reminders are sent this long before a shift, or 12 hours before the cancellation deadline if
    that is earlier. 0 turns them off.
    """
    youngest_age: int = 6
    """Minimum age for any sign-up (years, on the shift's day)."""
    accompanied_below_age: int = 10
    """Rosters mark anyone younger as needing an adult (years, on the shift's day)."""
    longest_shift_hours: int = 24
    """Maximum shift length; a longer shift is most likely a mistyped date."""
    close_after_days: int = 10
    """Days after which an ended activity is closed automatically."""
    check_in_opens_minutes: int = 60
    """Check-in opens this long before the shift starts."""
    check_out_closes_minutes: int = 60
    """Check-out closes this long after the shift ends; it then counts as forgotten."""
    code_seconds: int = 30
    """Interval at which the check-in code changes."""
    code_secret: str = ""
    """Secret for generating check-in codes; must be the same in all service instances."""
    code_secret_before: str = ""
    """The previous ``code_secret``, still accepted during key rotation."""
    code_tries: int = 5
    """Incorrect codes a person may enter for one shift within ``code_tries_minutes``."""
    code_tries_minutes: int = 10
    pairs_a_day: int = 3
    """Maximum check-in/check-out pairs per person, activity and day."""
    location_people: int = 100
    """Minimum number of places for an activity to allow check-in by location alone."""
    location_accuracy_metres: int = 100
    """Check-in by location is rejected if the phone's position is less accurate than this."""
    lesson_percent: int = 50
    """Percentage of a lesson that a learner must attend for it to count."""
    lesson_grace_minutes: int = 10
    """Tolerance before a learner counts as arriving late or leaving early."""
    messages_a_day: int = 5
    """Maximum messages per day to the people signed up for one activity."""
    photos: int = 20
    """Maximum number of photos in an activity's archive."""
    offline_hours: int = 24
    """Offline taps are accepted this long after the shift; later, a back-entry is needed."""
    undo_minutes: int = 10
    """Time within which an organiser can undo a roll-call tap."""
    export_rows: int = 10_000
    """Maximum number of rows in a roster export."""

    @property
    def zone(self) -> ZoneInfo:
        """The office's time zone."""
        return ZoneInfo(self.timezone)

    @property
    def window(self) -> tuple[int, int]:
        """The check-in window, as minutes before and after a shift."""
        return self.check_in_opens_minutes, self.check_out_closes_minutes

    def remind_at(self, start: datetime, withdrawal_minutes: int) -> datetime | None:
        """Return when to remind a shift's accepted volunteers."""
        return remind_at(start, withdrawal_minutes, self.remind_minutes, self.zone)

    @property
    def withdrawal_grace(self) -> timedelta:
        return timedelta(minutes=self.withdrawal_grace_minutes)

    @property
    def code_keys(self) -> list[bytes]:
        """The valid check-in code keys, newest first."""
        return [secret.encode() for secret in (self.code_secret, self.code_secret_before) if secret]

    def window_of(self, shift: Shift) -> tuple[datetime, datetime]:
        """Return when check-in opens and check-out closes for a shift."""
        early = timedelta(minutes=self.check_in_opens_minutes)
        late = timedelta(minutes=self.check_out_closes_minutes)
        return shift["start"] - early, shift["end"] + late

    def offline_deadline(self, shift: Shift) -> datetime:
        """Return the deadline for uploading check-ins and check-outs recorded offline."""
        end: datetime = shift["end"]
        return end + timedelta(hours=self.offline_hours)


def read() -> ActivitySettings:
    """Read the settings from the environment. Raises EnvValidationError listing every problem."""
    env = environment()
    defaults = ActivitySettings()
    settings = ActivitySettings(
        timezone=env.str("TIMEZONE", defaults.timezone),
        withdrawal_minutes=env.int("WITHDRAWAL_MINUTES", defaults.withdrawal_minutes),
        withdrawal_grace_minutes=env.int(
            "WITHDRAWAL_GRACE_MINUTES", defaults.withdrawal_grace_minutes
        ),
        take_back_minutes=env.int("TAKE_BACK_MINUTES", defaults.take_back_minutes),
        remind_minutes=env.int("REMIND_MINUTES", defaults.remind_minutes),
        youngest_age=env.int("YOUNGEST_AGE", defaults.youngest_age),
        accompanied_below_age=env.int("ACCOMPANIED_BELOW_AGE", defaults.accompanied_below_age),
        longest_shift_hours=env.int("LONGEST_SHIFT_HOURS", defaults.longest_shift_hours),
        close_after_days=env.int("CLOSE_AFTER_DAYS", defaults.close_after_days),
        check_in_opens_minutes=env.int("CHECK_IN_OPENS_MINUTES", defaults.check_in_opens_minutes),
        check_out_closes_minutes=env.int(
            "CHECK_OUT_CLOSES_MINUTES", defaults.check_out_closes_minutes
        ),
        code_seconds=env.int("CODE_SECONDS", defaults.code_seconds),
        code_secret=env.str("CODE_SECRET"),
        code_secret_before=env.str("CODE_SECRET_BEFORE", ""),
        code_tries=env.int("CODE_TRIES", defaults.code_tries),
        code_tries_minutes=env.int("CODE_TRIES_MINUTES", defaults.code_tries_minutes),
        pairs_a_day=env.int("PAIRS_A_DAY", defaults.pairs_a_day),
        location_people=env.int("LOCATION_PEOPLE", defaults.location_people),
        location_accuracy_metres=env.int(
            "LOCATION_ACCURACY_METRES", defaults.location_accuracy_metres
        ),
        lesson_percent=env.int("LESSON_PERCENT", defaults.lesson_percent),
        lesson_grace_minutes=env.int("LESSON_GRACE_MINUTES", defaults.lesson_grace_minutes),
        messages_a_day=env.int("MESSAGES_A_DAY", defaults.messages_a_day),
        photos=env.int("PHOTOS", defaults.photos),
        offline_hours=env.int("OFFLINE_HOURS", defaults.offline_hours),
        undo_minutes=env.int("UNDO_MINUTES", defaults.undo_minutes),
        export_rows=env.int("EXPORT_ROWS", defaults.export_rows),
    )
    env.seal()
    return settings
