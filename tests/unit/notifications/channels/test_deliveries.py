"""Rules for recipients, retries and the text of an email.

``Person`` is (language, email, wants_email, status) as given at registration, and ``Preferences``
holds what the volunteer chose later. A delivery is one queued email. ``Backoff`` pauses a whole
channel while its server is down. ``AT`` is a fixed instant.
"""

from datetime import timedelta

from hypothesis import given
from hypothesis import strategies as some

from services.notifications.channels.domain.channels import (
    EMAIL,
    Person,
    Preferences,
    can_mail,
    language_of,
    wants_email,
)
from services.notifications.channels.domain.deliveries import (
    LONGEST_PAUSE,
    Backoff,
    Delivery,
    next_retry_at,
    render_delivery,
)
from services.notifications.messages.domain.builders import Text
from tests.unit.notifications.events import AT

PERSON = Person(language="en", email="a@example.org", wants_email=True, status="active")


def delivery(tries: int = 0) -> Delivery:
    texts = {"zh": Text("题", "文"), "en": Text("Title", "Body")}
    return Delivery("d1", "v1", "hours_credited", AT, texts, tries, "c1")


def test_preferences_override_the_registration() -> None:
    assert language_of(None, Preferences()) == "zh"
    assert language_of(PERSON, Preferences()) == "en"
    assert language_of(PERSON, Preferences(language="zh")) == "zh"
    assert wants_email("hours_credited", PERSON, Preferences())
    assert not wants_email("hours_credited", PERSON, Preferences(email={"hours_credited": False}))
    assert not wants_email("hours_credited", None, Preferences())
    assert wants_email("hours_credited", None, Preferences(email={"hours_credited": True}))


def test_no_email_without_an_address_or_after_leaving() -> None:
    assert can_mail(PERSON)
    assert not can_mail(Person("en", None, True, "active"))
    assert not can_mail(Person("en", "a@example.org", True, "left"))


def test_retry_interval_doubles_up_to_an_hour() -> None:
    waits = [next_retry_at(delivery(tries), AT) for tries in range(8)]
    minutes = [(wait - AT) / timedelta(minutes=1) for wait in waits if wait]
    assert minutes == [1, 2, 4, 8, 16, 32, 60, 60]


@given(some.integers(0, 100_000), some.timedeltas(timedelta(0), timedelta(days=400)))
def test_retry_is_never_scheduled_after_expiry(tries: int, later: timedelta) -> None:
    retry_at = next_retry_at(delivery(tries), AT + later)
    assert retry_at is None or AT + later < retry_at <= AT + EMAIL.max_age


def test_backoff_doubles_until_it_is_reset() -> None:
    backoff, waits = Backoff(), []
    for _ in range(9):
        backoff.record_failure(AT)
        assert backoff.until
        waits.append((backoff.until - AT).total_seconds())
    assert waits == [5, 10, 20, 40, 80, 160, 300, 300, 300]
    assert backoff.is_active(AT + LONGEST_PAUSE / 2)
    assert not backoff.is_active(AT + LONGEST_PAUSE)
    backoff.reset()
    assert not backoff.is_active(AT)


def test_email_links_to_the_site_and_its_notification_settings() -> None:
    email = render_delivery(delivery(), "a@example.org", "en", "https://hours.example.org")
    assert (email.id, email.subject) == ("d1", "Title")
    assert email.body.startswith("Body\n")
    assert "https://hours.example.org" in email.body
    assert "通知设置" in render_delivery(delivery(), "a@example.org", "zh", "https://x").body
