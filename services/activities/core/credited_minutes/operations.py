"""Replicate credited minutes from the hours service onto the roster.

A back-entry's credit also adds the attendance, and a sign-up if the volunteer had none.

A back-entry is attendance that was entered and approved afterwards. A journal is one ledger
transaction. An attendance's journals have the ids "<attendance id>-000", "-001" and so on, so later
ones sort higher. Even numbers are credits, and odd ones reverse them. A credit ``stands`` unless it
is reversed or void. Raising ``Hold`` makes the event consumer try again later.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain.corrections import find_interval
from services.activities.core.credited_minutes.domain import (
    ApprovedLimit,
    Credit,
    CreditedVisit,
    back_entry_changes,
)
from services.activities.core.profile_changes.operations.merges import (
    MOVE_TURNS,
    move_late_sign_ups,
)
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import payloads
from services.activities.core.sign_ups.domain.records import BACK_ENTRY, SignUp
from services.activities.core.sign_ups.operations.rescheduling import recount
from services.activities.core.sign_ups.store.changes import (
    Change,
    blank_sign_up,
)
from services.activities.core.voiding import domain as voiding_domain
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.contracts.envelope import Event
from shared.contracts.hours import HoursCorrected
from shared.messaging.outcomes import Hold
from shared.replicas.credits import is_passed_on, is_reversal, pair_replacements


def replicate_credits(events: Sequence[Event], *, context: Context) -> set[str]:
    """Store each attendance's latest credit by journal id, ignoring duplicates and event order.

    Returns the ids of the activities whose attendance this may have changed, as a back-entry does.
    Check-outs take one round trip and no transaction, so no check-in waits. Back-entries share one
    transaction. Raises Hold if an attendance is being moved or a volunteer is not replicated yet.
    """
    events = [event for event in events if not is_passed_on(event)]
    context.store.credits.keep_days(_list_day_rows(events))
    latest: dict[str, Credit] = {}
    for credit in (_parse_credit(row) for row in pair_replacements(events) if not _is_visit(row)):
        before = latest.get(credit.attendance_id)
        if before is None or before.journal_id < credit.journal_id:
            latest[credit.attendance_id] = credit
    others = [credit for credit in latest.values() if credit.is_back_entry]
    check_outs = [credit for credit in latest.values() if not credit.is_back_entry]
    # The store returns the credits that it could not place, as when a merge of two profiles has
    # moved the attendance to another sign-up.
    others += context.store.credits.apply_credits(check_outs)
    if others:
        with MOVE_TURNS.take():
            _apply_to_holders(others, context)
        move_late_sign_ups(_list_credited_shifts(events), context=context)
    return {credit.activity_id for credit in others}


def _list_credited_shifts(events: Iterable[Event]) -> dict[str, set[str]]:
    """Return the shifts of the credits by the profile that earned them.

    The journals of a merge are left out: the handler of merges is moving their sign-ups.
    """
    shift_ids: defaultdict[str, set[str]] = defaultdict(set)
    for event in events:
        data = event["data"]
        if "merged_ids" not in data and not _is_visit(event):
            shift_ids[data.get("merged_from") or data["volunteer_id"]].add(data["shift_id"])
    return shift_ids


def _is_visit(event: Event) -> bool:
    return bool(event["data"]["activity_id"] == VISIT_ACTIVITY_ID)


def _list_day_rows(events: Iterable[Event]) -> Iterator[CreditedVisit | ApprovedLimit]:
    for event in (event for event in events if _is_visit(event) or "day_limit" in event["data"]):
        data = event["data"]
        credit = _parse_credit(event)
        if _is_visit(event):
            yield CreditedVisit(
                _id=credit.attendance_id,
                journal_id=credit.journal_id,
                volunteer_id=credit.volunteer_id,
                check_in_at=credit.check_in_at,
                check_out_at=credit.check_out_at,
                organisation_path=data["organisation_path"],
                stands=credit.stands,
            )
        if "day_limit" in data:
            yield ApprovedLimit(
                _id=credit.journal_id,
                journal_id=credit.journal_id,
                volunteer_id=credit.volunteer_id,
                check_in_at=credit.check_in_at,
                day_limit=data["day_limit"],
                at=datetime.fromisoformat(event["time"]),
            )


def _apply_to_holders(others: Sequence[Credit], context: Context) -> None:
    """Apply back-entries, and credits whose attendance a merge has moved to another sign-up."""
    store = context.store
    moved = store.transaction(partial(_save_back_entries, others, context))
    moved_ids = {credit.attendance_id for credit in moved}
    if activity_ids := {row.activity_id for row in others if row.attendance_id not in moved_ids}:
        recount(activity_ids, store)  # even if nothing changed: a delivery may have stopped here
    # Try again under the sign-ups' volunteers. Whatever is returned has moved again.
    if moved_again := store.credits.apply_credits(moved):
        raise Hold(f"attendance {moved_again[0].attendance_id} is being moved")


def _save_back_entries(
    others: Sequence[Credit], context: Context, session: ClientSession
) -> list[Credit]:
    """Save the back-entries, and return the moved credits under their sign-ups' volunteers."""
    store = context.store
    holders = store.attendance.find_holders((credit.attendance_id for credit in others), session)
    back_entries: dict[str, list[Credit]] = defaultdict(list)  # by sign-up id
    moved = []
    for credit in others:
        row = holders.get(credit.attendance_id)
        if row is None:
            back_entries[credit.sign_up_id].append(credit)
        elif find_interval(row, credit.attendance_id)["checked_in_by"] == BACK_ENTRY:
            back_entries[row["_id"]].append(credit)
        else:
            moved.append(replace(credit, volunteer_id=row["volunteer_id"]))
    rows = {row["_id"]: row for row in holders.values()}
    if unread_ids := back_entries.keys() - rows.keys():
        rows |= store.sign_ups.get_many(unread_ids, session)
    store.credits.save_back_entries(_build_changes(back_entries, rows, context), session)
    return moved


