"""The ``names`` collection: a replica that is read only to keep protected names out of messages.

It has everyone, because anybody's name may be left off shared lists later.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence, Set
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple, cast

from pymongo import IndexModel

from services.notifications.messages.domain.catalogue import list_fixed_words
from shared.contracts.volunteer_fields import ERASED_NAME, MERGE_FIELDS
from shared.parsing.personal_numbers import to_digits
from shared.people.known_people import KnownPeople, belongs_to
from shared.people.shared_names import load_left_off_people
from shared.people.shared_text import (
    Censor,
    batch_possible_names,
    is_place_in,
    list_places_with,
)
from shared.people.text_filter import TextFilter
from shared.replicas.left_off_names import (
    IN_FORCE,
    LeftOff,
    LeftOffList,
    LeftOffNames,
    build_left_off,
)
from shared.replicas.replica import Replica, State
from shared.storage.joint_reads import find, read_together
from shared.storage.mongo import Db, Document

COLLECTION = "names"
INDEXES = [IndexModel("name", name="name")]
_FIELDS = (
    *("name", "phone", "birth_date", "stated_age", "adult", "listed", "unclaimed"),
    "organisation_path",
)


class Audience(NamedTuple):
    """A message's recipient, and its activity and office if they are known."""

    volunteer_id: str
    activity_id: str | None = None
    office_id: str | None = None

    @classmethod
    def of(cls, message: Document) -> "Audience":
        activity_id = message["about"].get("activity_id")
        return cls(message["volunteer_id"], activity_id, message.get("office_id"))


@dataclass
class Reach:
    """The messages that may mean one person, because they are connected with her."""

    person: Document
    activity_ids: Set[str]  # her own
    hosted_ids: Set[str]  # the activities of her organisation and those above it
    recipients: dict[str, Document]

    def includes(self, audience: Audience) -> bool:
        """Check for a message about her activity, or from her organisation or one above it."""
        if audience.activity_id in self.activity_ids or audience.activity_id in self.hosted_ids:
            return True
        path = self.recipients.get(audience.volunteer_id, {}).get("organisation_path")
        if not path or "organisation_path" not in self.person:
            return True  # when in doubt, hide
        # Most messages come from the recipient's own organisation, or from its parent.
        office_ids = {*path.strip("/").split("/")[-2:], *filter(None, [audience.office_id])}
        return belongs_to(self.person, office_ids)


@dataclass
class MessageFilters:
    """The filters for some messages. They differ in the ``unconfirmed`` and ``scoped`` names."""

    known_people: KnownPeople[Document]
    hidden: Set[str]
    named: Sequence[Document]
    phones: Set[str]
    unconfirmed: Sequence[Reach]
    scoped: Mapping[str, Set[str]]  # see ``LeftOff.find_scoped_names``
    addresses: Collection[str]
    _built: dict[frozenset[str], TextFilter] = field(default_factory=dict)

    def choose(self, audience: Audience) -> TextFilter:
        names = frozenset(row.person["name"] for row in self.unconfirmed if row.includes(audience))
        names |= {name for name, ids in self.scoped.items() if audience.activity_id in ids}
        if names not in self._built:
            phrases = {*list_fixed_words()}
            for address in self.addresses:
                phrases.update(*(list_places_with(address, name) for name in names))
            censor = self.known_people.build_censor(self.hidden, self.named, names, phrases)
            self._built[names] = TextFilter(censor, self.phones)
        return self._built[names]


