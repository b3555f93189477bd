"""The periodic job that acts on expired deadlines and keeps running ones up to date."""

from collections.abc import Callable, Iterable
from copy import deepcopy
from functools import partial

from pymongo.client_session import ClientSession
from pymongo.errors import ConnectionFailure

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Filter, Record
from shared.cases.deadlines import Deadline, update_deadlines
from shared.cases.principals import SYSTEM
from shared.cases.repository import CaseRepository
from shared.observability.logs import logger
from shared.replicas.office_calendar import Calendar
from shared.storage.clock_guard import is_trusted
from shared.time.clock import TOLERANCE

_BATCH_SIZE = 200


class DeadlineJob:
    """The job for all case types of a service. Due times are stored, so a restart loses nothing.

    Running deadlines are recomputed after a calendar change, and after a start, which may bring new
    settings. That takes one batch per run, so that it never delays an alert.
    """

    def __init__(
        self, case_types: Iterable[CaseType], context: CaseContext, calendar: Calendar
    ) -> None:
        self._types = [case_type for case_type in case_types if case_type.deadlines]
        self._context = context
        self._calendar = calendar
        self._fingerprint = ""
        self._pending: dict[str, list[str] | None] = {}
        """The ids that remain to be recomputed, by type; None until they are listed."""

    def run(self) -> None:
        for case_type in self._types:
            for deadline in case_type.deadlines:
                if deadline.on_due:
                    for due in self._find_due(deadline):
                        self._apply_due(case_type, deadline, due)
        for case_type in self._types:
            if case_type.name in self._pending:
                self._recompute_batch(case_type)
        # Begin with the next run, when no process has the old calendar in its cache any more.
        # The fingerprint starts as "", so the first run counts as a change of the calendar too.
        if (fingerprint := self._calendar.days().fingerprint()) != self._fingerprint:
            self._fingerprint = fingerprint
            self._pending = {case_type.name: None for case_type in self._types}

    def _find_due(self, deadline: Deadline) -> list[Filter]:
        """Return the filters for the cases whose time is up.

        While the server's clock is in doubt, only an urgent deadline has any.
        """
        state = f"deadlines.{deadline.name}"
        now = self._context.clock()
        running = {f"{state}.met_at": None}
        expired = {"$lte": now}
        filters: list[Filter] = [{**running, f"{state}.due": expired, "next_due": expired}]
        if not deadline.is_urgent:
            return filters if is_trusted(self._context.store.database, now) else []
        if deadline.counted_from:
            ahead = {"$gt": now + TOLERANCE}  # started by a clock that has been set back since
            filters.append({**running, f"{state}.due": ahead, deadline.counted_from: ahead})
        return filters

    def _apply_due(self, case_type: CaseType, deadline: Deadline, due: Filter) -> None:
        def apply(case_id: str, session: ClientSession) -> None:
            cases = CaseRepository(case_type, self._context, session)
            if cases.count({"_id": case_id, **due}, by=SYSTEM):  # someone may have just acted
                cases.apply(case_id, deadline.on_due, by=SYSTEM)

        # By ``next_due``, MongoDB would read every overdue case, whichever deadline has passed.
        by_own_index = {name: value for name, value in due.items() if name != "next_due"}
        if not CaseRepository(case_type, self._context).exists(by_own_index, by=SYSTEM):
            return
        for case_id in self._list_ids(case_type, due):
            _attempt(partial(self._context.store.transaction, partial(apply, case_id)))

    def _list_ids(self, case_type: CaseType, where: Filter) -> list[str]:
        """List all at once, because acting on a case moves it within the order of deadlines."""
        return CaseRepository(case_type, self._context).list_ids_by_deadline(where, by=SYSTEM)

    def _recompute_batch(self, case_type: CaseType) -> None:
        cases = CaseRepository(case_type, self._context)
        name = case_type.name

        def recompute(case: Record) -> None:
            current = {**case, "deadlines": deepcopy(case["deadlines"])}
            now = self._context.clock()
            update_deadlines(case_type.deadlines, current, None, now, self._context)
            if current["deadlines"] != case["deadlines"]:
                cases.update(case["_id"], by=SYSTEM)

        ids = self._pending[name] or self._list_ids(case_type, {})
        for case in cases.find_by_ids(ids[:_BATCH_SIZE], by=SYSTEM):
            _attempt(partial(recompute, case))
        self._pending[name] = ids[_BATCH_SIZE:]
        if not self._pending[name]:
            del self._pending[name]


def _attempt(work: Callable[[], object]) -> None:
    """Keep one faulty case from holding up the others."""
    try:
        work()
    except ConnectionFailure:
        raise  # the next run resumes here
    except Exception as error:
        logger().error("deadline not processed", exc_info=error)
