"""Desks and people's ties, read from the appointments and the replicas.

desk_members  a case per appointment: volunteer_id, organisation_id, status; ``active``: its
              confirmation; ``make_head``: when the member was last made head; ``set_contact``: the
              desk's public phone and hours as this member entered them (the latest count);
              ``notices``: the keys of the latest notices, on a person's first appointment;
              ``_vacancy_notices``: by coordinator, a fingerprint of what she was told of the
              desk's vacancy, on the desk's first confirmed appointment

A notice's key is the day of a digest or the id of an event, and prevents sending that message
twice. domain/ties.py explains ties, which decide the exclusions that apply to a person.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from pymongo.client_session import ClientSession

from services.registers.casework.rights_desk.domain.desks import Desk, DeskTree, Person
from services.registers.casework.rights_desk.domain.ties import (
    CURRENT,
    Link,
    Ties,
    account_links,
    ancestor_links,
    deactivated_at,
    follow_links,
    lost_role_at,
    memberships,
    served_until_hand_over,
    successor_links,
)
from services.registers.core.case_forms.store.collections import DESK_MEMBERS
from services.registers.core.replicas.store import Replicas
from shared.parsing.personal_numbers import has_mobile_number
from shared.people.mentions import is_mentioned
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry
from shared.storage.read_cache import cacheable

_SEAT_FIELDS = ("volunteer_id", "organisation_id", "status", "set_contact", "active", "ended")
_PROPOSED_OR_CONFIRMED = {"$in": ["open", "active"]}
_NOTICES_REMEMBERED = 100
_VACANCY_NOTICES = "_vacancy_notices"  # the underscore keeps it out of the appointment's views
_HEAD_FIRST = [("make_head.at", -1), ("active.at", 1), ("_id", 1)]


def _find_accounts(replicas: Replicas, ids: Collection[str]) -> list[Document]:
    wanted = {"$in": sorted(ids)}
    query = {"$or": [{"_id": wanted}, {"former_account_ids": wanted}]}
    return replicas.kept["people"].rows.find(query).to_list()


class Accounts:
    """The accounts of some people, with every account that is or was linked to one of them."""

    def __init__(self, replicas: Replicas, ids: Iterable[str]) -> None:
        self.rows: dict[str, Document] = {}
        self._links: dict[str, set[Link]] = defaultdict(set)
        queried = set[str]()
        pending = set(ids)
        while pending:
            queried |= pending
            for row in _find_accounts(replicas, pending):
                self.rows[row["_id"]] = row
                for link in account_links(row):
                    self._links[link.source].add(link)
            pending = {link.target for links in self._links.values() for link in links} - queried

    def ties(self, person_id: str) -> Ties:
        return follow_links([(person_id, CURRENT)], self._links.__getitem__)

    def same_person(self, person_id: str) -> list[str]:
        """Return the ids of all accounts that count as this person's now."""
        return sorted(key for key, until in self.ties(person_id).items() if until == CURRENT)


