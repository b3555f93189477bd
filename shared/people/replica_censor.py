"""Build the filter for typed text in a service that has only the replicas of people.

Such a service does not know who is connected with an activity. It hides everyone whose name is left
off shared lists, and the minors whom the office knows.
"""

from collections.abc import Callable, Iterable
from datetime import date

from shared.parsing.text import clean_text
from shared.people.known_people import KnownPeople
from shared.people.shared_names import is_left_off
from shared.people.shared_text import Censor, batch_possible_names
from shared.replicas.volunteers import Replicas
from shared.storage.mongo import Document


def build_replica_censor(
    texts: Iterable[str],
    replicas: Replicas,
    left_off_ids: frozenset[str],
    *,
    has_served: Callable[[str], bool],
    today: date,
) -> Censor:
    """Return the filter for these texts. ``has_served`` is asked with a volunteer's id."""
    people = list(replicas.people(left_off_ids).values()) if left_off_ids else []
    for names in batch_possible_names(texts):
        people += replicas.people_called(names)
    known_people = KnownPeople[Document](
        was_entered=lambda person: bool(person.get("listed")),
        has_role=lambda person: bool(person.get("roles")),
        has_attended=lambda person: has_served(person["_id"]),
    )
    hidden = {person["name"] for person in people if is_left_off(person, left_off_ids)}
    hidden |= known_people.find_minors_names(people, today)
    return known_people.build_censor(hidden, people)


def clean_or_keep(text: str, censor: Censor) -> str:
    """Return the cleaned text or, if it has nothing to hide, the text exactly as it was typed."""
    cleaned = censor.clean(text)
    return text if cleaned == clean_text(text) else cleaned
