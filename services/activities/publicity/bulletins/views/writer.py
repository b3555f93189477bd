"""Propose a bulletin's headline, texts and photos from the records, and write its sections.

A draft takes the masthead, issuer and recipients of the latest issued bulletin. A shelter's
location is secret, so nothing in the text may point to it.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from services.activities.context import Context
from services.activities.publicity.bulletins.domain.facts import (
    Turnout,
    count_turnout,
    without_totals_of_one,
)
from services.activities.publicity.bulletins.domain.privacy import may_involve_children
from services.activities.publicity.bulletins.domain.records import (
    MAX_PHOTOS,
    Bulletin,
    Choices,
    Paper,
    Section,
    house_style,
)
from services.activities.publicity.bulletins.domain.summaries import (
    close_sentence,
    is_clause,
    without_stated,
)
from services.activities.publicity.bulletins.domain.titles import tidy_title
from services.activities.publicity.bulletins.domain.wording import add_figures, get_wording
from services.activities.publicity.bulletins.views.people import People
from services.activities.publicity.bulletins.views.subjects import Subject
from shared.documents.tables import format_full_date
from shared.parsing.text import clean_text
from shared.people.shared_text import Censor

# The photos preselected for a section, in a bulletin with one section and with several.
_PROPOSED_ALONE = 4
_PROPOSED_AMONG_SEVERAL = 2


class BulletinWriter:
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
        self._organisation = context.store.replicas.known_organisation(bulletin["organisation_id"])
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
        parent = store.replicas.organisation(self._organisation.get("parent_id") or "")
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
        parts = [subject.turnout for subject in self._featured]
        turnout = without_totals_of_one(_count_together(self._featured), parts)
        opening = self._wording.overall_opening(name, self._occasions, self._year)
        volunteers = self.people.describe(turnout.volunteer_ids)
        if any(subject.is_shelter for subject in self._featured):
            volunteers = replace(volunteers, villages=())
        return add_figures(opening, self._wording.figures(turnout, volunteers, name))

    def _known_year(self) -> int:
        """Return the year that a section need not name: the introduction's, if it has only one."""
        years = {period[:4] for occasion in self._occasions for period in occasion.dates}
        return int(years.pop()) if len(years) == 1 and len(self._featured) > 1 else self._year

    def _write_featured(self, subject: Subject, summary: str) -> list[str]:
        """Write an activity's facts and its summary. A mere note continues the first sentence."""
        occasion = subject.occasion
        host = occasion.host
        hosts = {row.host for row in self._occasions}
        # The introduction has named the issuer, or the only host.
        if len(self._featured) > 1 and (len(hosts) == 1 or host == self._organisation["name"]):
            occasion = replace(occasion, host="", title=tidy_title(occasion.title, host))
        volunteers = self.people.describe(subject.turnout.volunteer_ids)
        # An introduction has told where they come from. A village would hint at a shelter's place.
        if subject.is_shelter or len(self._featured) > 1:
            volunteers = replace(volunteers, villages=())
        note = summary if is_clause(summary) else ""
        turnout = without_stated(subject.turnout, summary)
        opening = self._wording.opening(occasion, self._known_year(), note)
        figures = self._wording.figures(turnout, volunteers, host, occasion.title)
        lead = add_figures(opening, figures)
        return [lead] if note else [lead, *_paragraphs(summary)]

    def _write_duty(self, subject: Subject) -> str:
        """Write a duty's sentence. The duties of several villages share one if their titles do."""
        namesakes = [row for row in self._routine if row.occasion.title == subject.occasion.title]
        if subject is not namesakes[0]:
            return ""
        # The featured activities have named their year, if it is not the bulletin's.
        dates = [period for occasion in self._occasions for period in occasion.dates]
        year = int(dates[-1][:4]) if dates else self._year
        duties = [row.occasion for row in namesakes]
        sentence = self._wording.duty(duties, _count_together(namesakes), year)
        return self._wording.besides + sentence if subject is self._routine[0] else sentence

    def _write_section(
        self, position: int, subject: Subject, values: Choices, censor: Censor
    ) -> Section:
        heading = ""
        summary = clean_text(values["summaries"][subject.section_id]).strip()
        if subject.is_routine:
            lines = [self._write_duty(subject), *_paragraphs(summary)]
        else:
            lines = self._write_featured(subject, summary)
            if len(self._featured) > 1:
                heading = self._wording.heading(position, subject.occasion)
        return Section(
            heading=censor.clean(heading),
            paragraphs=[censor.clean(line) for line in lines if line],
            photos=[
                photo._replace(caption=censor.clean(values["captions"][photo.photo_id]))
                for photo in subject.photos
                if photo.photo_id in values["photo_ids"]
            ],
        )


def _paragraphs(summary: str) -> list[str]:
    return [close_sentence(line.strip()) for line in summary.splitlines()]


def _count_together(subjects: Sequence[Subject]) -> Turnout:
    activities = [activity for subject in subjects for activity in subject.activities]
    return count_turnout(activities, [row for subject in subjects for row in subject.sign_ups])