class Desks:
    """The desks and the people whom their cases can exclude."""

    def __init__(self, database: Db, replicas: Replicas) -> None:
        self._appointments = database[DESK_MEMBERS]
        self._replicas = replicas

    @cacheable
    def tree(self) -> DeskTree:
        """Load every desk that has ever had a confirmed member.

        An ended appointment keeps its ``active`` entry, so its desk stays in the tree, perhaps
        without members. The desk of a closed organisation has none. While a reorganisation is on
        hold, the desk stays where it was, and keeps the members whose roles still cover it.
        """
        confirmed = self._appointments.find(
            {"active": {"$ne": None}}, _SEAT_FIELDS, sort=_HEAD_FIRST
        ).to_list()
        organisations = self._replicas.held_organisations(
            row["organisation_id"] for row in confirmed
        )
        members = defaultdict(list)
        serving_ids = set()
        for seat, person in self._holders(confirmed):
            if person and organisations[seat["organisation_id"]]["status"] == "active":
                members[seat["organisation_id"]].append(person)
                serving_ids.add(seat["_id"])
        seat_ids = {
            row["organisation_id"]: row["_id"] for row in confirmed if row["_id"] in serving_ids
        }
        contacts = {}
        for key, entry in _latest_contact_entries(confirmed).items():
            phone, hours = self._public_contact(entry, confirmed, serving_ids)
            is_dropped = entry["set_contact"]["phone"] and not phone
            contacts[key] = (phone, hours, seat_ids.get(key, "") if is_dropped else "")
        return DeskTree(
            Desk(
                key,
                row["name"],
                row["level"],
                row["path"],
                tuple(members[key]),
                *contacts.get(key, ()),
            )
            for key, row in organisations.items()
        )

    def _public_contact(
        self, entry: Document, confirmed: Sequence[Document], serving_ids: Collection[str]
    ) -> tuple[str, str]:
        """Return the phone and hours that were entered on the appointment ``entry``.

        Once all the members of that time have left, a text with a mobile number or a former
        member's name is left out: a woman who needs help must not ring a departed cadre.
        """
        contact = entry["set_contact"]
        seats = [row for row in confirmed if row["organisation_id"] == entry["organisation_id"]]
        if entry["_id"] in serving_ids or any(
            row["_id"] in serving_ids and row["active"]["at"] < contact["at"] for row in seats
        ):
            return contact["phone"], contact["hours"]
        former = self._replicas.people(
            row["volunteer_id"] for row in seats if row["_id"] not in serving_ids
        )

        def unless_personal(text: str) -> str:
            is_named = any(is_mentioned(text, person) for person in former.values())
            return "" if is_named or has_mobile_number(text) else text

        # An erased account has no name to compare, so the hours may name her.
        is_erased = any(person.get("closed") == "erased" for person in former.values())
        hours = "" if is_erased else unless_personal(contact["hours"] or "")
        return unless_personal(contact["phone"] or ""), hours

    @cacheable
    def person(self, person_id: str) -> Person:
        """Return a person. An unknown one is inactive."""
        return self._people([person_id], Accounts(self._replicas, [person_id]))[person_id]

    def lapsed_seat_ids(self) -> list[str]:
        """Return the appointments that are still confirmed, although the member lost the role."""
        return [seat["_id"] for seat, is_passing in self._lapsed_seats() if not is_passing]

    def passing_desk_ids(self) -> set[str]:
        """Return the desks whose member has left by a hand-over that is still on its way here."""
        return {seat["organisation_id"] for seat, is_passing in self._lapsed_seats() if is_passing}

    def _lapsed_seats(self) -> Iterator[tuple[Document, bool]]:
        """Yield each lapsed seat, and whether a hand-over will end it. It opens nothing anyway."""
        seats = self._appointments.find({"status": "active"}, _SEAT_FIELDS).to_list()
        lapsed = [seat for seat, person in self._holders(seats) if not person]
        people = self._replicas.people(seat["volunteer_id"] for seat in lapsed)
        for seat in lapsed:
            member = people.get(seat["volunteer_id"], {})
            # A merged profile opens nothing, and its seat is judged once the merge is undone.
            if member.get("merged_into"):
                continue
            path = self._replicas.known_organisation(seat["organisation_id"])["path"]
            since = seat["active"]["at"]
            has_lost_role = lost_role_at(member, path) > since
            yield seat, has_lost_role and served_until_hand_over(member, path, since)

    def appointee_ids(self) -> list[str]:
        """Return all proposed and confirmed members, even those who cannot serve at present."""
        return self._appointments.distinct("volunteer_id", {"status": _PROPOSED_OR_CONFIRMED})

    def lock(self, organisation_id: str, session: ClientSession) -> None:
        """Make concurrent appointments to one desk conflict, so that the later one is retried.

        Only the write matters, and not the value of ``desk_locks``.
        """
        organisations = self._replicas.kept["organisations"].rows
        organisations.update_one(
            {"_id": organisation_id}, {"$inc": {"desk_locks": 1}}, session=session
        )

    def is_appointed(
        self, person_id: str, organisation_id: str, session: ClientSession | None
    ) -> bool:
        query = {
            "volunteer_id": person_id,
            "organisation_id": organisation_id,
            "status": _PROPOSED_OR_CONFIRMED,
        }
        return self._appointments.find_one(query, session=session) is not None

    def proposals(self, organisation_ids: Sequence[str]) -> list[Document]:
        """Return the appointments to these desks that await confirmation, oldest first."""
        query = {"organisation_id": {"$in": organisation_ids}, "status": "open"}
        return self._appointments.find(query, _SEAT_FIELDS, sort=[("at", 1), ("_id", 1)]).to_list()

    def notify_once(self, member_id: str, key: str, events: list[OutboxEntry]) -> None:
        """Publish events for a member, unless that was already done under this key."""
        first = min(
            self._appointments.find({"volunteer_id": member_id}),
            key=lambda row: (row["at"], row["_id"]),
        )
        push: Document = {"notices": {"$each": [key], "$slice": -_NOTICES_REMEMBERED}}
        if events:
            push[FIELD] = {"$each": events}
        self._appointments.update_one(
            {"_id": first["_id"], "notices": {"$ne": key}}, {"$push": push}
        )

    def notified_of(self, key: str) -> set[str]:
        return set(self._appointments.distinct("volunteer_id", {"notices": key}))

    @cacheable
    def coordinators(self, organisation_ids: Sequence[str]) -> list[Person]:
        """Return the active coordinators and administrators of these organisations."""
        role = {"role": {"$ne": "organiser"}, "organisation_id": {"$in": organisation_ids}}
        query = {"roles": {"$elemMatch": role}, "status": "active"}
        ids = self._replicas.kept["people"].rows.distinct("_id", query)
        return list(self._people(ids, Accounts(self._replicas, ids)).values())

    @cacheable
    def vacancy_notices(self) -> dict[str, dict[str, str]]:
        """Return by desk, and then by coordinator, what she was last told of its vacancy."""
        rows = self._appointments.find(
            {_VACANCY_NOTICES: {"$ne": None}}, ["organisation_id", _VACANCY_NOTICES]
        ).to_list()
        return {row["organisation_id"]: row[_VACANCY_NOTICES] for row in rows}

    def replace_vacancy_notices(
        self, desk_id: str, before: dict[str, str], after: dict[str, str], events: list[OutboxEntry]
    ) -> None:
        """Store a desk's notices and publish their events, unless another worker just did."""
        confirmed = {"organisation_id": desk_id, "active": {"$ne": None}}
        first = min(
            self._appointments.find(confirmed, ["active"]),
            key=lambda row: (row["active"]["at"], row["_id"]),
        )
        change: Document = {"$set": {_VACANCY_NOTICES: after or None}}
        if events:
            change["$push"] = {FIELD: {"$each": events}}
        unchanged = {"_id": first["_id"], _VACANCY_NOTICES: before or None}
        self._appointments.update_one(unchanged, change)

    def _holders(
        self, appointments: Iterable[Document]
    ) -> Iterator[tuple[Document, Person | None]]:
        """Yield each appointment that has not ended with its member, or None if it has lapsed."""
        seats = [row for row in appointments if row["status"] == "active"]
        ids = {seat["volunteer_id"] for seat in seats}
        accounts = Accounts(self._replicas, ids)
        people = self._people(ids, accounts)
        organisations = self._replicas.organisations({seat["organisation_id"] for seat in seats})
        for seat in seats:
            person = people[seat["volunteer_id"]]
            path = organisations[seat["organisation_id"]]["path"]
            has_lapsed = _has_lapsed(seat, person, accounts.rows.get(person.id, {}), path)
            yield seat, None if has_lapsed else person

    def _people(self, ids: Collection[str], accounts: Accounts) -> dict[str, Person]:
        """Build people with their ties: to accounts, organisations and their ancestors."""
        query = {"volunteer_id": {"$in": [*accounts.rows]}, "active": {"$ne": None}}
        offices = defaultdict(list, {key: memberships(row) for key, row in accounts.rows.items()})
        for seat in self._appointments.find(query, _SEAT_FIELDS):
            until = (seat.get("ended") or {}).get("at", CURRENT)
            offices[seat["volunteer_id"]].append((seat["organisation_id"], until))
        office_ids = {key for rows in offices.values() for key, _ in rows}
        links = organisation_links(self._replicas, office_ids)
        people = {}
        for person_id in ids:
            own = accounts.ties(person_id)
            # A tie through another account ends no later than the tie to that account.
            direct = [
                (key, min(end, own[account])) for account in own for key, end in offices[account]
            ]
            organisations = follow_links(direct, links.__getitem__)
            people[person_id] = _person(
                person_id, accounts.rows.get(person_id, {}), own, organisations
            )
        return people


