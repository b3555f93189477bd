"""Add the people on an organiser's list to a shift, in advance or on site.

All lines are identified first. They then get their places in order, in transactions of a bounded
size, between which others can sign up. A retry finds the places that it has given already.

A new person is registered in the same transaction as her sign-up, so a refused line leaves nothing
behind. Her hours are held until staff confirm her identity. A preview writes only the access log.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cached_property

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.operations.walk_ins import log_search
from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.operations import organiser_attribution
from services.activities.core.sign_ups.domain.families import GuardianNotSignedUp
from services.activities.core.sign_ups.operations.sign_up import SIGN_UPS_PER_TRANSACTION
from services.activities.on_site.add_people.operations.identification import PersonFinder
from services.activities.on_site.add_people.operations.lines import LineOutcome, PersonLine
from services.activities.on_site.add_people.operations.places import PlaceGiver
from services.activities.on_site.add_people.operations.updates import publish_changes
from shared.contracts.activities import NameEntered, PersonEntered
from shared.refusal import Changed, Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Busy, Document
from shared.storage.outbox import outbox_entry

_EVENT_FIELDS = ("name", "sex", "birth_date", "phone", "organisation_id")

Enter = Callable[[int, Document, PlaceGiver], str]
"""Enter the person of the line at this position, and return the line's status or raise a refusal.

