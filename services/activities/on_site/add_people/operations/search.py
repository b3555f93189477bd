"""Gather what is on file, and what the rest of the list says, about a line that has no answer yet.

``shared.people.matching.decide`` then says whether the line is a known woman, a new one or a
question. If a name only resembles a listed one, as 黄晓燕 does 黄小燕, the office's earlier answer
counts.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace

from services.activities.context import Context
from services.activities.on_site.add_people.operations.lines import LineOutcome, PersonLine
from services.activities.on_site.remembered_names.operations import OfficeMemory, WrittenName
from shared.people.details import PersonDetails, parse_person
from shared.people.directory import Directory, ReadAhead
from shared.people.group_note_lines import PHONE_ENDING
from shared.people.matching import (
    MAX_CANDIDATES,
    Doubt,
    Match,
    are_told_apart,
    decide,
    match_person,
    may_live_in,
    only_adds,
)
from shared.people.names import addressed_name
from shared.people.similar_names import SimilarNames
from shared.security.auth import Identity
from shared.storage.mongo import Document


class LineSearch:
    """The search for the lines of one list."""

    def __init__(
        self, directory: Directory, memory: OfficeMemory, by: Identity, context: Context
    ) -> None:
        self.directory = directory
        self._memory = memory
        self._by = by
        self._store = context.store
        self._today = context.today
        self.similar_names = SimilarNames(directory)
        self._meant_ids: dict[PersonLine, str | None] = {}
        self._guests: dict[str, list[Document]] = {}  # by name

    def read_ahead(self, lines: Sequence[tuple[PersonLine, PersonDetails]]) -> None:
        """Read what ``find`` needs for these lines, with the same few queries for any number."""
        directory = self.directory
        directory.read_ahead({details for _, details in lines})
        names = [written_name(line, details) for line, details in lines if not line.is_literal]
        unlisted = [row for row in names if row.is_unlisted(directory.match_exact(row.details))]
        marked = [row for row in names if row.mark]
        directory.read_ids(self._memory.read_ahead([*unlisted, *marked]))
        self._guests = self._read_guests({row.details.name for row in unlisted})

    def find(self, line: PersonLine, details: PersonDetails) -> LineOutcome | None:
        """Return the line's known person or its question, or None for a new person."""
        match, is_remembered = self._match_or_recall(line, details)
        other_line = self._find_conflicting_line(line, details, match)
        doubt = _choose_doubt(line, details, match, other_line, is_remembered=is_remembered)
        decision = decide(match, doubt)
        if decision.doubt == "former" and line.accepts_former and match.person:
            return LineOutcome("done", match.person, details=details)
        candidates = decision.candidates
        if decision.person:
            return LineOutcome(
                "done", decision.person, candidates, details=details, is_remembered=is_remembered
            )
        if decision.doubt is None:
            return None
        if decision.doubt == "repeated" and other_line:
            # Choosing the other line's woman would be the same as calling this one a repeat.
            candidates = [row for row in candidates if row["_id"] != self._meant_id(other_line)]
        return LineOutcome(
            "choose",
            candidates=candidates,
            details=details,
            doubt=decision.doubt,
            other_line=other_line,
        )

    def _find_conflicting_line(
        self, line: PersonLine, details: PersonDetails, match: Match
    ) -> PersonLine | None:
        """Return a line with the same name that may or may not be about the same woman."""
        for other in line.namesakes:
            other_details = parse_person(other.written, self._today)
            is_same = _share_number(details, other_details)
            if is_same and other.doubt != "cancelled":
                return None
            other_id = self._meant_id(other)
            meant = [match.person] if match.person else match.candidates
            if is_same or other_id in [person["_id"] for person in meant]:
                return other
            are_two = (
                (match.person and (other_id or other.new))
                or are_told_apart(details, other_details, self._today)
                or _have_other_villages(line, other)
            )
            if not are_two:
                return other
        return None

    def _meant_id(self, line: PersonLine) -> str | None:
        """Return the id of the known woman whom another line takes without a question."""
        if line.volunteer_id or line.new:
            return line.volunteer_id
        if line not in self._meant_ids:
            outcome = self.find(line, parse_person(line.written, self._today))
            self._meant_ids[line] = outcome.person["_id"] if outcome and outcome.person else None
        return self._meant_ids[line]

    def _match_or_recall(self, line: PersonLine, details: PersonDetails) -> tuple[Match, bool]:
        """Return the match, and whether its person comes from an earlier answer of the office."""
        match = self._match(line, details)
        written = written_name(line, details)
        is_unlisted = written.is_unlisted(match)
        if line.is_literal or not (is_unlisted or line.mark):
            return match, False
        remembered = self._memory.recall(written)
        if not is_unlisted:
            people = match.people
        else:
            people = [
                *self._find_guests(details.name),
                *self.similar_names.find(written.text),
                *(match.candidates or self._find_addressed(details.name)),
            ]
            # Another request may have registered her since the match, which leaves nothing to ask.
            if people and not written.is_unlisted(again := self._match(line, details)):
                return again, False
        if remembered:
            return Match(remembered, without_repeats([remembered, *people])[1:]), True
        return (Match(candidates=without_repeats(people)) if is_unlisted else match), False

    def _match(self, line: PersonLine, details: PersonDetails) -> Match:
        """Match the volunteers on file, and offer a former one if nobody else has the name."""
        directory = self.directory
        match = self._narrow(directory.match(details), line, details)
        if directory.include_former or not written_name(line, details).is_unlisted(match):
            return match
        if line.is_literal or self.similar_names.is_on_file(details.name):
            former = replace(directory, include_former=True).match_exact(details)
            if not written_name(line, details).is_unlisted(former):
                return former
        return match

    def _narrow(self, match: Match, line: PersonLine, details: PersonDetails) -> Match:
        """Tell namesakes apart by the line's village, and accept details that a profile lacks.

        Someone of another village is only offered, unless her phone or number proves her.
        """
        local = match.people
        if line.village_ids:
            villages = self._store.replicas.organisations(line.village_ids).values()
            paths = [village["path"] for village in villages]
            local = [person for person in local if may_live_in(person, paths)]
        if match.person and (local or details.phone or details.number):
            return match
        if line.village_ids and (fitting := match_person(details, local, self._today).person):
            return Match(fitting)
        is_phone_taken = details.phone and details.phone in [row["phone"] for row in match.people]
        if len(local) == 1 and only_adds(details, local[0], self._today) and not is_phone_taken:
            return Match(local[0])
        return Match(candidates=match.people)

    def _find_guests(self, name: str) -> list[Document]:
        """Find people of this name who live elsewhere, but are on one of the caller's rosters."""
        return self._guests[name] if name in self._guests else self._read_guests([name])[name]

    def _read_guests(self, names: Collection[str]) -> dict[str, list[Document]]:
        paths = self._by.paths("organiser")
        if not paths:
            return {name: [] for name in names}
        anywhere = replace(self.directory, paths=["/"], roster_ids=(), read=ReadAhead())
        anywhere.read_names(names)
        namesakes = {name: anywhere.find_by_names([name]) for name in names}
        ids = [person["_id"] for people in namesakes.values() for person in people]
        served_ids = self._store.sign_ups.find_accepted_within(ids, paths) if ids else set()
        return {
            name: [person for person in people if person["_id"] in served_ids]
            for name, people in namesakes.items()
        }

    def _find_addressed(self, name: str) -> list[Document]:
        """Return the people with 孙阿婆's surname or 小燕姐's given name."""
        part = addressed_name(name)
        if not part:
            return []
        is_given_name = len(part) > 1
        return [
            person
            for person in self.directory.match(PersonDetails(words=(part,))).people
            if person["name"].startswith(part) or (is_given_name and person["name"].endswith(part))
        ]


