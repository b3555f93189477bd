"""Hold the attendances of unidentified people (known only by name) until they are identified.

Held attendances are not posted to the ledger, because a credit must belong to an identified person.
"""

from collections.abc import Callable, Iterable, Sequence

from services.hours.domain.merges import origin_of
from services.hours.store import Store
from shared.contracts.envelope import Event
from shared.messaging.outcomes import Done, Outcome

Credit = Callable[..., list[Outcome]]
"""``credit_attendance`` with its context bound."""


def is_unidentified(event: Event) -> bool:
    """Return whether the event marks the person as unidentified; the replica may be newer."""
    return event["data"].get("identified") is False


def volunteer_ids_in(events: Iterable[Event]) -> set[str]:
    return {event["data"]["volunteer_id"] for event in events}


def credit_or_hold(events: Sequence[Event], credit: Credit, *, store: Store) -> list[Outcome]:
    """Credit identified volunteers' events and hold the rest. Returns one outcome per event."""
    if not any(map(is_unidentified, events)):
        return credit(events)
    flagged = volunteer_ids_in(filter(is_unidentified, events))
    people = store.copies.people(flagged)
    waiting = {
        person_id for person_id in flagged if not people.get(person_id, {}).get("identified", False)
    }
    held = [is_unidentified(e) and e["data"]["volunteer_id"] in waiting for e in events]
    rest = [event for event, is_held in zip(events, held, strict=True) if not is_held]
    outcomes = iter(credit(rest) if rest else [])
    store.unidentified.save([event for event, is_held in zip(events, held, strict=True) if is_held])
    # In case of a merge, or of identification between the reads.
    origins = {origin_of(event["data"]) for event in filter(is_unidentified, events)}
    credit_identified(origins, credit, store=store)
    return [Done() if is_held else next(outcomes) for is_held in held]


def credit_identified(volunteer_ids: Iterable[str], credit: Credit, *, store: Store) -> None:
    """Credit the held attendances of volunteers who are now identified. Safe to rerun.

    A merge into an identified volunteer counts as identification; the merge then moves the credit.
    """
    rows = store.unidentified.list_for_volunteers(volunteer_ids)
    people = store.copies.people({row["volunteer_id"] for row in rows})
    holders = {key: person.get("merged_into") or key for key, person in people.items()}
    people |= store.copies.people(set(holders.values()) - people.keys())
    identified = {key for key, person in people.items() if person.get("identified", True)}
    ready = [row for row in rows if holders.get(row["volunteer_id"]) in identified]
    if ready:
        credit([row["event"] for row in ready])
        store.unidentified.drop(ready)
