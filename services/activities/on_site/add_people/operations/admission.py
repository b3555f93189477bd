"""Add the people on an organiser's list to a shift, in advance or on site.

A new person is registered in the same transaction as her sign-up, so a refused line leaves nothing
behind. Her hours are held until staff confirm her identity. A preview runs that transaction and
rolls it back.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import cached_property

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import check_in_refusal
from services.activities.core.attendance.operations.proofs import get_check_in_rules
from services.activities.core.attendance.operations.walk_ins import log_search
from services.activities.core.programme.domain.records import Activity, counter_id
from services.activities.core.programme.operations import organiser_attribution
from services.activities.core.sign_ups.domain.intervals import (
    check_can_still_check_out,
    check_not_own_attendance,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import AlreadySignedUp
from services.activities.core.sign_ups.operations.sign_up import sign_up_in_transaction
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.on_site.add_people.operations.identification import PersonFinder
from services.activities.on_site.add_people.operations.lines import LineOutcome, PersonLine
from services.activities.on_site.add_people.operations.updates import publish_changes
from shared.contracts.activities import NameEntered, PersonEntered
from shared.refusal import Changed, Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry

_EVENT_FIELDS = ("volunteer_id", "name", "sex", "birth_date", "phone", "organisation_id")


class _RollBack(Exception):
    """Raised to abort the transaction of a preview."""


class _ConcurrentRegistration(Exception):
    """Raised when another request has just registered the same new person."""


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
        self._finder = PersonFinder(
            activity, shift_id, by, context, include_former=include_former, dry_run=dry_run
        )
        self._previewed_places: Counter[str] = Counter()

    def preload(self, lines: Sequence[PersonLine]) -> None:
        """Read ahead for a long list. ``process`` gives the same outcomes without this."""
        self._finder.preload(lines)

    def process(
        self, line: PersonLine, index: int, enter: Callable[[Document], str]
    ) -> LineOutcome:
        """Identify the line's person and pass them to ``enter``, which returns the status.

        That is "done" or "repeated". ``index`` is the line's position. A new person's id is derived
        from it, so it must be the same when the request is retried.

        Unless this is a preview, the line's answers are applied once ``enter`` has returned.
        """
        outcome = LineOutcome("refused")
        try:
            outcome = self._finder.identify(line, index)
            if not outcome.person:
                return outcome
            status = enter(outcome.person)
        except _ConcurrentRegistration:
            # The other request's person is stored now, so a second pass matches her.
            return self.process(line, index, enter)
        except Refusal as refusal:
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
        if self._dry_run:
            return replace(outcome, status=status)
        self.apply_answers(line, outcome)
        return replace(outcome, status=status, candidates=())

    def give_place(
        self,
        person: Document,
        request: SignUpRequest,
        came_at: datetime | None,
        left_at: datetime | None = None,
    ) -> None:
        """Sign the person up, unless the sign-up or a check-in at ``came_at`` would be refused."""
        check_not_own_attendance(self._by.volunteer_id, person["_id"])
        request = replace(request, attribution=self._attribution)

        def work(session: ClientSession) -> None:
            is_new = person["_id"] in self._finder.unsaved
            if is_new and self._dry_run:  # this is rolled back, so it needs no event or second look
                self._store.people.insert_if_missing(person, session)
            elif is_new:
                self._register(person, session)
            # A preview rolled back its earlier lines, so take their places again.
            for place_id, taken in self._previewed_places.items():
                self._store.places.adjust_counts(place_id, session, taken=taken)
            previewed_ids = frozenset(other["_id"] for other in self._finder.previewed_people)
            row = sign_up_in_transaction(
                replace(request, previewed_ids=previewed_ids), self._context, session
            )
            if came_at:
                self._check_attendance(row, came_at, left_at, session)
            if self._dry_run:
                self._previewed_places[counter_id(row["shift_id"], row["role_id"])] += 1
                self._finder.previewed_people.append(person)
                raise _RollBack

        if person not in self._finder.previewed_people:
            with suppress(_RollBack, AlreadySignedUp):  # a concurrent request may have won
                self._store.transaction(work, lock_key=request.shift_id)

    def register_if_new(self, person: Document, session: ClientSession) -> None:
        """Store a new person who gets no place here. Raises Changed if she was just added."""
        try:
            if person["_id"] in self._finder.unsaved:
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

    def apply_answers(self, line: PersonLine, outcome: LineOutcome) -> None:
        """Remember whom the organiser chose for a saved line, and update her profile if asked."""
        self._finder.remember_choice(line, outcome)
        if line.updates and outcome.person and outcome.changes and outcome.changes.is_allowed:
            publish_changes(outcome.changes, self._activity["_id"], self._by, self._context)

    @cached_property
    def _attribution(self) -> dict[str, str]:
        return organiser_attribution(self._by.volunteer_id, self._store, self._by.key_name)

    def _register(self, person: Document, session: ClientSession) -> None:
        if not self._store.people.insert_if_missing(person, session):
            return
        data = {name: person[name] or None for name in _EVENT_FIELDS}
        data["entered_by"] = self._by.volunteer_id
        kind = PersonEntered if data["sex"] and data["birth_date"] else NameEntered
        event = outbox_entry(kind, self._activity["_id"], data, at=self._context.clock())
        self._store.activities.add_event(self._activity["_id"], event, session)
        # That write locked the activity, so a concurrent entry of the same person is visible now.
        details = self._finder.unsaved[person["_id"]]
        if details and self._finder.directory.match_exact(details).person:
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
