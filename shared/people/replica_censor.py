"""Build the filter for typed text in a service that has only the replicas of people.

Such a service does not know who is connected with an activity. It hides everyone whose name is left
off shared lists, and the minors whom the office knows.
"""

from collections.abc import Callable, Collection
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
    has_served: Callable[[str], bool],
    today: date,
) -> TextFilter:
    """Return the filter for these texts. ``has_served`` is asked with a volunteer's id."""
    people = list(load_left_off_people(left_off.ids, replicas.people).values())
    known_people = KnownPeople[Document](
        was_entered=lambda person: bool(person.get("listed")),
        has_role=lambda person: bool(person.get("roles")),
        has_attended=lambda person: has_served(person["_id"]),
    )
    hidden = known_people.find_left_off_names(people, left_off.own_ids) | left_off.find_names(texts)
    for names in batch_possible_names(texts):
        people += replicas.people_called(names)
    hidden |= known_people.find_minors_names(people, today)
    phones = to_digits(person.get("phone") for person in people if person["name"] in hidden)
    phones |= left_off.find_phones(texts)
    return TextFilter(known_people.build_censor(hidden, people), phones)
