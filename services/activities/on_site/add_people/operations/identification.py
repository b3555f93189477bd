"""Work out whom each line of an organiser's list means.

Existing volunteers are matched by name, phone or volunteer number. If a name only resembles a
listed one, as 黄晓燕 does 黄小燕, the organiser is asked, and her answer is remembered. Anybody
else is a new person, whom admission.py registers.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.on_site.add_people.domain import (
    MoreToKnow,
    NoSuchRealName,
    NumberOfNewPerson,
    UnclearName,
)
from services.activities.on_site.add_people.operations.lines import LineOutcome, PersonLine
from services.activities.on_site.remembered_names.operations import OfficeMemory, WrittenName
from shared.context import command_key
from shared.ids import id_from, new_id
from shared.parsing.identity_numbers import redact
from shared.people.details import PersonDetails, parse_person
from shared.people.directory import Directory
from shared.people.matching import MAX_CANDIDATES, Match, PersonNotFound, match_person
from shared.people.names import addressed_name
from shared.people.similar_names import SimilarNames
from shared.refusal import Invalid, Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.names import normalise_name


def check_new_person(details: PersonDetails, today: date, *, is_adult: bool = False) -> str:
    """Require the details of a new person, and return their birth date, or "" for an adult."""
    born = details.birth_date(today)
    if details.number:
        raise NumberOfNewPerson(number=details.number)
    if details.words and not details.has_clean_name:
        raise UnclearName(text=" / ".join(details.words))
    if not (details.words and (is_adult or (details.sex and born))):
        raise MoreToKnow()
    return born.isoformat() if born else ""


def list_search_paths(activity: Activity, by: Identity) -> list[str]:
    """Return the subtrees in which the caller finds people by name."""
    paths = by.paths("organiser")
    if not by.reaches("organiser", activity["organisation_path"]):
        paths.append(activity["organisation_path"])  # the caller is the person in charge
    return paths


class PersonFinder:
    """The search for the people of one list, which also knows those of its earlier lines."""

    def __init__(
        self,
        activity: Activity,
        shift_id: str,
        by: Identity,
        context: Context,
        *,
        include_former: bool,
        dry_run: bool,
    ) -> None:
        # A preview is never a retry, although it may follow the adding in the same request.
        self._command = None if dry_run else command_key.get()
        self._activity = activity
        self._by = by
        self._context = context
        self._store = context.store
        paths = list_search_paths(activity, by)
        roster_ids = self._store.sign_ups.volunteer_ids_for_shift(shift_id)
        self.directory = Directory(
            self._store.people.rows, paths, context.today, include_former, roster_ids
        )
        self._similar_names = SimilarNames(self.directory)
        self._memory = OfficeMemory(activity["organisation_id"], self.directory, context)
        # New people by id, with the details by which to look for a duplicate when she is stored.
        # None if the organiser said that the person is new.
        self.unsaved: dict[str, PersonDetails | None] = {}
        self.previewed_people: list[Document] = []
        self._non_numbers: set[str] = set()  # written texts that are nobody's volunteer number

    def preload(self, lines: Sequence[PersonLine]) -> None:
        """Find out at once which lines are no volunteer number, which saves a query for each."""
        self._non_numbers = self.directory.exclude_numbers([line.written for line in lines])

    def identify(self, line: PersonLine, index: int) -> LineOutcome:
        """Find or build the line's person, without storing anything.

        The first that applies wins: the organiser's choice, a volunteer number, the person whom an
        earlier attempt of this request registered, a match, and a new person. "done" here only
        means identified; ``Admission.process`` sets the final status.
        """
        if self._by.key:
            return self._identify_for_key(line)
        if line.real_name:
            return self._identify_by_real_name(line)
        if line.volunteer_id:
            if chosen := self._store.people.get(line.volunteer_id):
                return LineOutcome("done", dict(chosen))
            raise PersonNotFound(text=line.volunteer_id)
        may_be_number = not line.new and line.written not in self._non_numbers
        if may_be_number and (holders := self.directory.holders_of(line.written)):
            return LineOutcome(
                "done", holders[0], details=PersonDetails(number=holders[0]["number"])
            )
        details = parse_person(line.written, self._context.today)
        person_id = id_from("entered", self._command, str(index)) if self._command else new_id()
        outcome = None if line.new else self._find_existing(line, details)
        # Read after the search, because a second tap runs while the first is still registering.
        if self._command and (registered := self._store.people.get(person_id)):
            return LineOutcome("done", dict(registered), details=details, is_new=True)
        if outcome:
            return outcome
        try:
            person = self._new_person(person_id, details, line)
        except Refusal as refusal:
            return LineOutcome("unknown", refusal=refusal, details=details)
        self.unsaved[person_id] = None if line.new else details
        return LineOutcome("done", person, details=details, is_new=True)

    def _identify_by_real_name(self, line: PersonLine) -> LineOutcome:
        """Find the volunteer whom the organiser named, or else ask with those who are similar."""
        details = parse_person(line.written, self._context.today)
        try:
            match = self.directory.match_text(line.real_name, "")
        except Invalid as refusal:
            return LineOutcome("choose", refusal=refusal, details=details)
        if match.person:
            return LineOutcome("done", match.person, details=details)
        candidates = _without_repeats(
            [*match.candidates, *self._similar_names.find(line.real_name)]
        )
        nobody = None if candidates else NoSuchRealName(text=redact(line.real_name))
        return LineOutcome("choose", candidates=candidates, refusal=nobody, details=details)

    def _find_existing(self, line: PersonLine, details: PersonDetails) -> LineOutcome | None:
        """Find the line's person, or ask who is meant. Return None for a new person."""
        match = _narrow_by_village(self._match(details), details, line, self._context)
        written = _written_name(line, details)
        # "Unlisted" means that nobody matched, and no candidate has exactly this name.
        if not line.is_literal and written.is_unlisted(match):
            outcome = self._find_similar(line, written, match)
            if outcome is None:
                return None
            # Another request may have registered her since the match, which leaves nothing to ask.
            match = _narrow_by_village(self._match(details), details, line, self._context)
            if written.is_unlisted(match):
                return outcome
        if line.doubt == "coming" or (line.doubt and not match.person):
            return LineOutcome("choose", candidates=self._suggest(match, details), details=details)
        if match.person:
            return LineOutcome("done", match.person, details=details)
        if match.candidates:
            return LineOutcome("choose", candidates=match.candidates, details=details)
        return None

    def _find_similar(
        self, line: PersonLine, written: WrittenName, match: Match
    ) -> LineOutcome | None:
        """Recall or ask who is meant by a name that nobody has. Return None for a new person."""
        details = written.details
        people = [
            *self._find_guests(details.name),
            *self._similar_names.find(written.text),
            *self._suggest(match, details),
        ]
        remembered = self._memory.recall(written)
        candidates = _without_repeats([remembered, *people] if remembered else people)
        if remembered and line.doubt != "coming":
            return LineOutcome(
                "done", remembered, candidates[1:], details=details, is_remembered=True
            )
        if candidates or line.doubt:
            return LineOutcome("choose", candidates=candidates, details=details)
        return None

    def _find_guests(self, name: str) -> list[Document]:
        """Find people of this name who live elsewhere, but are on one of the caller's rosters."""
        paths = self._by.paths("organiser")
        if not (name and paths):
            return []
        namesakes = replace(self.directory, paths=["/"]).find_by_names([name])
        ids = [person["_id"] for person in namesakes]
        served_ids = self._store.sign_ups.find_accepted_within(ids, paths) if ids else set()
        return [person for person in namesakes if person["_id"] in served_ids]

    def remember_choice(self, line: PersonLine) -> None:
        """Remember whom the organiser chose for the line's name."""
        if line.real_name and (named := self._identify_by_real_name(line).person):
            line = replace(line, volunteer_id=named["_id"])
        if line.is_literal or not (line.volunteer_id or line.new):
            return
        try:
            written = _written_name(line, parse_person(line.written, self._context.today))
        except Invalid:  # she was chosen without a readable line
            return
        if line.volunteer_id:
            self._memory.remember(written, line.volunteer_id)
        else:
            self._memory.forget(written)

    def _identify_for_key(self, line: PersonLine) -> LineOutcome:
        """Find a volunteer in scope by id or number. An API key cannot search or register."""
        people: list[Document]
        if line.volunteer_id:
            people = [
                dict(row) for row in self._store.people.get_many([line.volunteer_id]).values()
            ]
        else:
            people = [] if line.new else self.directory.holders_of(line.written)
        if not people or self._by.is_outside_key(people[0]["organisation_path"]):
            raise PersonNotFound(text=line.volunteer_id or line.written)
        return LineOutcome("done", people[0])

    def _match(self, details: PersonDetails) -> Match:
        """Match stored volunteers first, then the people on this preview's earlier lines."""
        match = self.directory.match(details)
        if match.person or match.candidates:
            return match
        earlier = self.previewed_people
        if details.words:  # comparing every detail with every earlier line takes seconds
            name = normalise_name(details.name)
            earlier = [person for person in earlier if normalise_name(person["name"]) == name]
        return Match(match_person(details, earlier, self._context.today).person)

    def _suggest(self, match: Match, details: PersonDetails) -> Sequence[Document]:
        """Return the candidates, or the people with 孙阿婆's surname or 小燕姐's given name."""
        if match.person:
            return [match.person]
        part = addressed_name(details.name)
        if match.candidates or not part:
            return match.candidates
        similar = self.directory.match(PersonDetails(words=(part,)))
        people = [similar.person] if similar.person else similar.candidates
        is_given_name = len(part) > 1
        return [
            person
            for person in people
            if person["name"].startswith(part) or (is_given_name and person["name"].endswith(part))
        ]

    def _new_person(self, person_id: str, details: PersonDetails, line: PersonLine) -> Document:
        """Build a provisional replica, which has no volunteer number yet.

        The volunteers service creates the real profile from the event that ``Admission`` stores.
        """
        born = check_new_person(details, self._context.today, is_adult=line.is_adult)
        organisation_id = self._activity["organisation_id"]
        path = self._activity["organisation_path"]
        if len(line.village_ids) == 1:
            village = self._store.replicas.organisation(line.village_ids[0])
            if village:
                organisation_id = village["_id"]
                path = village["path"]
        return {
            "_id": person_id,
            "volunteer_id": person_id,
            "name": details.name,
            "sex": details.sex or "",
            "birth_date": born,
            **({} if born else {"adult": True}),
            "phone": details.phone,
            "organisation_id": organisation_id,
            "organisation_path": path,
            "number": "",
            "pinyin": [],
            "status": "active",
            "team_ids": [],
            "qualifications": [],
            "revision": 0,
            "identified": False,
        }


def _narrow_by_village(
    match: Match, details: PersonDetails, line: PersonLine, context: Context
) -> Match:
    """Tell namesakes apart by the line's village. Someone of another village is only offered."""
    if not line.village_ids:
        return match
    villages = context.store.replicas.organisations(line.village_ids).values()

    def may_live_there(person: Document) -> bool:
        home: str = person["organisation_path"]
        return any(home.startswith(row["path"]) or row["path"].startswith(home) for row in villages)

    people = [match.person] if match.person else list(match.candidates)
    fitting = match_person(details, list(filter(may_live_there, people)), context.today)
    return fitting if fitting.person else Match(candidates=people)


def _written_name(line: PersonLine, details: PersonDetails) -> WrittenName:
    return WrittenName(details, line.remark, line.joined_name, line.village_ids)


def _without_repeats(people: Sequence[Document]) -> list[Document]:
    return list({person["_id"]: person for person in people}.values())[:MAX_CANDIDATES]
