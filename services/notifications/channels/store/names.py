"""The ``names`` collection: a replica that is read only to keep protected names out of messages.

It has everyone, because anybody's name may be left off shared lists later.
"""

from collections.abc import Collection, Iterable
from datetime import date

from pymongo import IndexModel

from shared.contracts.volunteer_fields import ERASED_NAME, MERGE_FIELDS
from shared.parsing.personal_numbers import to_digits
from shared.people.known_people import KnownPeople
from shared.people.shared_names import load_left_off_people
from shared.people.shared_text import batch_possible_names, is_place_in
from shared.people.text_filter import TextFilter
from shared.replicas.left_off_names import LeftOff, LeftOffNames
from shared.replicas.replica import Replica, State
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document

COLLECTION = "names"
INDEXES = [IndexModel("name", name="name")]
_FIELDS = ("name", "phone", "birth_date", "stated_age", "adult", "listed", "unclaimed")


class Names(Replica):
    """The replica of names, with the list of the people who are left off."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "volunteer_id", (*_FIELDS, *MERGE_FIELDS))
        self.left_off = LeftOffNames(database)
        self._known_people = KnownPeople[Document](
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
        return is_place and not self._known_people.includes(person)

    def load_filter(
        self, texts: Collection[str], addresses: Collection[str], today: date
    ) -> TextFilter:
        """Return a filter for the people who are left off, and the known minors in the texts.

        Any volunteer can add a child called 文化礼堂, who must not blank one of ``addresses``.
        """
        rows, listed = self._find_named(texts)
        named = [row for row in rows if not self._is_stranger_named_as_place(row, addresses)]
        left_off = [*load_left_off_people(listed.ids, self.get_many).values()]
        hidden = self._find_left_off_names(left_off, listed, texts)
        hidden |= self._known_people.find_minors_names(named, today)
        phones = to_digits(row["phone"] for row in (*left_off, *named) if row["name"] in hidden)
        phones |= listed.find_phones(texts)
        return TextFilter(self._known_people.build_censor(hidden, named), phones)

    def load_late_filter(self, texts: Collection[str]) -> TextFilter:
        """Return a filter for texts that were cleaned before somebody left her name off.

        It spares the name of a known namesake: only the sender's service could tell who was meant.
        """
        named, listed = self._find_named(texts)
        left_off = [*load_left_off_people(listed.ids, self.get_many).values()]
        hidden = self._find_left_off_names(left_off, listed, texts)
        phones = to_digits(row["phone"] for row in left_off if row["name"] in hidden)
        left_off_ids = {row["_id"] for row in left_off}
        hidden -= {
            row["name"]
            for row in named
            if row["name"] in hidden
            and (row.get("merged_into") or row["_id"]) not in left_off_ids
            and self._known_people.includes(row)
        }
        censor = self._known_people.build_censor(hidden, named)
        return TextFilter(censor, phones | listed.find_phones(texts))

    def _find_named(self, texts: Collection[str]) -> tuple[list[Document], LeftOff]:
        """Return the people whom the texts may name, and the list of those who are left off."""
        candidates = [name for names in batch_possible_names(texts) for name in names]
        # One round trip reads the people who are named and the list, which has no name.
        pipeline: list[Document] = [
            {"$match": {"name": {"$in": candidates}}},
            {"$unionWith": self.left_off.rows.name},
        ]
        rows = aggregate_in_memory(self.rows, pipeline)
        listed = LeftOff.from_row(next((row for row in rows if "volunteer_ids" in row), {}))
        return [row for row in rows if "name" in row], listed

    def _find_left_off_names(
        self, left_off: Iterable[Document], listed: LeftOff, texts: Collection[str]
    ) -> set[str]:
        names = self._known_people.find_left_off_names(left_off, listed.own_ids) - {ERASED_NAME}
        return names | listed.find_in_activity_texts(texts)
