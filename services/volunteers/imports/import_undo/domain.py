"""Rules for whether an imported record has been edited or used since, which blocks its undo.

An import stores a hash of each new record's ``own_content``, and the undo compares it. For example,
a corrected name changes the hash, while a new ``revision`` or search field does not.
"""

from typing import Any, cast

from services.volunteers.core.people.domain.attributes import (
    attest,
    list_qualifications,
    replace_attested,
    stated_expiry,
)
from services.volunteers.core.records.domain.types import (
    Organisation,
    Team,
    Volunteer,
    VolunteerChanges,
)

# The kinds of change that an import records.
PERSON = "person"
DETAILS = "details"
MEMBERSHIP = "membership"
QUALIFICATION = "qualification"
TEAM = "team"
TEAM_DATE = "team_date"
ORGANISATION = "organisation"
HOURS = "hours"

ACCOUNT_FIELDS = frozenset({"phone", "email", "identity", "birth_date", "guardian"})
"""The details that open an account or decide who may act for it."""
_BOOKKEEPING = frozenset(
    {
        *("revision", "commands", "outbox", "summary_writes", "messaged", "not_before"),
        *("pinyin", "sort_name", "name_pieces", "phone_reversed", "ancestors"),
        *("service", "service_days", "former_account_ids", "has_lost_leader"),
        *("organisation_path", "path", "moved_from", "untold", "handover", "former_homes"),
        "adult",  # the finished import's page asks for it, about the whole list
        "identity",  # a key rotation rewrites it, and an edit shows in former_identities
    }
)


def own_content(record: Volunteer | Team | Organisation) -> dict[str, Any]:
    """Return the fields that only an edit changes.

    A person or team that a merger has handed over keeps its own organisation here.
    """
    content = {name: value for name, value in record.items() if name not in _BOOKKEEPING}
    if handover := record.get("handover"):
        content["organisation_id"] = handover["from_id"]
    return content


def find_account_obstacle(person: Volunteer) -> str | None:
    """Return why an undo must leave the profile alone, such as "account" if it has a password."""
    if person.get("closed") == "deceased":
        return "deceased"
    if person.get("merged_into"):
        return "merged"
    if person["grants"]:
        return "power"
    if person["password_hash"] or person.get("phone_proved_at"):
        return "account"
    is_invited = person.get("invitation") or person["sign_in_code"] or person.get("claimant_ids")
    return "invited" if is_invited else None


def count_merges(person: Volunteer) -> int:
    return len(person.get("merge_history", ()))


def count_minutes(person: Volunteer) -> int:
    return person["service"]["minutes"] if "service" in person else 0


def read_attested(person: Volunteer, name: str) -> list[str | None]:
    """Return the stated expiry of an attested qualification in a list, which is empty without it.

    [None] is one that never expires, and ["2027-05"] one that was stated to last until May 2027.
    """
    held = (entry for entry in list_qualifications(person) if entry["source"] == "attested")
    return [stated_expiry(entry) for entry in held if entry["name"] == name]


def restore_attested(person: Volunteer, name: str, earlier: list[str | None]) -> VolunteerChanges:
    """Return the changes after which ``read_attested`` gives ``earlier``."""
    if earlier:
        return attest(person, name, earlier[0])
    changes = replace_attested(person, [item for item in person["qualifications"] if item != name])
    if periods := person.get("expiry_periods"):
        changes["expiry_periods"] = [entry for entry in periods if entry["name"] != name]
    return changes


def without_fields(person: Volunteer, names: list[str]) -> Volunteer:
    return cast(Volunteer, {name: value for name, value in person.items() if name not in names})
