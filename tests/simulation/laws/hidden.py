"""Hidden stays hidden: nothing shows a hidden person's name or phone to a visitor or a volunteer.

The simulator (``features/hidden_names.py``) and the access matrix (``tests/access/hidden.py``)
both apply this law.
"""

import re
from collections.abc import Iterable, Iterator

from tests.simulation.cast import Person
from tests.simulation.county import County

_EXCERPT_LENGTH = 24


def find_markers(text: str, people: Iterable[Person]) -> Iterator[str]:
    """Yield each name or phone of these people in the text, with the words that precede it."""
    for person in people:
        patterns = {"name": person.name, "phone": "[ -]?".join(person.phone)}
        for kind, pattern in patterns.items():
            for match in re.finditer(pattern, text):
                excerpt = text[max(0, match.start() - _EXCERPT_LENGTH) : match.end()]
                yield f"the {kind} of {person}: …{' '.join(excerpt.split())}"


def read_messages(county: County, person: Person) -> list[tuple[str, str]]:
    """Return the kind and the texts, in all languages, of each message to this person."""
    rows = county.db.notifications["messages"].find({"volunteer_id": person.id})
    return [(row["kind"], str(row["texts"])) for row in rows]


def read_announcements(county: County) -> list[str]:
    """Return what has been queued for WeCom groups."""
    return [str(row["texts"]) for row in county.db.notifications["deliveries_group"].find()]


def read_inbox(county: County, person: Person) -> list[tuple[str, str]]:
    """Return the kind and the texts of each message as her inbox shows it now."""
    shown: list[tuple[str, str]] = []
    query = "limit=100"
    while True:
        page = county.call(person, f"GET messages?{query}")
        shown += [(row["kind"], f"{row['title']} {row['body']}") for row in page["items"]]
        if not page["next_cursor"]:
            return shown
        query = f"limit=100&cursor={page['next_cursor']}"
