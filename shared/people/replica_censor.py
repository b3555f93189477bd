"""Build the filter for typed text in a service that has only the replicas of people.

Such a service knows who is connected with an activity only from the published list. It hides
everyone whose name is left off shared lists, and the minors whom the office knows.
"""

from collections.abc import Callable, Collection, Mapping, Set
from datetime import date

from shared.parsing.personal_numbers import to_digits
from shared.people.known_people import KnownPeople
from shared.people.shared_names import load_left_off_people
from shared.people.shared_text import batch_possible_names
from shared.people.text_filter import TextFilter
from shared.replicas.left_off_names import LeftOff
from shared.replicas.volunteers import Replicas
from shared.storage.mongo import Db, Document


def build_replica_filter(
    texts: Collection[str],
    replicas: Replicas,
    left_off: LeftOff,
    *,
    database: Db,
    office_ids: Set[str],
    has_served: Callable[[str], bool],
    today: date,
) -> TextFilter:
    """Return the filter for these offices' texts. ``has_served`` is asked with a volunteer's id."""
    chosen = list(load_left_off_people(left_off.ids, replicas.people).values())
    known_people = KnownPeople[Document](
        was_entered=lambda person: bool(person.get("listed")),
        has_role=lambda person: bool(person.get("roles")),
        has_attended=lambda person: has_served(person["_id"]),
    )
    named = [row for names in batch_possible_names(texts) for row in replicas.people_called(names)]
    scoped = left_off.find_scoped_names(texts)
    if scoped and office_ids:
        office_ids = office_ids | _find_quoted_activities(texts, scoped, database)
    censor = known_people.build_office_censor(
        left_off.find_names(texts),
        chosen,
        named,
        scoped=scoped,
        own_ids=left_off.own_ids,
        office_ids=office_ids,
        today=today,
    )
    phones = to_digits(row.get("phone") for row in (*chosen, *named) if censor.hides(row["name"]))
    return TextFilter(censor, phones | left_off.find_phones(texts))


def _find_quoted_activities(
    texts: Collection[str], scoped: Mapping[str, Set[str]], database: Db
) -> set[str]:
    """Return which of the names' activities the texts quote. A paper has titles, but no ids."""
    query = {"_id": {"$in": [key for ids in scoped.values() for key in ids]}}
    rows = database["activities"].find(query, ["title"])
    return {row["_id"] for row in rows if any(row["title"] in text for text in texts)}
