"""Find the routes by which the top-level administrators can be reached without the broker."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime

from services.notifications.channels.domain.channels import (
    TEXT_CHANNELS,
    Channel,
    can_mail,
    language_of,
)
from services.notifications.channels.domain.deliveries import (
    DESK_KINDS,
    due_by_sms,
    needs_first_sms,
)
from services.notifications.settings import ChannelConfig, Group, Mail, Sms
from services.notifications.store import Store
from shared.security.keyring import KeyMissing
from shared.storage import restore_hold
from shared.storage.mongo import Db

# Matches "/" and "/<id>/": a role for the whole installation or for a top-level organisation.
_ROOT_PATH = {"$regex": "^/([^/]+/)?$"}


@dataclass(frozen=True, slots=True)
class Route:
    """One address on one channel. The WeCom group has neither address nor volunteer."""

    channel: Channel
    config: ChannelConfig
    language: str
    to: str = field(default="", repr=False)
    volunteer_id: str = ""


@dataclass(frozen=True, slots=True)
class Contacts:
    """The administrators' ids, and the routes that can be used now.

    ``is_held`` means a restored installation that nobody has confirmed as live. It has no routes.
    """

    administrators: list[str] = field(default_factory=list)
    routes: list[Route] = field(default_factory=list)
    is_held: bool = False


def load_contacts(volunteers: Db, store: Store, now: datetime) -> Contacts:
    """Load the contacts. A channel whose secrets cannot be decrypted has no routes."""
    grant = {"$elemMatch": {"role": "administrator", "organisation_path": _ROOT_PATH}}
    ids = volunteers["people"].distinct("_id", {"grants": grant, "status": "active"})
    routes: dict[tuple[str, str], Route] = {}  # people may share an address
    for channel in TEXT_CHANNELS:
        try:
            config = store.sending.get_config(channel)
        except KeyMissing:
            continue
        if config:
            for route in _find_routes(channel, config, ids, store, now):
                routes.setdefault((channel.name, route.to), route)
    if restore_hold.is_held(store.database):
        return Contacts(ids, is_held=True)
    return Contacts(ids, list(routes.values()))


def _find_routes(
    channel: Channel, config: ChannelConfig, ids: list[str], store: Store, now: datetime
) -> Iterator[Route]:
    if isinstance(config, Group):
        yield Route(channel, config, config.language)
        return
    for volunteer_id, (person, preferences) in store.people.look_up(ids).items():
        if person is None or person.closed:
            continue
        if isinstance(config, Mail):
            to = person.email if can_mail(person) else None
        else:
            has_room = _has_spare_sms(volunteer_id, config, store, now)
            to = store.phones.get_number(volunteer_id) if has_room else None
        if to:
            yield Route(channel, config, language_of(person, preferences), to, volunteer_id)


def _has_spare_sms(volunteer_id: str, sms: Sms, store: Store, now: datetime) -> bool:
    """Return whether the administrator's phone number can spare an SMS about a fault.

    Each number has a daily SMS limit, shared by its ``holders``: the people with that number. Part
    of it is reserved for danger alerts, and an alert that awaits its first SMS takes priority. The
    reserve can be larger if a holder's inbox has messages for the rights desk.
    """
    holders = store.phones.sharing_number(volunteer_id)
    alerts = (alert for holder in holders for alert in due_by_sms(store.alerts.get(holder), now))
    allowance = store.sms_allowance(volunteer_id, sms.daily_limit, now)
    if not allowance.allows_repeat or any(map(needs_first_sms, alerts)):
        return False
    return allowance.allows_notice or not store.inbox.has_any(holders, DESK_KINDS)
