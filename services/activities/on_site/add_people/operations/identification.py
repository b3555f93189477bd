"""Work out whom each line of an organiser's list means.

The organiser's answer comes first. A line without one is searched for (search.py), and is then a
known volunteer, a question, or a new person, whom admission.py registers.
"""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from functools import cached_property

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.on_site.add_people.domain import (
    MoreToKnow,
    NoSuchRealName,
    NumberOfNewPerson,
    UnclearName,
)
from services.activities.on_site.add_people.operations.lines import LineOutcome, PersonLine
from services.activities.on_site.add_people.operations.search import (
    LineSearch,
    without_repeats,
    written_name,
)
from services.activities.on_site.add_people.operations.updates import find_changes
from services.activities.on_site.remembered_names.operations import OfficeMemory, WrittenName
from shared.context import command_key
from shared.ids import id_from, new_id
from shared.parsing.identity_numbers import redact
from shared.people.details import PersonDetails, parse_person
from shared.people.directory import Directory, ReadAhead
from shared.people.matching import PersonNotFound, differences
from shared.refusal import Invalid, Refusal
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document, one_snapshot
from shared.storage.names import normalise_name

_MAX_OFFERED_VILLAGES = 80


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
        self._dry_run = dry_run
        self._activity = activity
        self._by = by
        self._context = context
        self._store = context.store
        paths = list_search_paths(activity, by)
        roster_ids = self._store.sign_ups.volunteer_ids_for_shift(shift_id)
        self._everyone = Directory(
            self._store.people.rows, paths, context.today, include_former, roster_ids
        )
        # The people whom this list registers are hidden from its other lines, as in its preview.
        self._new_ids: set[str] = set()
        self._search = self._start_search()
        # New people by id, with the details by which to look for a duplicate when she is stored.
        # None if the organiser said that the person is new, whoever else has her name.
        self.unsaved: dict[str, PersonDetails | None] = {}
        self._new_by_phone: dict[tuple[str, str], Document] = {}  # by name and phone
        self._by_id: dict[str, VolunteerReplica | None] = {}  # read ahead
        self._details: dict[str, PersonDetails] = {}  # by written text

    def _start_search(self) -> LineSearch:
        """Return a search that has read nothing yet."""
        everyone = replace(self._everyone, read=ReadAhead())
        memory = OfficeMemory(self._activity["organisation_id"], everyone, self._context)
        directory = replace(everyone, ignored_ids=self._new_ids)
        return LineSearch(directory, memory, self._by, self._context)

    def identify_all(self, lines: Mapping[int, PersonLine]) -> dict[int, LineOutcome]:
        """Identify lines, which are keyed by position, with queries that they share.

        All see the same moment, so somebody whom another request registers meanwhile is simply new.
        ``find_registered_meanwhile`` notices her later.
        """
        with one_snapshot(self._store.database):
            self._read_ahead(lines)
            return {index: self._identify_or_refuse(line, index) for index, line in lines.items()}

    def _read_ahead(self, lines: Mapping[int, PersonLine]) -> None:
        ids = {line.volunteer_id for line in lines.values() if line.volunteer_id}
        for index, line in lines.items():
            ids.update(filter(None, (self._id_from_key(line), self._id_from_command(index))))
        people = self._store.people.get_many(ids)
        self._by_id = {key: people.get(key) for key in ids}
        self._new_ids.update(self._choose_new_id(line, index) for index, line in lines.items())
        # Only a preview repeats the question that a line's choice has answered.
        searched = [
            line
            for line in lines.values()
            if self._dry_run or line.offered_ids is not None or not (line.new or line.volunteer_id)
        ]
        self._search = self._start_search()
        self._search.directory.read_numbers(line.written for line in searched)
        if self._by.key:
            return
        parsed = []
        for line in searched:
            with suppress(Invalid):  # identifying the line reports that
                parsed.append((line, self._parse(line)))
        self._search.read_ahead(parsed)

    def _parse(self, line: PersonLine) -> PersonDetails:
        if line.written not in self._details:
            self._details[line.written] = parse_person(line.written, self._context.today)
        return self._details[line.written]

    def _get_person(self, person_id: str) -> VolunteerReplica | None:
        if person_id in self._by_id:
            return self._by_id[person_id]
        return self._store.people.get(person_id)

    def _choose_new_id(self, line: PersonLine, index: int) -> str:
        if person_id := self._id_from_key(line):
            earlier = self._get_person(person_id)
            if earlier is None or earlier["status"] == "active":
                return person_id
        return self._id_from_command(index) or new_id()

    def _id_from_key(self, line: PersonLine) -> str | None:
        return id_from("entered", line.key) if line.new and line.key and not self._dry_run else None

    def _id_from_command(self, index: int) -> str | None:
        return id_from("entered", self._command, str(index)) if self._command else None

    def find_registered_meanwhile(self, person_ids: Collection[str]) -> set[str]:
        """Return those of these unsaved people whose details match somebody on file by now."""
        unsure = {key: details for key in person_ids if (details := self.unsaved[key])}
        directory = self._start_search().directory
        directory.read_ahead(unsure.values())
        return {key for key, details in unsure.items() if directory.match_exact(details).person}

    def _identify_or_refuse(self, line: PersonLine, index: int) -> LineOutcome:
        """Find or build the line's person, without storing anything.

        The first that applies wins: the organiser's choice, a volunteer number, the person whom an
        earlier attempt of this request registered, a match, and a new person. "done" here only
        means identified; ``Admission`` sets the final status.
        """
        try:
            return self._identify(line, index)
        except Refusal as refusal:
            return LineOutcome("refused", refusal=refusal.word_for_staff())

    def _identify(self, line: PersonLine, index: int) -> LineOutcome:
        if self._by.key:
            return self._identify_for_key(line)
        if line.real_name:
            return self._identify_by_real_name(line)
        if line.volunteer_id:
            if not (chosen := self._get_person(line.volunteer_id)):
                raise PersonNotFound(text=line.volunteer_id)
            outcome = self._with_question(LineOutcome("done", dict(chosen)), line)
            return self._with_changes(outcome, line)
        if not line.new and (holders := self._search.directory.holders_of(line.written)):
            return LineOutcome(
                "done", holders[0], details=PersonDetails(number=holders[0]["number"])
            )
        details = self._parse(line)
        person_id = self._choose_new_id(line, index)
        self._new_ids.add(person_id)
        known = self._ask_again(line, details) if line.new else self._search.find(line, details)
        is_id_derived = self._command or self._id_from_key(line)
        registered = self._get_person(person_id) if is_id_derived else None
        villages = self._villages if self._dry_run and len(line.village_ids) != 1 else ()
        if known and not registered:
            # The answer to a question may be that she is new.
            known = replace(known, villages=() if known.person else villages)
            return self._with_changes(known, line)
        try:
            person = dict(registered or self._new_person(person_id, details, line))
        except Refusal as refusal:
            return LineOutcome("unknown", refusal=refusal, details=details)
        if details.phone and not line.new:  # the same name and phone on two lines are one woman
            key = (normalise_name(details.name), details.phone)
            person = self._new_by_phone.setdefault(key, person)
        if not registered:
            self.unsaved.setdefault(person["_id"], details if line.expects_no_namesake else None)
        outcome = LineOutcome("done", person, details=details, is_new=True, villages=villages)
        return self._with_question(outcome, line) if line.new else outcome

    def _ask_again(self, line: PersonLine, details: PersonDetails) -> LineOutcome | None:
        """Return a question if the answer "new" was given without seeing somebody who fits."""
        # A question about a repeated line leaves out the other line's woman on purpose.
        if line.offered_ids is None or line.namesakes:
            return None
        people = self._search.directory.match_exact(details).people
        if line.offered_ids.issuperset(person["_id"] for person in people):
            return None
        return LineOutcome("choose", candidates=people, details=details, doubt="uncertain")

    def _with_question(self, outcome: LineOutcome, line: PersonLine) -> LineOutcome:
        """Add the details of an answered line and, in a preview, the question that it answers."""
        with suppress(Invalid):  # she was chosen without a readable line
            details = self._parse(line)
            outcome = replace(outcome, details=details)
            if self._dry_run and (asked := self._search.find(line, details)):
                people = [asked.person] if asked.person else []
                return replace(
                    outcome,
                    candidates=[*people, *asked.candidates],
                    doubt=asked.doubt,
                    other_line=asked.other_line,
                )
        return outcome

    def _with_changes(self, outcome: LineOutcome, line: PersonLine) -> LineOutcome:
        """Add the phone and village that the line gives its person, or its only candidate.

        If those are all that is in doubt, the wish to update her profile says that it is she.
        """
        details = outcome.details
        person = outcome.person
        if not person and outcome.doubt == "uncertain" and len(outcome.candidates) == 1:
            [candidate] = outcome.candidates
            if details and {"phone"}.issuperset(
                differences(details, candidate, self._context.today)
            ):
                person = candidate
        if not (person and details):
            return outcome
        changes = find_changes(person, line, details, self._by, self._context)
        if changes and changes.is_allowed and line.updates:
            outcome = replace(outcome, status="done", person=person)
        return replace(outcome, changes=changes)

    @cached_property
    def _villages(self) -> list[OrganisationReplica]:
        """The villages that the caller may give a new person, unless they are too many to list."""
        host = self._activity["organisation_path"]
        replicas = self._store.replicas
        rows = replicas.organisations_within([host])
        if len(rows) == 1:  # the host is a village, whose helpers may come from its neighbours
            parent = host[: host.rstrip("/").rfind("/") + 1]
            if self._by.reaches("organiser", parent):
                rows = replicas.organisations_within([parent])
        villages = [row for row in rows if row.get("level") == "village"]
        return villages if 1 < len(rows) <= _MAX_OFFERED_VILLAGES + 1 else []

    def _identify_by_real_name(self, line: PersonLine) -> LineOutcome:
        """Find the volunteer whom the organiser named, or else ask with those who are similar."""
        details = self._parse(line)
        try:
            match = self._search.directory.match_text(line.real_name, "")
        except Invalid as refusal:
            return LineOutcome("choose", refusal=refusal, details=details)
        if match.person:
            return LineOutcome("done", match.person, details=details)
        candidates = without_repeats(
            [*match.candidates, *self._search.similar_names.find(line.real_name)]
        )
        nobody = None if candidates else NoSuchRealName(text=redact(line.real_name))
        return LineOutcome("choose", candidates=candidates, refusal=nobody, details=details)

    def remember_choices(self, lines: Sequence[tuple[PersonLine, LineOutcome]]) -> None:
        """Remember whom the organiser chose for each line's name, and who is meant by its mark."""
        answers: list[tuple[WrittenName, str]] = []
        forgotten: list[WrittenName] = []
        for line, outcome in lines:
            if line.is_literal or not (outcome.person and outcome.details):
                continue
            written = written_name(line, outcome.details)
            is_answered = line.volunteer_id or line.new or line.real_name
            if line.mark or (is_answered and not outcome.is_new):
                answers.append((written, outcome.person["_id"]))
            elif line.new:
                forgotten.append(written)
        everyone = replace(self._everyone, read=ReadAhead())  # now with the list's new people
        everyone.read_ahead({written.details for written, _ in answers})
        everyone.read_ids({volunteer_id for _, volunteer_id in answers})
        memory = OfficeMemory(self._activity["organisation_id"], everyone, self._context)
        memory.forget(forgotten)
        memory.remember(answers)

    def _identify_for_key(self, line: PersonLine) -> LineOutcome:
        """Find a volunteer in scope by id or number. An API key cannot search or register."""
        people: list[Document]
        if line.volunteer_id:
            chosen = self._get_person(line.volunteer_id)
            people = [dict(chosen)] if chosen else []
        else:
            people = [] if line.new else self._search.directory.holders_of(line.written)
        if not people or self._by.is_outside_key(people[0]["organisation_path"]):
            raise PersonNotFound(text=line.volunteer_id or line.written)
        return LineOutcome("done", people[0])

    def _new_person(self, person_id: str, details: PersonDetails, line: PersonLine) -> Document:
        """Build a provisional replica, which has no volunteer number yet.

        The volunteers service creates the real profile from the event that ``Admission`` stores.
        Without a village she is filed under the host, until a later answer places her.
        """
        born = check_new_person(details, self._context.today, is_adult=line.is_adult)
        organisation_id = self._activity["organisation_id"]
        path = self._activity["organisation_path"]
        village = None
        if line.home_id:
            village = next((row for row in self._villages if row["_id"] == line.home_id), None)
        elif len(line.village_ids) == 1:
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
