"""Build the filter for typed text in a service that has only the replicas of people.

Such a service does not know who is connected with an activity. It hides everyone whose name is left
off shared lists, and the minors whom the office knows.
"""

from collections.abc import Callable, Collection, Set
from datetime import date

from shared.parsing.personal_numbers import to_digits
from shared.people.known_people import KnownPeople
from shared.people.shared_names import load_left_off_people
from shared.people.shared_text import batch_possible_names
from shared.people.text_filter import TextFilter
from shared.replicas.left_off_names import LeftOff
from shared.replicas.volunteers import Replicas
from shared.storage.mongo import Document


def build_replica_filter(
    texts: Collection[str],
    replicas: Replicas,
    left_off: LeftOff,
    *,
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
    censor = known_people.build_office_censor(
        left_off.find_names(texts),
        chosen,
        named,
        own_ids=left_off.own_ids,
        office_ids=office_ids,
        today=today,
    )
    phones = to_digits(row.get("phone") for row in (*chosen, *named) if censor.hides(row["name"]))
    return TextFilter(censor, phones | left_off.find_phones(texts))
