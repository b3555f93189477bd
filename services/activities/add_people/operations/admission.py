"""Identify the people on an organiser's list and add them to a shift, in advance or on site.

A new person is created in the same transaction as their sign-up, so a rejected line leaves nothing
behind. A preview runs that transaction and rolls it back.

Existing volunteers are matched by name, phone or volunteer number. A name that resembles a listed
one is a question, and the office's answer is remembered. Others are registered by name, and their
hours are held until staff confirm their identity.

A ``person`` is this service's replica of a volunteer. A ``Match`` has either one certain ``person``
or ``candidates`` to choose from. An organisation's path lists the ids from the top, as in
"/county/town/", so a prefix is an organisation above it.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Literal

from pymongo.client_session import ClientSession

from services.activities.add_people.domain import (
    MoreToKnow,
    NoSuchRealName,
    NumberOfNewPerson,
    UnclearName,
)
from services.activities.attendance.domain.check_in_rules import check_in_refusal
from services.activities.attendance.operations.proofs import get_check_in_rules
from services.activities.attendance.operations.roll_call import log_search
from services.activities.context import Context
from services.activities.programme.domain.records import Activity, counter_id
from services.activities.remembered_names.operations import OfficeMemory, WrittenName
from services.activities.sign_ups.domain.intervals import (
    check_can_still_check_out,
    check_not_own_attendance,
)
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.rules import AlreadySignedUp
from services.activities.sign_ups.operations.sign_up import sign_up_in_transaction
from services.activities.sign_ups.operations.sign_up_request import SignUpRequest
from shared.context import command_key
from shared.contracts.activities import NameEntered, PersonEntered
from shared.ids import id_from, new_id
from shared.parsing.identity_numbers import redact
from shared.people.details import PersonDetails, parse_person
from shared.people.directory import Directory
from shared.people.matching import MAX_CANDIDATES, Match, PersonNotFound, match_person
from shared.people.names import addressed_name
from shared.people.similar_names import SimilarNames
from shared.refusal import Changed, Invalid, Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry

_EVENT_FIELDS = ("volunteer_id", "name", "sex", "birth_date", "phone", "organisation_id")


@dataclass(frozen=True, slots=True)
class PersonLine:
    """A line as ``written``, and the organiser's choice: ``volunteer_id``, or a ``new`` person.

    With ``is_adult``, the organiser's word takes the place of a new person's sex and age.
    ``village_ids`` are the organisations that the village on the line may mean.

    ``doubt`` makes the organiser decide. With "name", the text may not be a name, which is asked
    unless a volunteer matches. With "coming", the person may not be coming, which is always asked.

    ``real_name`` is the organiser's word on whom a nickname means. It outranks her other choices.

    ``joined_name`` is the other half of a pasted name such as 燕子-黄小燕. A line sent by a program
    ``is_literal``: it is compared neither with similar names nor with the office's earlier answers.
    """

    written: str = ""
    volunteer_id: str | None = None
    new: bool = False
    role_id: str | None = None
    remark: str = ""
    is_adult: bool = False
    village_ids: tuple[str, ...] = ()
    doubt: Literal["", "name", "coming"] = ""
    joined_name: str = ""
    is_literal: bool = False
    real_name: str = ""


@dataclass(frozen=True, slots=True)
class LineOutcome:
    """The outcome of a line.

    ``status`` is done, repeated (already had a place), choose (among ``candidates``), unknown
    (nobody matches and the line does not describe a new person) or refused. If the person
    ``is_remembered`` from an earlier answer, a preview's ``candidates`` are the other choices.
    """

    status: str
    person: Document | None = None
    candidates: Sequence[Document] = ()
    refusal: Refusal | None = None
    details: PersonDetails | None = None
    is_new: bool = False
    refused_id: str | None = None  # the registered volunteer whom the refusal is about
    is_remembered: bool = False


class _RollBack(Exception):
    """Raised to abort the transaction of a preview."""


class _ConcurrentRegistration(Exception):
    """Raised when another request has just registered the same new person."""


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


def _narrow_by_village(
    match: Match, details: PersonDetails, line: PersonLine, context: Context
) -> Match:
    """Tell namesakes apart by the line's village. Someone of another village is only offered."""
    if not line.village_ids:
        return match
    villages = context.store.copies.organisations(line.village_ids).values()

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