def _choose_doubt(
    line: PersonLine,
    details: PersonDetails,
    match: Match,
    other_line: PersonLine | None,
    *,
    is_remembered: bool,
) -> Doubt | None:
    """Return the weightiest doubt that the line and its list raise."""
    if line.doubt in ("cancelled", "mentioned"):
        return line.doubt
    if other_line:
        return "cancelled_elsewhere" if other_line.doubt == "cancelled" else "repeated"
    is_proved = bool(match.person and _has_proof(match.person, line, details))
    if match.person and match.person["_id"] in line.listed_ids and not is_proved:
        return "on_shift"
    if line.mark and match.people and not (is_remembered or is_proved):
        return "marked"
    return line.doubt


def _has_proof(person: Document, line: PersonLine, details: PersonDetails) -> bool:
    """Check whether a line that matches her gives her number, or her phone or its end."""
    ending = PHONE_ENDING.fullmatch(line.mark)
    has_ending = ending and (person["phone"] or "").endswith(ending[1])
    return bool(details.phone or details.number or has_ending)


def _share_number(first: PersonDetails, second: PersonDetails) -> bool:
    pairs = ((first.phone, second.phone), (first.number, second.number))
    return any(one and one == other for one, other in pairs)


def _have_other_villages(first: PersonLine, second: PersonLine) -> bool:
    are_stated = bool(first.village_ids and second.village_ids)
    return are_stated and set(first.village_ids).isdisjoint(second.village_ids)


def written_name(line: PersonLine, details: PersonDetails) -> WrittenName:
    return WrittenName(details, line.remark, line.joined_name, line.village_ids, line.mark)


def without_repeats(people: Sequence[Document]) -> list[Document]:
    return list({person["_id"]: person for person in people}.values())[:MAX_CANDIDATES]
