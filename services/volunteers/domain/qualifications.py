"""A volunteer's qualifications: attested by a coordinator or earned in a course."""

from collections.abc import Sequence
from typing import Literal

from services.volunteers.domain.records import QualificationExpiry, Volunteer, VolunteerChanges
from services.volunteers.domain.volunteers import clean_tags
from shared.refusal import Invalid


class Qualification(QualificationExpiry):
    source: Literal["attested", "course"]


class ExpiryUnmatched(Invalid):
    """Raised when an expiry date is repeated or belongs to no attested qualification."""

    zh = "“{name}”不在已认定的资格中，或填写了多个有效期。"
    en = "“{name}” is not an attested qualification, or has more than one expiry date."


def list_qualifications(person: Volunteer) -> list[Qualification]:
    """Return the attested and earned qualifications by name, including expired ones."""
    expiry = {entry["name"]: entry["until"] for entry in person.get("qualification_expiry", ())}
    held = [
        Qualification(name=name, until=expiry.get(name), source="attested")
        for name in person["qualifications"]
    ]
    held += [{**entry, "source": "course"} for entry in person.get("earned", ())]
    return sorted(held, key=lambda entry: entry["name"])


def attest(person: Volunteer, name: str, until: str | None) -> VolunteerChanges:
    """Return the changes that add a qualification or replace its expiry. Raises TooManyWords."""
    expiry = [entry for entry in person.get("qualification_expiry", ()) if entry["name"] != name]
    names = [*person["qualifications"], name]
    return replace_attested(person, names, [*expiry, {"name": name, "until": until}])


def replace_attested(
    person: Volunteer, names: Sequence[str], expiry: Sequence[QualificationExpiry] | None = None
) -> VolunteerChanges:
    """Return the changes that set the attested qualifications.

    Without ``expiry``, those that remain keep their dates. Raises TooManyWords, ExpiryUnmatched.
    """
    attested, stored = clean_tags(names, field="qualifications"), person.get("qualification_expiry")
    if expiry is None:
        expiry = [entry for entry in stored or () if entry["name"] in attested]
    dated_names = [entry["name"] for entry in expiry]
    for name in dated_names:
        if name not in attested or dated_names.count(name) > 1:
            raise ExpiryUnmatched(field="qualification_expiry", name=name)
    changes: VolunteerChanges = {"qualifications": attested}
    dated = sorted((entry for entry in expiry if entry["until"]), key=lambda entry: entry["name"])
    if dated or stored:
        changes["qualification_expiry"] = dated
    return changes