class Admission:
    """The state of one list while its lines are processed in order.

    A list of the past may ``include_former`` volunteers, who have since left or died.
    """

    def __init__(
        self,
        activity: Activity,
        shift_id: str,
        by: Identity,
        context: Context,
        *,
        dry_run: bool,
        include_former: bool = False,
    ) -> None:
        self._activity = activity
        self._by = by
        self._context = context
        self._dry_run = dry_run
        self._store = context.store
        paths = list_search_paths(activity, by)
        roster_ids = self._store.sign_ups.volunteer_ids_for_shift(shift_id)
        self._directory = Directory(
            self._store.people.rows, paths, context.today, include_former, roster_ids
        )
        self._similar_names = SimilarNames(self._directory)
        self._memory = OfficeMemory(activity["organisation_id"], self._directory, context)
        # New people by id, with the details by which ``_register`` looks for a duplicate. None if
        # the organiser said that the person is new.
        self._unsaved: dict[str, PersonDetails | None] = {}
        self._previewed_people: list[Document] = []
        self._previewed_places: Counter[str] = Counter()

    def process(
        self, line: PersonLine, index: int, enter: Callable[[Document], str]
    ) -> LineOutcome:
        """Identify the line's person and pass them to ``enter``, which returns the status.

        That is "done" or "repeated". ``index`` is the line's position. A new person's id is derived
        from it, so it must be the same when the request is retried.

        Unless this is a preview, the line's choice is remembered once ``enter`` has returned.
        """
        entry = LineOutcome("refused")
        try:
            entry = self._identify(line, index)
            if not entry.person:
                return entry
            status = enter(entry.person)
        except _ConcurrentRegistration:
            # The other request's person is stored now, so a second pass matches her.
            return self.process(line, index, enter)
        except Refusal as refusal:
            if entry.person and entry.is_remembered:  # this line may mean someone else
                candidates = [entry.person, *entry.candidates]
                return LineOutcome("choose", candidates=candidates, details=entry.details)
            return LineOutcome(
                "refused",
                refusal=refusal.word_for_staff(),
                details=entry.details,
                refused_id=entry.person["_id"] if entry.person and not entry.is_new else None,
            )
        if self._dry_run:
            return replace(entry, status=status)
        self.remember_choice(line)
        return replace(entry, status=status, candidates=())

    def give_place(
        self,
        person: Document,
        request: SignUpRequest,
        came_at: datetime | None,
        left_at: datetime | None = None,
    ) -> None:
        """Sign the person up, unless the sign-up or a check-in at ``came_at`` would be refused."""
        check_not_own_attendance(self._by.volunteer_id, person["_id"])

        def work(session: ClientSession) -> None:
            if person["_id"] in self._unsaved:
                self._register(person, session)
            # A preview rolled back its earlier lines, so take their places again.
            for place_id, taken in self._previewed_places.items():
                self._store.places.adjust_counts(place_id, session, taken=taken)
            previewed_ids = frozenset(other["_id"] for other in self._previewed_people)
            row = sign_up_in_transaction(
                replace(request, previewed_ids=previewed_ids), self._context, session
            )
            if came_at:
                self._check_attendance(row, came_at, left_at, session)
            if self._dry_run:
                self._previewed_places[counter_id(row["shift_id"], row["role_id"])] += 1
                self._previewed_people.append(person)
                raise _RollBack

        if person not in self._previewed_people:
            with suppress(_RollBack, AlreadySignedUp):  # a concurrent request may have won
                self._store.transaction(work, lock_key=request.shift_id)

    def register_if_new(self, person: Document, session: ClientSession) -> None:
        """Store a new person who gets no place here. Raises Changed if she was just added."""
        try:
            if person["_id"] in self._unsaved:
                self._register(person, session)
        except _ConcurrentRegistration:
            raise Changed from None

    def log_access(self, shift_id: str, entries: Sequence[LineOutcome]) -> None:
        """Log the people whom the response shows or refuses without putting them on the roster."""
        ids = [person["_id"] for entry in entries for person in entry.candidates]
        ids += [entry.refused_id for entry in entries if entry.refused_id]
        if self._dry_run:
            ids += [entry.person["_id"] for entry in entries if entry.person and not entry.is_new]
        if ids:
            log_search(shift_id, "", ids, self._activity, self._by, self._context)

    def _identify(self, line: PersonLine, index: int) -> LineOutcome:
        """Find or build the line's person, without storing anything.

        The first that applies wins: the organiser's choice, a volunteer number, the person whom an
        earlier attempt of this request registered, a match, and a new person. "done" here only
        means identified; ``process`` sets the final status.
        """
        if self._by.key:
            return self._identify_for_key(line)
        if line.real_name:
            return self._identify_by_real_name(line)
        if line.volunteer_id:
            if chosen := self._store.people.get(line.volunteer_id):
                return LineOutcome("done", dict(chosen))
            raise PersonNotFound(text=line.volunteer_id)
        if not line.new and (holders := self._directory.holders_of(line.written)):
            return LineOutcome(
                "done", holders[0], details=PersonDetails(number=holders[0]["number"])
            )
        details = parse_person(line.written, self._context.today)
        command = command_key.get()
        person_id = id_from("entered", command, str(index)) if command else new_id()
        if registered := self._store.people.get(person_id):  # the command is being retried
            return LineOutcome("done", dict(registered), details=details, is_new=True)
        if not line.new and (outcome := self._find_existing(line, details)):
            return outcome
        try:
            person = self._new_person(person_id, details, line)
        except Refusal as refusal:
            return LineOutcome("unknown", refusal=refusal, details=details)
        self._unsaved[person_id] = None if line.new else details
        return LineOutcome("done", person, details=details, is_new=True)

    def _identify_by_real_name(self, line: PersonLine) -> LineOutcome:
        """Find the volunteer whom the organiser named, or else ask with those who are similar."""
        details = parse_person(line.written, self._context.today)
        try:
            match = self._directory.match_text(line.real_name, "")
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
            return self._find_similar(line, written, match)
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
        namesakes = replace(self._directory, paths=["/"]).find_by_names([name])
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
            people = [] if line.new else self._directory.holders_of(line.written)
        if not people or self._by.is_outside_key(people[0]["organisation_path"]):
            raise PersonNotFound(text=line.volunteer_id or line.written)
        return LineOutcome("done", people[0])

    def _match(self, details: PersonDetails) -> Match:
        """Match stored volunteers first, then the people on this preview's earlier lines."""
        match = self._directory.match(details)
        if match.person or match.candidates:
            return match
        return Match(match_person(details, self._previewed_people, self._context.today).person)

    def _suggest(self, match: Match, details: PersonDetails) -> Sequence[Document]:
        """Return the candidates, or the people with 孙阿婆's surname or 小燕姐's given name."""
        if match.person or match.candidates or not (part := addressed_name(details.name)):
            return [match.person] if match.person else match.candidates
        similar = self._directory.match(PersonDetails(words=(part,)))
        people = [similar.person] if similar.person else similar.candidates
        is_given_name = len(part) > 1
        return [
            person
            for person in people
            if person["name"].startswith(part) or (is_given_name and person["name"].endswith(part))
        ]

    def _new_person(self, person_id: str, details: PersonDetails, line: PersonLine) -> Document:
        """Build a provisional replica, which has no volunteer number yet.

        The volunteers service creates the real profile from the event that ``_register`` stores.
        """
        born = check_new_person(details, self._context.today, is_adult=line.is_adult)
        village = (
            self._store.copies.organisation(line.village_ids[0])
            if len(line.village_ids) == 1
            else None
        )
        return {
            "_id": person_id,
            "volunteer_id": person_id,
            "name": details.name,
            "sex": details.sex or "",
            "birth_date": born,
            **({} if born else {"adult": True}),
            "phone": details.phone,
            "organisation_id": village["_id"] if village else self._activity["organisation_id"],
            "organisation_path": village["path"]
            if village
            else self._activity["organisation_path"],
            "number": "",
            "pinyin": [],
            "status": "active",
            "team_ids": [],
            "qualifications": [],
            "revision": 0,
            "identified": False,
        }

    def _register(self, person: Document, session: ClientSession) -> None:
        if not self._store.people.insert_if_missing(person, session):
            return
        data = {name: person[name] or None for name in _EVENT_FIELDS}
        data["entered_by"] = self._by.volunteer_id
        kind = PersonEntered if data["sex"] and data["birth_date"] else NameEntered
        event = outbox_entry(kind, self._activity["_id"], data, at=self._context.clock())
        self._store.activities.add_event(self._activity["_id"], event, session)
        # That write locked the activity, so a concurrent entry of the same person is visible now.
        details = self._unsaved[person["_id"]]
        if details and self._directory.match_exact(details).person:
            raise _ConcurrentRegistration

    def _check_attendance(
        self, row: SignUp, came_at: datetime, left_at: datetime | None, session: ClientSession
    ) -> None:
        rules = get_check_in_rules(self._context.settings)
        person_id = row["volunteer_id"]
        pairs = self._store.attendance.lock_and_count_check_ins(
            row["activity_id"], [person_id], rules.day(came_at), session
        )
        if refusal := check_in_refusal(row, came_at, rules, pairs=pairs[person_id]):
            raise refusal
        if left_at:
            check_can_still_check_out(row, left_at)