It runs again if its transaction does, so it must change nothing but the places.
"""
Results = dict[int, str | Refusal]  # by the line's position


class _NothingToSave(Exception):
    """Aborts a transaction that has written nothing but its locks."""


class _ConcurrentRegistration(Exception):
    """Raised when another request has just registered some of the new people."""

    def __init__(self, person_ids: Collection[str]) -> None:
        super().__init__()
        self.person_ids = person_ids


class Admission:
    """The state of one list while its lines are processed.

    A line's position gives a new person her id, so it must be the same when the request is retried.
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
        self._shift_id = shift_id
        self._by = by
        self._context = context
        self._dry_run = dry_run
        self._store = context.store
        self._finder = PersonFinder(
            activity, shift_id, by, context, include_former=include_former, dry_run=dry_run
        )

    def admit(self, lines: Mapping[int, PersonLine], enter: Enter) -> dict[int, LineOutcome]:
        """Identify the lines, which are keyed by position, and pass each person to ``enter``.

        Pass the final outcomes to ``conclude``.
        """
        outcomes = self._finder.identify_all(lines)
        people = _select_people(outcomes, lines)
        preview = self._open_places(people.values(), None) if self._dry_run else None

        def enter_all(indexes: Sequence[int]) -> Results:
            if preview:
                return _enter_each(_select_people(outcomes, indexes), enter, preview)
            results: Results = {}
            size = max(1, SIGN_UPS_PER_TRANSACTION // len(self._shifts))
            for start in range(0, len(indexes), size):
                group = {index: lines[index] for index in indexes[start : start + size]}
                results |= self._save_group(group, outcomes, enter)
            return results

        results = enter_all([*people])
        # A child's guardian may be on a later line.
        alone = [at for at, result in results.items() if isinstance(result, GuardianNotSignedUp)]
        results |= enter_all(alone)
        for index, result in results.items():
            if isinstance(result, Refusal):
                outcomes[index] = refuse(outcomes[index], result)
            else:
                outcomes[index] = replace(outcomes[index], status=result)
        return outcomes

    def conclude(
        self, lines: Sequence[PersonLine], outcomes: Sequence[LineOutcome]
    ) -> list[LineOutcome]:
        """Apply the answers of the saved lines, log the access, and return the outcomes to show."""
        shown = list(outcomes)
        if not self._dry_run:
            self.apply_answers(list(zip(lines, outcomes, strict=True)))
            shown = [replace(row, candidates=()) if row.person else row for row in outcomes]
        self.log_access(self._shift_id, shown)
        return shown

    def identify(self, lines: Mapping[int, PersonLine]) -> dict[int, LineOutcome]:
        """Identify lines, keyed by position, whose people get no place here."""
        return self._finder.identify_all(lines)

    def register_new(self, people: Iterable[Document], session: ClientSession) -> None:
        """Store those who are new and get no place here. Raises Changed if one was just added."""
        replicas = self._store.people
        unsaved = {row["_id"]: row for row in people if row["_id"] in self._finder.unsaved}
        stored = replicas.get_many(unsaved, session)
        added = [
            {**replicas.build_provisional(unsaved[key])} for key in unsaved if key not in stored
        ]
        try:
            self._announce(added, session)
        except _ConcurrentRegistration:
            raise Changed from None
        replicas.insert_many(added, session)

    def log_access(self, shift_id: str, entries: Sequence[LineOutcome]) -> None:
        """Log the people whom the response shows or refuses without putting them on the roster."""
        ids = [person["_id"] for entry in entries for person in entry.candidates]
        ids += [entry.refused_id for entry in entries if entry.refused_id]
        if self._dry_run:
            ids += [entry.person["_id"] for entry in entries if entry.person and not entry.is_new]
        if ids:
            log_search(shift_id, "", ids, self._activity, self._by, self._context)

    def apply_answers(self, lines: Sequence[tuple[PersonLine, LineOutcome]]) -> None:
        """Remember whom the organiser chose for the saved lines, and update profiles if asked."""
        self._finder.remember_choices(lines)
        changes = [
            outcome.changes
            for line, outcome in lines
            if line.updates and outcome.person and outcome.changes and outcome.changes.is_allowed
        ]
        publish_changes(changes, self._activity["_id"], self._by, self._context)

    @cached_property
    def _attribution(self) -> dict[str, str]:
        return organiser_attribution(self._by.volunteer_id, self._store, self._by.key_name)

    @cached_property
    def _shifts(self) -> list[Shift]:
        """The list's shift and, if it is a lesson, the course's other upcoming lessons."""
        shift = find_shift(self._activity, self._shift_id)
        lessons = courses.lessons(self._activity)
        if shift not in lessons:
            return [shift]
        now = self._context.clock()
        return [shift, *(other for other in lessons if other != shift and other["start"] > now)]

    def _open_places(self, people: Iterable[Document], session: ClientSession | None) -> PlaceGiver:
        ids = [person["_id"] for person in people]
        return PlaceGiver(
            self._shifts, ids, self._finder.unsaved, self._attribution, self._context, session
        )

    def _save_group(
        self, lines: Mapping[int, PersonLine], outcomes: dict[int, LineOutcome], enter: Enter
    ) -> Results:
        """Enter these lines in one transaction. A line that is matched again gets its outcome."""
        results: Results = {}

        def work(session: ClientSession) -> None:
            people = _select_people(outcomes, lines)
            places = self._open_places(people.values(), session)
            results.clear()  # the transaction may be retried
            results.update(_enter_each(people, enter, places))
            if not places.bookings.has_changes:
                raise _NothingToSave
            # The relay often writes the activity, and that conflict should precede the dear writes.
            self._announce(places.bookings.list_added_people(), session)
            places.bookings.flush()

        try:
            self._store.transaction(work, lock_key=self._shift_id)
        except _NothingToSave:
            pass
        except _ConcurrentRegistration as error:
            # The other request's people are stored now, so a second search finds them.
            overtaken = {
                index: lines[index]
                for index, person in _select_people(outcomes, lines).items()
                if person["_id"] in error.person_ids
            }
            outcomes.update(self._finder.identify_all(overtaken))
            return self._save_group(lines, outcomes, enter)
        except (Busy, Changed) as refusal:  # earlier groups are saved, and the answer must say so
            return dict.fromkeys(_select_people(outcomes, lines), refusal)
        return results

    def _announce(self, people: Sequence[Document], session: ClientSession) -> None:
        """Ask the volunteers service to register the people whom this transaction stores."""
        if not people:
            return
        events = []
        for person in people:
            data = {name: person[name] or None for name in _EVENT_FIELDS}
            data |= {"volunteer_id": person["_id"], "entered_by": self._by.volunteer_id}
            kind = PersonEntered if data["sex"] and data["birth_date"] else NameEntered
            events.append(outbox_entry(kind, self._activity["_id"], data, at=self._context.clock()))
        self._store.activities.add_events(self._activity["_id"], events, session)
        self._store.remembered_names.lock_names(session)
        # A concurrent entry of the same person, for any activity, is visible now.
        if person_ids := self._finder.find_registered_meanwhile([row["_id"] for row in people]):
            raise _ConcurrentRegistration(person_ids)


def refuse(outcome: LineOutcome, refusal: Refusal) -> LineOutcome:
    """Return the outcome of a line whose person was found, and then refused."""
    if outcome.person and outcome.is_remembered:  # this line may mean someone else
        candidates = [outcome.person, *outcome.candidates]
        return LineOutcome(
            "choose", candidates=candidates, details=outcome.details, doubt="uncertain"
        )
    return LineOutcome(
        "refused",
        refusal=refusal.word_for_staff(),
        details=outcome.details,
        refused_id=outcome.person["_id"] if outcome.person and not outcome.is_new else None,
    )


def _select_people(
    outcomes: Mapping[int, LineOutcome], indexes: Iterable[int]
) -> dict[int, Document]:
    return {index: person for index in indexes if (person := outcomes[index].person)}


def _enter_each(people: Mapping[int, Document], enter: Enter, places: PlaceGiver) -> Results:
    results: Results = {}
    for index, person in people.items():
        try:
            results[index] = enter(index, person, places)
        except Refusal as refusal:
            results[index] = refusal
    return results
