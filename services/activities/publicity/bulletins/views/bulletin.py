"""Load a bulletin as it reads today, with notes for its writer.

Every value, such as the headline, is first proposed from the activities' records, and the office's
choices replace what it typed over. Texts that may name an erased volunteer stay out until the
office has checked them, and what was typed about a venue is dropped once that becomes a shelter.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from services.activities.context import Context
from services.activities.publicity.bulletins.domain.records import (
    Bulletin,
    Choices,
    NotInBulletin,
    Paper,
    edit_choices,
    with_changes,
)
from services.activities.publicity.bulletins.views.notes import Note, list_gaps, list_omissions
from services.activities.publicity.bulletins.views.subjects import Subject, load_subjects
from services.activities.publicity.bulletins.views.writer import BulletinWriter
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class BulletinView:
    """A bulletin as it reads today. ``values`` are ``proposed`` with the office's choices."""

    bulletin: Bulletin
    subjects: list[Subject]
    proposed: Choices
    values: Choices
    paper: Paper
    notes: list[Note]
    asks_for_name_check: bool  # a text may name a volunteer who was erased

    @property
    def is_issued(self) -> bool:
        return "year" in self.bulletin

    @property
    def place_ids(self) -> list[str]:
        """The venues that the text may name and the photos may show."""
        open_subjects = [subject for subject in self.subjects if not subject.is_shelter]
        keys = {row.get("place_id") for subject in open_subjects for row in subject.activities}
        return sorted(filter(None, keys))

    @property
    def shelter_ids(self) -> list[str]:
        return [subject.section_id for subject in self.subjects if subject.is_shelter]

    def check_changes(self, changes: Mapping[str, Any]) -> None:
        """Raise NotInBulletin for the id of a photo or a section that is not on offer."""
        photo_ids = self.proposed["captions"].keys()
        offered = {
            "photo_ids": photo_ids,
            "captions": photo_ids,
            "summaries": self.proposed["summaries"].keys(),
        }
        for name, ids in offered.items():
            if {*(changes.get(name) or ())} - ids:
                raise NotInBulletin(field=name)


def get_bulletin(bulletin_id: str, by: Identity, context: Context) -> Bulletin:
    """Return the stored record. Raises NoSuchBulletin, OutOfScope."""
    bulletin = context.store.bulletins.require(bulletin_id)
    by.must_reach("organiser", bulletin["organisation_path"])
    return bulletin


def load_bulletin(
    bulletin_id: str,
    by: Identity,
    language: str,
    context: Context,
    unsaved: Mapping[str, Any] | None = None,
) -> BulletinView:
    """Return the bulletin, as it would read after the ``unsaved`` changes if there are any.

    Raises NoSuchBulletin, OutOfScope, NothingToReport.
    """
    stored = get_bulletin(bulletin_id, by, context)
    subjects, dropped_titles = load_subjects(stored, by, context)
    bulletin = _without_texts_about_shelters(stored, subjects)
    if unsaved:
        bulletin = {**bulletin, "choices": edit_choices(bulletin, unsaved)}
    writer = BulletinWriter(
        bulletin, subjects, bulletin.get("issued_by", by.volunteer_id), language, context
    )
    proposed = writer.propose()
    values: Choices = {"captions": {}, **with_changes(proposed, bulletin["choices"])}
    values["photo_ids"] = [key for key in values["photo_ids"] if key in proposed["captions"]]
    doubtful = [
        subject
        for subject in subjects
        if writer.people.may_name_erased_person(subject)
        or (writer.people.has_erased_person(subject) and _has_own_text(subject, values, proposed))
    ]
    unchecked = [] if values["names_checked"] else doubtful
    printed = _without_texts_of(unchecked, values, proposed)
    censor = writer.people.build_censor(_list_typed_texts(printed, subjects))
    paper = writer.write(printed, censor)
    # The censor remembers what it has hidden, so this must follow ``write``.
    notes = [*list_omissions(censor, dropped_titles)]
    for subject, section in zip(subjects, paper.sections, strict=True):
        summary = values["summaries"][subject.section_id]
        captions = [photo.caption for photo in section.photos]
        notes += list_gaps(subject, summary, captions, writer.caution(subject), context.clock())
        if writer.people.has_erased_person(subject):
            code = "unchecked" if subject in unchecked else "erased_person"
            notes.append(Note(code, subject.occasion.title, subject.activity_ids[-1]))
    return BulletinView(
        bulletin, subjects, proposed, values, paper, notes, asks_for_name_check=bool(doubtful)
    )


def _has_own_text(subject: Subject, values: Choices, proposed: Choices) -> bool:
    """Return whether the office typed a text that may be about the subject into the bulletin.

    Nothing records when it was typed, so one that an erasure has already cleaned counts too.
    """
    photo_ids = [photo.photo_id for photo in subject.photos]
    return (
        values["headline"] != proposed["headline"]
        or values["contributor"] != proposed["contributor"]
        or values["summaries"][subject.section_id] != proposed["summaries"][subject.section_id]
        or any(values["captions"][key] != proposed["captions"][key] for key in photo_ids)
    )


def _without_texts_of(subjects: Sequence[Subject], values: Choices, proposed: Choices) -> Choices:
    """Blank the subjects' summaries and captions, and drop a typed headline or contributor."""
    if not subjects:
        return values
    blank = {
        "headline": proposed["headline"],
        "contributor": proposed["contributor"],
        "summaries": {subject.section_id: "" for subject in subjects},
        "captions": {photo.photo_id: "" for subject in subjects for photo in subject.photos},
    }
    return with_changes(values, blank)


def _list_typed_texts(values: Choices, subjects: Sequence[Subject]) -> list[str]:
    activities = [activity for subject in subjects for activity in subject.activities]
    return [
        values["headline"],
        *values["summaries"].values(),
        *values.get("captions", {}).values(),
        *(activity["title"] for activity in activities),
        *(activity["address"] for activity in activities),
    ]


def _without_texts_about_shelters(bulletin: Bulletin, subjects: Sequence[Subject]) -> Bulletin:
    """Forget what was typed about a venue before it became a shelter.

    The stored ``shelter_ids`` are the sections that were already shelters at the last save. For any
    new one, this drops its summary, the headline, and the captions of photos no longer on offer.
    """
    ids = {row.section_id for row in subjects if row.is_shelter} - {*bulletin["shelter_ids"]}
    if not ids:
        return bulletin
    photo_ids = {photo.photo_id for subject in subjects for photo in subject.photos}
    captions = dict.fromkeys(bulletin["choices"].get("captions", {}).keys() - photo_ids)
    # None, which ``fromkeys`` also gives, removes a choice.
    changes = {"headline": None, "summaries": dict.fromkeys(ids), "captions": captions}
    return {**bulletin, "choices": with_changes(bulletin["choices"], changes)}
