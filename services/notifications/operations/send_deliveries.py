"""Send what is due by one channel: e-mails, SMS, words for a group."""

from dataclasses import dataclass, field
from datetime import timedelta

from services.notifications.context import Context
from services.notifications.domain.channels import EMAIL, SMS, Channel
from services.notifications.domain.deliveries import (
    Delivery,
    Rest,
    is_stale,
    letter_of,
    next_try,
)
from services.notifications.domain.people import (
    Person,
    Preferences,
    can_mail,
    language_of,
    wants_email,
    wants_sms,
)
from services.notifications.senders import Line, NotNow, Refused, ServerDown, Way
from services.notifications.store.deliveries import Deliveries
from shared.logs import logger

# Long enough for what is claimed at once, to a slow server; a crash delays those in hand by this.
LEASE = timedelta(minutes=5)


@dataclass(frozen=True)
class Mailing:
    """What sending needs; ``rest`` remembers between runs that the server was down. ``language``
    is that of a group, where there is nobody to ask."""

    context: Context
    post: Way
    rest: Rest
    channel: Channel = EMAIL
    language: str | None = None
    code_rest: Rest = field(default_factory=Rest)
    """The back-off for password codes; ``rest`` is that for notices."""

    @property
    def deliveries(self) -> Deliveries:
        """Those of this channel."""
        return self.context.store.waiting[self.channel.name]


def send_deliveries(mailing: Mailing) -> None:
    """Send due password codes, then due notices.

    The two queues back off separately, so a refused SMS template holds up only its own messages.
    """
    _send_queue(mailing, mailing.code_rest, codes=True)
    _send_queue(mailing, mailing.rest, codes=False)


def _is_ready(mailing: Mailing, rest: Rest, *, codes: bool) -> bool:
    now = mailing.context.clock()
    return not rest.lasts(now) and mailing.deliveries.any_due(now, codes=codes)


def _send_queue(mailing: Mailing, rest: Rest, *, codes: bool) -> None:
    """Send one queue over one connection. Notices yield to a new code after each batch."""
    if not _is_ready(mailing, rest, codes=codes):
        return
    channel = mailing.channel
    try:
        with mailing.post.line() as line:
            for _ in range(channel.rounds):
                now = mailing.context.clock()
                claimed = mailing.deliveries.claim(now, now + LEASE, channel.at_once, codes=codes)
                if not claimed:
                    break
                _send_all(claimed, line, mailing)
                if not codes and _is_ready(mailing, mailing.code_rest, codes=True):
                    break
    except ServerDown as error:
        rest.begin(mailing.context.clock())
        until = str(rest.until)
        logger().warning("mail_server_down", by=channel.name, reason=str(error), until=until)
    else:
        rest.end()


def _send_all(claimed: list[Delivery], line: Line, mailing: Mailing) -> None:
    """Send each; on ServerDown those not tried yet are given back."""
    people = mailing.context.store.people.look_up(one.volunteer_id for one in claimed)
    try:
        for one in claimed:
            _decide(one, *people[one.volunteer_id], line, mailing)
    except ServerDown:
        mailing.deliveries.release(claimed[0].claim, mailing.context.clock())
        raise


def _decide(
    one: Delivery, person: Person | None, chosen: Preferences, line: Line, mailing: Mailing
) -> None:
    """Settle one delivery: send it, unless it is too old, unwanted, or its person unknown yet."""
    now = mailing.context.clock()
    if is_stale(one, now):
        mailing.deliveries.settle(one, "expired", now)
    elif one.to:
        _send(one, one.to, language_of(person, chosen), line, mailing)
    elif person is None or not _phone_is_known(one, mailing):
        _try_later(one, "the person's details have not arrived", mailing)
    elif to := _address(one, person, chosen, mailing):
        _send(one, to, language_of(person, chosen), line, mailing)
    else:
        mailing.deliveries.settle(one, "unwanted", now)


def _phone_is_known(one: Delivery, mailing: Mailing) -> bool:
    """Where it matters; she may have none."""
    return mailing.channel is not SMS or mailing.context.store.phones.know(one.volunteer_id)


def _address(one: Delivery, person: Person, chosen: Preferences, mailing: Mailing) -> str | None:
    """Where she is reached by this channel; None where she is not, or wants no such news."""
    if mailing.channel is SMS:
        wanted = person.status != "left" and (one.code or wants_sms(chosen))
        return mailing.context.store.phones.of(one.volunteer_id) if wanted else None
    wanted = can_mail(person) and (one.code or wants_email(one.kind, person, chosen))
    return person.email if wanted else None


def _send(one: Delivery, to: str, language: str, line: Line, mailing: Mailing) -> None:
    url = mailing.context.url if mailing.channel is EMAIL and not one.code else None
    try:
        line.send(letter_of(one, to, mailing.language or language, url))
    except Refused as trouble:
        mailing.deliveries.settle(one, "refused", mailing.context.clock(), str(trouble))
    except NotNow as trouble:
        _try_later(one, str(trouble), mailing)
    except ServerDown as trouble:
        # Behind the others, so that a mail the server stumbles over does not stop them for ever.
        _try_later(one, str(trouble), mailing)
        raise
    else:
        mailing.deliveries.settle(one, "sent", mailing.context.clock())


def _try_later(one: Delivery, error: str, mailing: Mailing) -> None:
    now = mailing.context.clock()
    again = next_try(one, now)
    if again is None:
        mailing.deliveries.settle(one, "expired", now, error)
    else:
        mailing.deliveries.postpone(one, again, error)