class Names(Replica):
    """The replica of names, with the list of the people who are left off."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "volunteer_id", (*_FIELDS, *MERGE_FIELDS))
        self.left_off = LeftOffNames(database)
        self.known_people = KnownPeople[Document](
            was_entered=lambda person: "unclaimed" in person or bool(person.get("listed")),
            has_role=lambda _: False,  # not replicated; it could only uncover a namesake
            has_attended=self._was_credited,
        )

    def keep(self, states: Iterable[State]) -> None:
        listed = list(states)
        self.left_off.keep_choices(listed)
        super().keep(listed)

    def _was_credited(self, person: Document) -> bool:
        query = {"volunteer_id": person["_id"], "kind": "hours_credited"}
        return self.rows.database["messages"].find_one(query, ["_id"]) is not None

    def _is_stranger_named_as_place(self, person: Document, addresses: Collection[str]) -> bool:
        is_place = any(is_place_in(address, person["name"]) for address in addresses)
        return is_place and not self.known_people.includes(person)

    def load_filters(
        self,
        texts: Collection[str],
        audiences: Collection[Audience],
        addresses: Collection[str],
        today: date,
    ) -> MessageFilters:
        """Return filters for the people who are left off, and the known minors in the texts.

        Any volunteer can add a child called 文化礼堂, who must not blank one of ``addresses``. A
        namesake spares no name, because this service cannot tell who was meant.
        """
        candidates = [name for names in batch_possible_names(texts) for name in names]
        reads = [find(COLLECTION, {"name": {"$in": candidates}}), IN_FORCE]
        rows, lists = read_together(self.rows.database, reads)
        listed = build_left_off(cast("list[LeftOffList]", lists))
        named = [row for row in rows if not self._is_stranger_named_as_place(row, addresses)]
        minors_names = self.known_people.find_minors_names(named, today)
        return self._build_filters(texts, audiences, addresses, listed, named, minors_names)

    def load_late_filters(
        self, texts: Collection[str], audiences: Collection[Audience]
    ) -> MessageFilters:
        """Return filters for messages that were worded before somebody left her name off."""
        listed = self.left_off.load()
        filters = self._build_filters(texts, audiences, (), listed, [], set())
        # Every page of an inbox asks, so look for longer names only in the texts that need it.
        names = {
            *filters.hidden,
            *filters.scoped,
            *(row.person["name"] for row in filters.unconfirmed),
        }
        hide_names = Censor(names).hide_names
        if affected := [text for text in texts if hide_names(text) != text]:
            filters.named = self.list_named_in(affected)
        return filters

    def _build_filters(
        self,
        texts: Collection[str],
        audiences: Collection[Audience],
        addresses: Collection[str],
        listed: LeftOff,
        named: Sequence[Document],
        minors_names: Set[str],
    ) -> MessageFilters:
        profiles = load_left_off_people(listed.ids, self.get_many).values()
        left_off = [row for row in profiles if row["name"] != ERASED_NAME]
        hidden = self.known_people.find_left_off_names(left_off, listed.own_ids)
        hidden |= listed.find_in_activity_texts(texts) | minors_names
        protected = [*left_off, *(row for row in named if row["name"] in hidden)]
        phones = to_digits(row["phone"] for row in protected) | listed.find_phones(texts)
        joined = "\n".join(texts)
        recipient_ids = {audience.volunteer_id for audience in audiences}
        unconfirmed = [
            self.load_reach(row, [row["_id"]], recipient_ids)
            for row in left_off
            if row["name"] not in hidden and Censor([row["name"]]).hide_names(joined) != joined
        ]
        scoped = listed.find_scoped_names(texts)
        return MessageFilters(
            self.known_people, hidden, named, phones, unconfirmed, scoped, addresses
        )

    def load_reach(
        self, person: Document, profile_ids: Sequence[str], recipient_ids: Set[str]
    ) -> Reach:
        """Load what connects her with messages. Her own messages name her activities."""
        messages = self.rows.database["messages"]
        activity_ids = messages.distinct(
            "about.activity_id", {"volunteer_id": {"$in": profile_ids}}
        )
        # An organiser's message names no office, but the recipient's sign-up for it did.
        office_ids = person.get("organisation_path", "").split("/")
        hosted = {"volunteer_id": {"$in": [*recipient_ids]}, "office_id": {"$in": office_ids}}
        hosted_ids = messages.distinct("about.activity_id", hosted)
        return Reach(person, {*activity_ids}, {*hosted_ids}, self.get_many(recipient_ids))

    def list_named_in(self, texts: Collection[str]) -> list[Document]:
        """Return the people whose Chinese names occur in the texts."""
        batches = batch_possible_names(texts)
        return [row for names in batches for row in self.rows.find({"name": {"$in": names}})]
