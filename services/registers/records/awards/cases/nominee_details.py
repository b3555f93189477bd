"""Validate who is nominated, and derive the people whom the nomination concerns.

- ``service_ids``: the linked volunteer or the group's members, whose hours count.
- ``nominee_ids``: those, plus volunteers with the name of a nominee who was entered without an
  account. They are used to find duplicates and conflicts of interest.
- ``name_key``: the name reduced to letters and digits, for comparison.
"""

from services.registers.records.awards import domain as awards_domain
from services.registers.records.awards.cases.nomination_fields import GROUP_ONLY, PERSON_ONLY
from shared.cases import CaseChange
from shared.cases.refusals import FieldMissing, UnknownPerson
from shared.contracts.registers_awards import VolunteerNominated

_SUMMARY_FIELDS = ("minutes", "star", "training_minutes", "trainings", "service_as_of")


def identify_nominee(change: CaseChange) -> None:
    """Validate the nominee's details, and derive the people concerned."""
    record = change.record
    is_person = change.record["nominee_type"] == "person"
    inapplicable_fields = GROUP_ONLY if is_person else PERSON_ONLY
    for name in inapplicable_fields:
        if record.get(name):
            raise awards_domain.WrongNomineeType(field=name)
    if record["volunteer_id"]:
        _copy_profile(change)
    record["name_key"] = awards_domain.comparable(record["name"])
    if not (record["name_key"] and record["organisation_id"]):
        raise FieldMissing(field="organisation_id" if record["name_key"] else "name")
    if record["birth_date"] and not "1900" <= record["birth_date"] <= change.today.isoformat():
        raise awards_domain.NomineeBirthDateImpossible(field="birth_date")
    change.move_to(record["organisation_id"])
    members = (row["member_id"] for row in record["nominee_members"])
    ids = sorted({*filter(None, (record["volunteer_id"], *members))})
    if ids != record.get("service_ids"):
        record |= dict.fromkeys(_SUMMARY_FIELDS)
    record |= {"service_ids": ids, "nominee_ids": ids}
    if not record["volunteer_id"]:
        name = record["name"].removesuffix(awards_domain.FAMILY_SUFFIX)
        record["nominee_ids"] = ids + change.context.store.awards.namesakes(
            name, record["organisation_path"], record["birth_date"]
        )


def _copy_profile(change: CaseChange) -> None:
    """Take the name and organisation of a linked volunteer from her profile, and notify her."""
    record = change.record
    before = change.before
    person = change.context.store.replicas.person(record["volunteer_id"])
    is_new = record["volunteer_id"] != before.get("volunteer_id")
    is_self = record["volunteer_id"] == change.by.volunteer_id
    # Checked first, because the later errors would disclose facts about a stranger.
    may_name = person and (is_self or change.by.reaches("organiser", person["organisation_path"]))
    if is_new and not (may_name and person["status"] != "left"):
        raise UnknownPerson(field="volunteer_id")
    known_names = ("", person["name"], "" if is_new else before["name"])
    if awards_domain.comparable(record["name"]) not in map(awards_domain.comparable, known_names):
        raise awards_domain.NomineeNameDiffers(field="name")
    # For a linked volunteer these come with the summary, so the form's values are ignored.
    record |= {name: None if is_new else before[name] for name in ("sex", "birth_date")}
    record["name"] = person["name"]
    if is_new:
        record["organisation_id"] = person["organisation_id"]
    if is_new and not is_self:
        change.publish(
            VolunteerNominated,
            nomination_id=record["_id"],
            volunteer_id=person["_id"],
            title=record["honour"],
        )
