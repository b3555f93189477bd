"""Credit ``attendance_recorded`` and ``visit_hours_decided`` events in the ledger.

``credit_attendance`` turns each event into a stint, ``_allocate`` works out what the stint changes,
and ``post_journals`` writes the journals. For example, an attendance from 09:00 to 11:00 gets a
journal of +120 minutes. If its end is corrected to 10:30, revision 2 arrives and adds two more:
-120 and +90.

Journals store each attendance's revision, so duplicates and older revisions are ignored.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.crediting.domain import (
    DeviceTrace,
    extract_device_trace,
    interacting_stints,
    newer_stints,
    next_entry_numbers,
)
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.core.ledger.domain.merges import (
    with_current_holders,
)
from services.hours.core.ledger.domain.stints import Impossible, Stint, build_stint
from services.hours.core.ledger.domain.visits import visit_attendance
from services.hours.core.ledger.operations.posting import Entry, allocate_all, post_journals
from services.hours.store import Store
from shared.contracts.envelope import Event
from shared.contracts.registers_visits import VisitHoursDecided
from shared.messaging.outcomes import Done, Outcome, Poison

_DONE = Done()


def credit_attendance(events: Sequence[Event], *, context: Context) -> list[Outcome]:
    """Credit a batch of attendances in one transaction, then store any device data.

    Beside the check of the cached rules, takes five round trips, up to three more if stints
    interact with earlier ones, and two more if a day is over its limit. Learners and other
    participants earn no hours; whether a role earns hours never changes.
    """
    book = context.store.rules.book()
    days = DailyLimits(book, context.zone)
    outcomes: list[Outcome] = []
    newest: dict[str, Stint] = {}  # by attendance id; a batch may hold several revisions
    requests: dict[str, str] = {}  # the id of the request behind each of those, for tracing
    traces: list[DeviceTrace] = []
    for event in events:
        data = event["data"]
        if event.get("type") == VisitHoursDecided.type:  # a held attendance has no type
            data = visit_attendance(data)
        # ``gives`` is what the volunteer's role earns. Only "service" earns hours.
        if data.get("gives", "service") != "service":
            outcomes.append(_DONE)
            continue
        try:
            stint = build_stint(data, days.source, days.zone)
        except Impossible as error:
            outcomes.append(Poison(str(error)))
            continue
        outcomes.append(_DONE)
        if trace := extract_device_trace(data):
            traces.append(trace)
        previous = newest.get(stint.attendance_id)
        if previous is None or stint.revision > previous.revision:
            newest[stint.attendance_id] = stint
            requests[stint.attendance_id] = event["requestid"]

    def write(session: ClientSession) -> None:
        at = context.clock()
        entries = _allocate(list(newest.values()), requests, days, context.store, session)
        post_journals(entries, context=context, session=session, at=at, book=book)

    if newest:
        context.store.transaction(write)
    context.store.traces.save(traces)
    return outcomes


def _allocate(
    stints: Sequence[Stint],
    requests: Mapping[str, str],
    days: DailyLimits,
    store: Store,
    session: ClientSession,
) -> list[Entry]:
    """Compute each volunteer's postings from the new stints and the existing credits."""
    # Most stints touch no earlier credit. Small summaries are enough to show that, so whole
    # journals are loaded only for the volunteers whose stints do.
    summaries = store.journals.nearby_summaries(stints, session)
    fresh = with_current_holders(newer_stints(stints, summaries), summaries)
    interacting = interacting_stints(fresh, summaries, days)
    journals = _load_affected_journals(interacting, store, session) if interacting else []
    if journals and (moved := with_current_holders(fresh, journals)) != fresh:
        # A merge of profiles has moved a corrected attendance, so count it with its new holder.
        fresh = moved
        journals = _load_affected_journals(moved, store, session)
    credited: defaultdict[str, dict[str, Stint]] = defaultdict(dict)
    for active in unreversed_stints(journals):
        credited[active.volunteer_id][active.attendance_id] = active
    changes: defaultdict[str, dict[str, Stint | None]] = defaultdict(dict)
    # Check the revisions again: the summaries may have lacked an attendance's later journals.
    for stint in newer_stints(fresh, journals):
        changes[stint.volunteer_id][stint.attendance_id] = stint
    next_entries = next_entry_numbers(journals)
    allocations = allocate_all(changes, credited, days, store=store, session=session)
    # Events that no single stint caused, such as a new star, get the volunteer's last request id.
    latest = {stint.volunteer_id: requests[stint.attendance_id] for stint in stints}
    return [
        Entry(person, allocation, next_entries, latest.get(person, ""), requests=requests)
        for person, allocation in allocations.items()
    ]


def _load_affected_journals(
    stints: Sequence[Stint], store: Store, session: ClientSession
) -> Iterable[Journal]:
    """Load every journal that the stints may affect.

    A correction can move an attendance by days, so journals near its old time are included.
    """
    journals = {journal["_id"]: journal for journal in store.journals.near(stints, session)}
    attendance_ids = {journal["attendance_id"] for journal in journals.values()}
    if corrected := {stint.attendance_id for stint in stints} & attendance_ids:
        journals |= {
            journal["_id"]: journal for journal in store.journals.chains(corrected, session)
        }
        old_stints = [
            stint
            for stint in unreversed_stints(journals.values())
            if stint.attendance_id in corrected
        ]
        if old_stints:
            journals |= {
                journal["_id"]: journal for journal in store.journals.near(old_stints, session)
            }
    return journals.values()
