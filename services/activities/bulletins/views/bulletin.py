"""Write a bulletin from its activities' records and the office's choices.

Every value, such as the headline, is first "proposed" from the records; the "choices" are what the
office typed instead. A "subject" holds the facts for one section. ``Paper`` is the content to
print, and notes are hints for the writer only.

A shelter's location is secret, so nothing in the text may point to it.

Only an issued bulletin has the key ``year``. A draft takes the "house style" of the latest issued
one: its masthead, issuer and recipients. In ``Choices``, ``summaries`` are by section id and
``captions`` by photo id. The proposed captions have a key for every photo on offer.

The ``Censor`` removes personal numbers, and the names that ``shared_texts`` decides to hide.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from services.activities.bulletins.domain.facts import Turnout, count_turnout
from services.activities.bulletins.domain.patterns import Pattern, choose_patterns
from services.activities.bulletins.domain.privacy import may_involve_children
from services.activities.bulletins.domain.records import (
    MAX_PHOTOS,
    Bulletin,
    Choices,
    NotInBulletin,
    Paper,
    Section,
    edit_choices,
    house_style,
    with_changes,
)
from services.activities.bulletins.domain.wording import get_wording, word_overall_figures
from services.activities.bulletins.views.notes import Note, list_gaps, list_omissions
from services.activities.bulletins.views.people import People
from services.activities.bulletins.views.subjects import Subject, load_subjects
from services.activities.context import Context
from shared.documents.tables import format_full_date
from shared.parsing.text import clean_text
from shared.people.shared_text import Censor
from shared.security.auth import Identity

# The photos preselected for a section, in a bulletin with one section and with several.
_PROPOSED_ALONE = 4
_PROPOSED_AMONG_SEVERAL = 2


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
    # ``dropped`` are the titles of chosen activities that no longer count as held.
    subjects, dropped = load_subjects(stored, by, context)
    bulletin = _without_texts_about_shelters(stored, subjects)
    if unsaved:
        bulletin = {**bulletin, "choices": edit_choices(bulletin, unsaved)}
    writer = _Writer(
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
    notes = [*list_omissions(censor, dropped)]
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


def _count_together(subjects: Sequence[Subject]) -> Turnout:
    activities = [activity for subject in subjects for activity in subject.activities]
    return count_turnout(activities, [row for subject in subjects for row in subject.sign_ups])


class _Writer:
    """The composer of one bulletin in one language."""

    def __init__(
        self,
        bulletin: Bulletin,
        subjects: Sequence[Subject],
        writer_id: str,
        language: str,
        context: Context,
    ) -> None:
        self._bulletin = bulletin
        self._subjects = subjects
        self._writer_id = writer_id
        self._language = language
        self._context = context
        self._wording = get_wording(language)
        self._featured = [subject for subject in subjects if not subject.is_routine]
        self._routine = [subject for subject in subjects if subject.is_routine]
        self._occasions = [subject.occasion for subject in self._featured]
        self._patterns = choose_patterns(self._occasions)
        self._organisation = context.store.copies.known_organisation(bulletin["organisation_id"])
        self._issued_on = bulletin["choices"].get("issued_on", context.today.isoformat())
        self._year = int(self._issued_on[:4])
        self.people = People(subjects, writer_id, bulletin["organisation_path"], context)

    def caution(self, subject: Subject) -> str:
        """Return the note that says why none of the subject's photos is proposed, if so."""
        choices = self._bulletin["choices"]
        typed = [choices.get("captions", {}).get(photo.photo_id, "") for photo in subject.photos]
        typed.append(choices.get("summaries", {}).get(subject.section_id, ""))
        if subject.may_involve_children or may_involve_children([], [], typed):
            return "children"
        return "" if self.people.may_show_everyone(subject) else "protected_person"

    def propose(self) -> Choices:
        """Return every value as it is unless the office changes it."""
        store = self._context.store
        organisation_id = self._organisation["_id"]
        name = self._organisation["name"]
        parent = store.copies.organisation(self._organisation.get("parent_id") or "")
        is_alone = len(self._featured) == 1
        per_subject = _PROPOSED_ALONE if is_alone else _PROPOSED_AMONG_SEVERAL
        safe = [subject for subject in self._featured if not self.caution(subject)]
        photo_ids = [photo.photo_id for subject in safe for photo in subject.photos[:per_subject]]
        if is_alone:
            headline = self._wording.headline(self._occasions[0])
        else:
            headline = self._wording.overall_headline(name, self._occasions, self._year)
        proposed: Choices = {
            "masthead": self._wording.masthead,
            "issuer": self._wording.issuer(name),
            "recipients": parent["name"] if parent else "",
            "contributor": self.people.shareable_name(self._writer_id) or name,
            "headline": headline,
            "names_checked": False,
            "photo_ids": photo_ids[:MAX_PHOTOS],
            "summaries": {subject.section_id: subject.summary for subject in self._subjects},
            "captions": {
                photo.photo_id: photo.caption for row in self._subjects for photo in row.photos
            },
        }
        if "year" in self._bulletin:
            proposed["number"] = self._bulletin["choices"]["number"]
            proposed["issued_on"] = self._issued_on
            return proposed
        proposed["number"] = store.bulletins.next_number(organisation_id, self._year)
        proposed["issued_on"] = self._context.today.isoformat()
        return proposed | house_style(store.bulletins.get_latest(organisation_id))

    def write(self, values: Choices, censor: Censor) -> Paper:
        wording = self._wording
        contributor = values["contributor"]
        if censor.clean(contributor) != contributor:
            contributor = self._organisation["name"]
        return Paper(
            language=self._language,
            masthead=censor.clean(values["masthead"]),
            number_line=wording.number_line(values["number"]),
            issuer=censor.clean(values["issuer"]),
            date_line=format_full_date(date.fromisoformat(values["issued_on"]), self._language),
            headline=censor.clean(values["headline"]),
            introduction=censor.clean(self._introduce()),
            sections=[
                self._write_section(position, subject, values, censor)
                for position, subject in enumerate(self._subjects, 1)
            ],
            recipients_line=values["recipients"]
            and wording.recipients_label + censor.clean(values["recipients"]),
            contributor_line=contributor and wording.contributor_label + contributor,
        )

    def _introduce(self) -> str:
        if len(self._featured) == 1:
            return ""
        name = self._organisation["name"]
        turnout = _count_together(self._featured)
        opening = self._wording.overall_opening(name, self._occasions, self._year)
        volunteers = self.people.describe(turnout.volunteer_ids)
        if any(subject.is_shelter for subject in self._featured):
            volunteers = replace(volunteers, villages=())
        return opening + word_overall_figures(self._wording, turnout, volunteers, name)

    def _known_year(self) -> int:
        """Return the year that a section need not name: the introduction's, if it has only one."""
        years = {period[:4] for occasion in self._occasions for period in occasion.dates}
        return int(years.pop()) if len(years) == 1 and len(self._featured) > 1 else self._year

    def _write_lead(self, subject: Subject, pattern: Pattern) -> str:
        occasion = subject.occasion
        volunteers = self.people.describe(subject.turnout.volunteer_ids)
        if subject.is_shelter:  # their village would hint at where it is
            volunteers = replace(volunteers, villages=())
        opening = self._wording.opening(occasion, self._known_year(), pattern)
        return opening + self._wording.figures(subject.turnout, volunteers, occasion.host, pattern)

    def _write_closing(self) -> str:
        duties = [subject.occasion for subject in self._routine]
        # The featured activities have named their year, if it is not the bulletin's.
        dates = [period for occasion in self._occasions for period in occasion.dates]
        year = int(dates[-1][:4]) if dates else self._year
        all_minutes = sum(subject.turnout.minutes for subject in self._subjects)
        return self._wording.closing(duties, _count_together(self._routine), year, all_minutes)

    def _write_section(
        self, position: int, subject: Subject, values: Choices, censor: Censor
    ) -> Section:
        heading = ""
        if subject.is_routine:
            # One sentence covers all the duties.
            lead = self._write_closing() if subject is self._routine[0] else ""
        else:
            lead = self._write_lead(subject, self._patterns[position - 1])
            if len(self._featured) > 1:
                heading = self._wording.heading(position, subject.occasion)
        summary = clean_text(values["summaries"][subject.section_id])
        lines = filter(None, [lead, *map(str.strip, summary.splitlines())])
        return Section(
            heading=censor.clean(heading),
            paragraphs=[*map(censor.clean, lines)],
            photos=[
                photo._replace(caption=censor.clean(values["captions"][photo.photo_id]))
                for photo in subject.photos
                if photo.photo_id in values["photo_ids"]
            ],
        )
