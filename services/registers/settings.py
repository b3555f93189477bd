"""Settings specific to the registers service."""

from dataclasses import dataclass, field
from datetime import date

from environs import ValidationError, validate

from shared.settings import Keys, environment, read_keys


@dataclass(frozen=True, slots=True)
class RegistersSettings:
    """The privacy threshold and report deadlines.

    Confidential counts below ``privacy_threshold`` are withheld. ``report_days`` holds
    the half-year and annual deadlines, like "07-10". Without ``case_keys`` no confidential case
    can be stored.
    """

    privacy_threshold: int = 5
    report_days: tuple[str, str] = ("07-10", "01-10")
    case_keys: Keys = field(default_factory=dict, repr=False)
    retention_years: int = 10
    """The time for which a closed confidential case must be kept."""
    alert_minutes: int = 30
    """The time after which unacknowledged danger climbs to the next desk."""
    help_hourly_limit: int = 20
    """Further online requests from one IP address are queued for triage."""


def read() -> RegistersSettings:
    """Read the settings from the environment. Raises EnvValidationError listing every error."""
    env = environment()
    threshold = env.int("FEWEST_PEOPLE", 5, validate=validate.Range(min=1, max=100))
    days = env.list("REPORT_DAYS", ["07-10", "01-10"], validate=_must_be_two_days)
    case_keys = read_keys(env, "CASE_KEYS") if env.str("CASE_KEYS", "") else {}
    years = env.int("CASE_RETENTION_YEARS", 10, validate=validate.Range(min=3, max=100))
    alert_minutes = env.int("ALERT_MINUTES", 30, validate=validate.Range(min=1, max=240))
    hourly_limit = env.int("HELP_HOURLY_LIMIT", 20, validate=validate.Range(min=1, max=1000))
    env.seal()
    return RegistersSettings(
        threshold, (days[0], days[1]), case_keys, years, alert_minutes, hourly_limit
    )


def _must_be_two_days(days: list[str]) -> None:
    try:
        dates = [date.fromisoformat(f"2001-{day}") for day in days]
    except ValueError:
        dates = []
    if len(dates) != 2:
        raise ValidationError("must be two dates, like 07-10,01-10")
