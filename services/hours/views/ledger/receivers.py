"""Look up the recipient of a transfer or donation, for the sender to confirm."""

from typing import NamedTuple

from services.hours.domain.ledger.refusals import NoSuchReceiver, NoSuchTeam, NotAMember, ToOneself
from services.hours.store import Store
from shared.auth import Identity
from shared.refusal import NotYet

_MASK = "＊＊"


class Receiver(NamedTuple):
    """A recipient's display name and, for a volunteer, their number."""

    name: str
    number: str = ""


def receiver_by_number(number: str, by: Identity, *, store: Store) -> Receiver:
    """Return the volunteer with all but the first character of their name masked.

    That reveals a mistyped number without identifying anyone (order 685, article 20). Raises
    NoSuchReceiver, ToOneself.
    """
    volunteer = store.copies.numbered(number)
    if volunteer is None or volunteer["status"] != "active":
        raise NoSuchReceiver(field="number")
    if volunteer["_id"] == by.volunteer_id:
        raise ToOneself(field="number")
    return Receiver(f"{volunteer['name'][:1]}{_MASK}", volunteer["number"])


def receiver_of_donation(team_id: str | None, by: Identity, *, store: Store) -> Receiver:
    """Return the caller's team or organisation.

    Raises NotYet (the caller's data has not been replicated), NoSuchTeam, NotAMember.
    """
    person = store.copies.person(by.volunteer_id)
    if person is None:
        raise NotYet
    if team_id is None:
        organisation = store.copies.organisation(person["organisation_id"])
        if organisation is None:
            raise NotYet
        return Receiver(organisation["name"])
    team = store.copies.team(team_id)
    if team is None or team["status"] != "active":
        raise NoSuchTeam(field="team_id")
    if team_id not in person["team_ids"]:
        raise NotAMember(field="team_id")
    return Receiver(team["name"])