def _is_reversed_or_void(event: Event) -> bool:
    """Return whether a correction removes the attendance, and not only its minutes.

    An overlap or a daily limit can leave a valid attendance with 0 minutes. An event in the history
    may lack ``void``, and then shows a voiding only as a correction to zero.
    """
    data = event["data"]
    if event["type"] != HoursCorrected.type or data["minutes"]:
        return False
    return is_reversal(event) or bool(data.get("void", True))


def _parse_credit(event: Event) -> Credit:
    data = event["data"]
    names = ("attendance_id", "journal_id", "shift_id", "activity_id", "minutes")
    check_in = datetime.fromisoformat(data["check_in_at"])
    check_out = datetime.fromisoformat(data["check_out_at"])
    # Like the hours service, drop the seconds of both times: 9:00:50 to 11:00:10 is 120 minutes.
    attended = check_out.timestamp() // 60 - check_in.timestamp() // 60
    return Credit(
        **{name: data[name] for name in names},
        # After a merge of duplicate profiles, use the profile that earned the credit.
        # ``move_late_sign_ups`` then moves its sign-up to the one that was kept.
        volunteer_id=data.get("merged_from") or data["volunteer_id"],
        check_in_at=check_in,
        check_out_at=check_out,
        stands=not _is_reversed_or_void(event),
        explanation=data["explanation"] if data["minutes"] != attended else None,
        is_withheld="merged_ids" in data if is_reversal(event) else None,
        has_overtime=data.get("has_overtime", False),
        is_back_entry=data.get("is_back_entry", False),
    )


def _build_changes(
    back_entries: Mapping[str, Sequence[Credit]], rows: Mapping[str, SignUp], context: Context
) -> list[Change]:
    """Build one change for each sign-up that lacks a back-entry, or is not among ``rows`` yet."""
    now = context.clock()
    changes = [
        Change(rows[key], fields, now)
        for key, entries in back_entries.items()
        if key in rows and (fields := back_entry_changes(rows[key], entries))
    ]
    unlisted = [entries for key, entries in back_entries.items() if key not in rows]
    if not unlisted:
        return changes
    activities = context.store.activities.get_many({first.activity_id for first, *_ in unlisted})
    people = context.store.people.get_many({first.volunteer_id for first, *_ in unlisted})
    for entries in unlisted:
        first = entries[0]
        row = _new_sign_up(first, activities.get(first.activity_id), people, context)
        if row:
            blank = blank_sign_up(row["_id"], people[first.volunteer_id])
            changes.append(Change(blank, row | back_entry_changes(row, entries), now))
    return changes


def _new_sign_up(
    credit: Credit,
    activity: Activity | None,
    people: Mapping[str, VolunteerReplica],
    context: Context,
) -> SignUp | None:
    """Build a sign-up for a back-entry, or return None if the activity or shift is unknown."""
    shifts: Iterable[Shift] = activity["shifts"] if activity else ()
    shift = next(
        (candidate for candidate in shifts if candidate["shift_id"] == credit.shift_id), None
    )
    if activity is None or shift is None:
        return None
    person = people.get(credit.volunteer_id)
    if person is None:
        raise Hold(f"volunteer {credit.volunteer_id} is not known here yet")
    service_roles = (role for role in shift["roles"] if get_credit_type(role) == SERVICE)
    role = next(service_roles, shift["roles"][0])
    row: SignUp = {
        "_id": credit.sign_up_id,
        **payloads.fields_from_activity(activity, shift, role, context.settings.window),
        **payloads.fields_from_volunteer(person),
        "status": "accepted",
        # The status to return to if the entry is reversed. "cancelled" stands for no sign-up.
        "status_before_back_entry": "cancelled",
        "queue": None,
        "marks": [],
        "signed_up_at": credit.check_in_at,
        "signed_up_by": credit.volunteer_id,
        "reason": None,
        "open": None,
        "intervals": [],
    }
    if activity.get("voided"):  # the back-entry was approved just before the voiding
        row |= voiding_domain.void_sign_up(row, activity, context.clock()).fields
    return row
