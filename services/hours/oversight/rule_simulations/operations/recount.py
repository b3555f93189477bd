"""The background job that recounts past hours under the rules of a simulation.

A simulation only records the differences; applying it posts reversals and new credits. The
job runs in steps and resumes from the last completed step after a crash.

Each step takes the next volunteers in id order. ``cursor`` is the last one finished, and a step
that finds nobody ends the run. If one volunteer needs several steps, ``carried`` holds her net
change so far.

A trial's ``state`` goes from COUNTING (simulating) through COUNTED and APPLYING to APPLIED, and
``working`` queues it for the job. ``done`` of ``total`` volunteers are processed. ``people`` counts
those affected, and ``gained`` and ``lost`` are minutes; ``applied`` has the same figures for the
real run. ``tries`` counts the attempts at the current step. A line is one volunteer's result.
"""

import time
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.allocation import REACH, Allocation, Stints, allocate
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.core.ledger.domain.stints import Stint, group_stints
from services.hours.core.ledger.operations.posting import Entry, allocate_all, post_journals
from services.hours.core.rules.store import to_rule_row
from services.hours.oversight.rule_simulations.domain import (
    Scope,
    prepare_recount,
)
from services.hours.oversight.rule_simulations.store import APPLIED, COUNTED, COUNTING
from services.hours.store import Store
from shared.storage.mongo import Document

JOURNALS_PER_STEP = 2_000
"""Approximate number of journals read per step; a step blocks the other green threads."""
MAX_CHANGES_PER_STEP = 300
"""Maximum credits replaced per volunteer in one step, and roughly the maximum per step."""
_MAX_DATETIME = datetime.max.replace(tzinfo=UTC)
_TIME_BUDGET_SECONDS = 2.0


def recount_by_rules(*, context: Context) -> int:
    """Process queued simulations for a short time and return the number of steps run."""
    until = time.monotonic() + _TIME_BUDGET_SECONDS
    steps = 0
    while time.monotonic() < until and (trial := context.store.trials.next(context.clock())):
        if trial["state"] == COUNTING:
            _simulate_step(trial, context)
        else:
            _apply_step(trial, context, context.clock())
        steps += 1
    return steps


def _simulate_step(trial: Document, context: Context) -> None:
    """Simulate the next batch of volunteers and store a result for each who is affected."""
    people = context.store.recounts.people(trial["cursor"], JOURNALS_PER_STEP)
    lines = simulate_volunteers(people, trial, context)
    # An interrupted attempt at this step may have left results behind.
    if trial["tries"] > 1:
        context.store.trials.delete_lines(trial["_id"], people)
    context.store.trials.save_lines(lines)
    sums = {"done": len(people), **_gain_and_loss([result["difference"] for result in lines])}
    end = {} if people else {"state": COUNTED, "working": False}
    context.store.trials.advance(trial, {"cursor": people[-1] if people else "", **end}, sums)


def simulate_volunteers(people: Sequence[str], trial: Document, context: Context) -> list[Document]:
    """Return a result for each of these volunteers whom the simulated rules affect."""
    # The newest rule change wins, so date the simulated one after all others.
    trial_row = replace(to_rule_row(trial), at=_MAX_DATETIME)
    book = context.store.rules.book().with_row(trial_row)
    lines = []
    for person, stints in _load_stints(people, trial, context).items():
        days = DailyLimits(book, context.zone)
        allocation = _simulate_volunteer(person, stints, trial, days, context.store)
        line = _result_row(trial, person, allocation)
        if line["attendances"]:
            lines.append(line)
    return lines


def _simulate_volunteer(
    person: str, stints: Stints, trial: Document, days: DailyLimits, store: Store
) -> Allocation:
    """Return a volunteer's allocation under the simulated rules, without writing it."""
    changes, recount_ids, _ = prepare_recount(
        days.source, stints, _scope(trial), days.zone, len(stints)
    )
    allocation = allocate(changes, stints, days, recount_ids)
    # Some days exceed the ordinary daily limit. Count again with any higher, approved limits.
    if allocation.long_days:
        approved = store.approvals.approved_limits([(person, day) for day in allocation.long_days])
        if limits := approved.get(person):
            return allocate(
                changes, stints, DailyLimits(days.source, days.zone, limits), recount_ids
            )
    return allocation


