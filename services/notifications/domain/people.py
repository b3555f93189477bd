"""Notification recipients and their language, email and SMS preferences."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from services.notifications.domain.channels import ALERT_KINDS


@dataclass(frozen=True)
class Preferences:
    """A volunteer's notification settings. Unset values default to those given at registration."""

    language: str | None = None
    email: Mapping[str, bool] = field(default_factory=dict)
    sms: bool | None = None
    """Whether urgent notifications are sent by SMS; None means yes."""


@dataclass(frozen=True)
class Person:
    """A recipient's details, replicated from the volunteers service."""

    language: str
    email: str | None
    wants_email: bool
    status: str
    closed: str | None = None
    """Set to "erased" or "deceased" if the person must receive nothing."""


def language_of(person: Person | None, preferences: Preferences) -> str:
    """Return the preferred language, falling back to the registered one and then to Chinese."""
    return preferences.language or (person.language if person else "zh")


def wants_email(kind: str, person: Person | None, preferences: Preferences) -> bool:
    """Check whether the recipient wants this kind by email, defaulting to their registration."""
    if kind in ALERT_KINDS:
        return True
    return preferences.email.get(kind, person is not None and person.wants_email)


def wants_sms(preferences: Preferences) -> bool:
    """Check whether urgent notifications may be sent by SMS."""
    return preferences.sms is not False


def can_mail(person: Person) -> bool:
    """Check that the recipient has an email address and has not left."""
    return bool(person.email) and person.status != "left"
