"""Load the names and phones that a text must not show to volunteers."""

from collections.abc import Collection, Set
from datetime import date

from services.volunteers.core.people.domain.known import KNOWING_FIELDS, KNOWN_PEOPLE
from services.volunteers.core.people.store.people import People
from shared.parsing.personal_numbers import to_digits
from shared.people.profiles import merged_profile_ids
from shared.people.text_filter import TextFilter
from shared.replicas.left_off_names import LeftOff

_FIELDS = ("name", "phone", "organisation_path", *KNOWING_FIELDS)


def load_text_filter(
    texts: Collection[str], office_ids: Set[str], today: date, people: People, left_off: LeftOff
) -> TextFilter:
    """Return a filter for the people who are left off, and the known minors in the texts."""
    named = people.list_named_in(texts, ["/"])
    profiles = []
    if left_off.ids:
        chosen = people.find_many(left_off.ids, "merged_ids", "merge_chain")
        profile_ids = {key for person in chosen for key in merged_profile_ids(person)}
        profiles = people.find_many(profile_ids, *_FIELDS)
    censor = KNOWN_PEOPLE.build_office_censor(
        left_off.find_names(texts),
        profiles,
        named,
        scoped=left_off.find_scoped_names(texts),
        own_ids=left_off.own_ids,
        office_ids=office_ids,
        today=today,
    )
    protected = profiles + [person for person in named if censor.hides(person["name"])]
    phones = to_digits(person.get("phone") for person in protected) | left_off.find_phones(texts)
    return TextFilter(censor, phones)