def _latest_contact_entries(appointments: Iterable[Document]) -> dict[str, Document]:
    """Return by desk the appointment on which its phone and hours were last entered."""
    entered = (row for row in appointments if row.get("set_contact"))
    return {
        row["organisation_id"]: row
        for row in sorted(entered, key=lambda row: row["set_contact"]["at"])
    }


def _has_lapsed(seat: Document, person: Person, row: Document, path: str) -> bool:
    """Return whether the member lacks the role, or has been without it since the confirmation."""
    return not person.can_serve(path) or lost_role_at(row, path) > seat["active"]["at"]


def _person(person_id: str, row: Document, accounts: Ties, organisations: Ties) -> Person:
    # Administrators count as coordinators.
    roles = (role for role in row.get("roles", ()) if role["role"] != "organiser")
    ties = accounts | organisations
    former = {key: until for key, until in ties.items() if until != CURRENT}
    return Person(
        id=person_id,
        name=row.get("name", ""),
        is_active=row.get("status") == "active",
        # ``merge_targets`` are all profiles that this one was ever merged into, even if undone.
        record_ids=frozenset([*(accounts.keys() - former.keys()), *row.get("merge_targets", ())]),
        organisation_ids=frozenset(organisations.keys() - former.keys()),
        coordinator_of=frozenset(role["organisation_id"] for role in roles),
        former_ties=frozenset(former.items()),
        deactivated_at=deactivated_at(row) if row.get("deactivated_at") else None,
    )


@cacheable
def organisation_links(replicas: Replicas, ids: Collection[str]) -> dict[str, set[Link]]:
    """Return by source the links that lead on from these organisations, directly or not."""
    links: dict[str, set[Link]] = defaultdict(set)
    organisations = replicas.kept["organisations"].rows
    queried = set[str]()
    pending = set(ids)
    levels: dict[str, str] = {}
    while pending:
        queried |= pending
        wanted = {"$in": sorted(pending)}
        query = {"$or": [{name: wanted} for name in ("_id", "successor_id", "successor_ids")]}
        rows = organisations.find(query).to_list()
        levels |= {row["_id"]: row.get("level", "") for row in rows}
        for row in rows:
            for link in (*ancestor_links(row), *successor_links(row, levels)):
                links[link.source].add(link)
        pending = {link.target for group in links.values() for link in group} - queried
    return links