def _result_row(trial: Document, person: str, allocation: Allocation) -> Document:
    changed = [
        posting
        for posting in allocation.postings
        if posting.reversed and posting.counted != posting.reversed.count
    ]
    before = sum(posting.reversed.count.minutes for posting in changed if posting.reversed)
    after = sum(posting.counted.minutes for posting in changed)
    return {
        "_id": f"{trial['_id']}:{person}",
        "trial_id": trial["_id"],
        "volunteer_id": person,
        "before": before,
        "after": after,
        "difference": after - before,
        "attendances": len(changed),
        "expires_at": trial["expires_at"],
    }


def _apply_step(trial: Document, context: Context, at: datetime) -> None:
    """Apply one step and advance the cursor in the same transaction, so no step runs twice."""
    people = context.store.recounts.people(trial["cursor"], JOURNALS_PER_STEP)
    days = DailyLimits(context.store.rules.book(), context.zone)

    def write(session: ClientSession) -> None:
        current = context.store.trials.find(trial["_id"], session) or trial
        if (current["state"], current["cursor"]) != (trial["state"], trial["cursor"]):
            return  # another worker has just completed this step
        stints_by_person = _load_stints(people, trial, context, session)
        entries: list[Entry] = []
        differences: list[int] = []
        cursor = trial["cursor"]
        carried = current["carried"]
        for person in people:
            allocation, complete = _recount_volunteer(
                person, stints_by_person.get(person, {}), trial, days, context.store, session
            )
            if allocation.postings:
                provenance = (trial["request_id"], trial["applied"]["reason"])
                entries.append(Entry(person, allocation, {}, *provenance))
            carried += _net_minutes(allocation)
            # Leave the cursor before this volunteer. The next step finds only her remaining stints
            # to change, because the others already follow the new rules.
            if not complete:
                break
            differences.append(carried)
            cursor = person
            carried = 0
            if sum(len(entry.allocation.postings) for entry in entries) >= MAX_CHANGES_PER_STEP:
                break
        changes: Document = {"cursor": cursor, "carried": carried}
        if not people:
            changes |= {"cursor": "", "state": APPLIED, "working": False}
        context.store.trials.advance(trial, changes, _step_totals(entries, differences), session)
        post_journals(entries, context=context, session=session, at=at)

    context.store.transaction(write)


def _recount_volunteer(
    person: str,
    stints: Stints,
    trial: Document,
    days: DailyLimits,
    store: Store,
    session: ClientSession,
) -> tuple[Allocation, bool]:
    """Return a volunteer's next allocation and whether it completes their recount."""
    changes, recount_ids, complete = prepare_recount(
        days.source, stints, _scope(trial), days.zone, MAX_CHANGES_PER_STEP
    )
    if not recount_ids and not changes:
        return Allocation([], {}), True
    allocations = allocate_all(
        {person: changes},
        {person: stints},
        days,
        store=store,
        session=session,
        recount_ids=recount_ids,
    )
    return allocations[person], complete


def _net_minutes(allocation: Allocation) -> int:
    """Return the net change in the volunteer's minutes."""
    return sum(
        posting.counted.minutes - (posting.reversed.count.minutes if posting.reversed else 0)
        for posting in allocation.postings
    )


def _step_totals(entries: Sequence[Entry], differences: Sequence[int]) -> Document:
    """Return a step's counter increments; ``differences`` covers the completed volunteers."""
    written = sum(len(entry.allocation.postings) for entry in entries)
    figures = {f"applied.{key}": value for key, value in _gain_and_loss(differences).items()}
    # Each posting writes two journals: a reversal and a new credit.
    return {"done": len(differences), **figures, "applied.journals": 2 * written}


def _gain_and_loss(differences: Sequence[int]) -> Document:
    return {
        "people": sum(1 for difference in differences if difference),
        "gained": sum(difference for difference in differences if difference > 0),
        "lost": -sum(difference for difference in differences if difference < 0),
    }


def _scope(trial: Document) -> Scope:
    return Scope(
        trial["organisation_id"],
        date.fromisoformat(trial["from"]),
        date.fromisoformat(trial["to"]),
    )


def _load_stints(
    people: Iterable[str], trial: Document, context: Context, session: ClientSession | None = None
) -> dict[str, dict[str, Stint]]:
    """Load the volunteers' active stints in the period, plus a margin for nearby stints."""
    scope = _scope(trial)
    # A stint affects others up to REACH minutes away, and those depend on their own neighbours.
    reach = timedelta(minutes=2 * REACH) + timedelta(days=2)
    first = datetime.combine(scope.first, datetime.min.time(), context.zone) - reach
    last = datetime.combine(scope.last, datetime.min.time(), context.zone) + reach
    journals = context.store.journals.list_between(people, first, last, session)
    return group_stints(unreversed_stints(journals))
