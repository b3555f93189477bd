"""Sign up for, or cancel, many dates of a weekly series in one transaction.

Each date has its own outcome. A person gets one notification per resulting status.

A *date* is the same shift in one week of the series. If one of four dates clashes with another
shift, its error is remembered, the transaction is aborted, and a new one books the other three.
"""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import counterparts
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, Role, Shift
from services.activities.core.programme.store.series import series_of
from services.activities.core.programme.store.shown_texts import clean_form
from services.activities.core.sign_ups.domain import (
    agreements,
    eligibility,
    families,
    questions,
    rules,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.terminations import (
    VOLUNTEER,
    Termination,
    is_restorable,
)
from services.activities.core.sign_ups.operations.preparation import prepare_sign_ups
from services.activities.core.sign_ups.operations.sign_up import (
    add_new_children,
    get_shift_activity,
    promote_and_reload,
    save_prepared,
)
from services.activities.core.sign_ups.operations.sign_up_request import (
    SignUpRequest,
    UnsavedSignUp,
)
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.withdrawal import (
    check_deadline,
    give_up,
    list_party,
    release,
)
from services.activities.core.sign_ups.store.bookings import Bookings
from shared.ids import id_from
from shared.refusal import Conflict, Invalid, Refusal
from shared.storage.repeats import is_retry

MAX_DATES = 53


class NotInSeries(Invalid):
    zh = "所选日期中有已开始、已取消或不属于本系列的场次，请重新选择。"
    en = "A date you chose has started, is cancelled or is not in this series. Choose again."


class TooManyDates(Invalid):
    zh = "一次最多报名{limit}个日期。"
    en = "Choose at most {limit} dates at a time."


@dataclass(frozen=True, slots=True)
class SeriesDate:
    activity: Activity
    shift: Shift


@dataclass(frozen=True, slots=True)
class DateOutcome:
    """The volunteer's sign-up for one date, or the reason why nothing changed."""

    shift_id: str
    start: datetime
    sign_up: SignUp | None = None
    refusal: Refusal | None = None


class _DateRefused(Exception):
    """Aborts the transaction, which may hold part of the refused date's writes."""


def list_dates(activity: Activity, shift: Shift, context: Context) -> list[SeriesDate]:
    """Return the shift and its repeats in later weeks that are published and have not started."""
    return [
        date
        for date in _list_repeats(activity, shift, context)
        if date.activity["status"] == "published" and date.shift["cancelled"] is None
    ]


def _list_repeats(activity: Activity, shift: Shift, context: Context) -> list[SeriesDate]:
    """Return the shift and its repeats in later weeks that have not started, even if cancelled."""
    series = context.store.series
    now = context.clock()
    return [
        SeriesDate(week, repeat)
        for week in series.list_activities(series_of(activity), activity["starts_at"])
        if (repeat := counterparts.find_repeated_shift(activity, shift, week, context.zone))
        and repeat["start"] > now
    ]


def has_later_dates(row: SignUp, activity: Activity, context: Context) -> bool:
    """Return whether an active sign-up's volunteer has, or could get back, a later repeat."""
    if row["status"] not in rules.ACTIVE_STATUSES:
        return False
    dates = _list_repeats(activity, find_shift(activity, row["shift_id"]), context)
    later = {id_from(date.shift["shift_id"], row["volunteer_id"]) for date in dates} - {row["_id"]}
    return bool(later) and any(
        other["status"] in rules.ACTIVE_STATUSES or is_restorable(other)
        for other in context.store.sign_ups.get_many(later).values()
    )


def sign_up_for_series(
    message: SignUpRequest, shift_ids: Collection[str] | None, *, context: Context
) -> list[DateOutcome]:
    """Sign up for the shift and its later repeats, or only for those in ``shift_ids``.

    Raises NotInSeries, TooManyDates, and the first date's refusal if no date can be booked.
    """
    activity = get_shift_activity(message.shift_id, context.store)
    shift = find_shift(activity, message.shift_id)
    role = eligibility.choose_role(shift, message.role_id)
    families.check_not_course(role)
    form = questions.get_form(activity)
    shown = clean_form(form, context.store.database, context.today)
    questions.validate_responses(shown, message.responses.as_shown(form, shown))
    version = message.agreement_version
    accepted_text = None if version is None else agreements.require_current(activity, version).text
    dates = _choose_dates(activity, shift, shift_ids, context)
    # By shift id, like ``dates``. It is outside ``work`` so that it survives an aborted round.
    refusals: dict[str, Refusal] = {}

    def work(session: ClientSession) -> list[SignUp]:
        sign_up_ids = [id_from(key, message.volunteer_id) for key in dates]
        rows = [*filter(is_retry, context.store.sign_ups.list_by_ids(sign_up_ids, session))]
        skipped = {*refusals, *(row["shift_id"] for row in rows)}
        # Create the profiles of newly named children only if a date is left to book.
        family = add_new_children(message, context, session) if dates.keys() - skipped else message
        unsaved: list[UnsavedSignUp] = []
        bookings = Bookings(context.store, session)
        refused_before = len(refusals)
        for key, date in dates.items():
            if key not in skipped:
                try:
                    request = _request_for(date, role, family, accepted_text)
                    unsaved += prepare_sign_ups(request, context, bookings)
                except (Conflict, Invalid) as refusal:
                    refusals[key] = refusal
        if len(refusals) > refused_before:
            raise _DateRefused
        rows += _save_dates(unsaved, context, bookings)
        bookings.flush()
        return rows

    while True:  # each further round has fewer dates
        try:
            saved = context.store.transaction(work, lock_key=message.shift_id)
            break
        except _DateRefused:
            continue
    if not saved:
        raise next(iter(refusals.values()), eligibility.NotOpen())
    own = {
        row["shift_id"]: promote_and_reload(row, context)
        for row in saved
        if row["volunteer_id"] == message.volunteer_id
    }
    return [
        DateOutcome(key, date.shift["start"], own.get(key), refusals.get(key))
        for key, date in dates.items()
    ]


def _choose_dates(
    activity: Activity, shift: Shift, shift_ids: Collection[str] | None, context: Context
) -> dict[str, SeriesDate]:
    dates = {date.shift["shift_id"]: date for date in list_dates(activity, shift, context)}
    if shift_ids is not None:
        if not dates.keys() >= set(shift_ids):
            raise NotInSeries(field="shift_ids")
        dates = {key: date for key, date in dates.items() if key in shift_ids}
    if len(dates) > MAX_DATES:
        raise TooManyDates(field="shift_ids", limit=MAX_DATES)
    return dates


def _request_for(
    date: SeriesDate, role: Role, message: SignUpRequest, accepted_text: str | None
) -> SignUpRequest:
    """Adapt the request to a date. It accepts that date's agreement only if it has this text."""
    agreement = agreements.get_agreement(date.activity)
    repeat = counterparts.find_repeated_role(role, date.shift)
    if repeat is None:
        raise eligibility.UnknownRole()
    families.check_not_course(repeat)
    return replace(
        message,
        shift_id=date.shift["shift_id"],
        role_id=repeat["role_id"],
        agreement_version=agreement.version
        if agreement and agreement.text == accepted_text
        else None,
        responses=message.responses.limited_to(questions.get_form(date.activity)),
    )


def _save_dates(
    unsaved: Sequence[UnsavedSignUp], context: Context, bookings: Bookings
) -> list[SignUp]:
    """Save the sign-ups, with an event for each person's first date of each status."""
    keys = [(pending.row["volunteer_id"], pending.row["status"]) for pending in unsaved]
    counts = Counter(keys)
    rows = []
    for key, pending in zip(keys, unsaved, strict=True):
        dates = counts.pop(key, 0)  # 0 after the first, which sends no message
        if dates > 1:
            pending.extra["dates"] = dates
        lessons = 1 if dates else 0  # 0 sends no message
        rows.append(save_prepared(pending, lessons, context, bookings))
    return rows


def leave_series(shift_id: str, volunteer_id: str, *, context: Context) -> list[DateOutcome]:
    """Cancel the sign-ups for a shift and its later repeats, except those past their deadline.

    Cancelled dates are given up too, so reinstating them does not bring the volunteer back.
    Raises NoSuchShift, NotLive, or the first date's refusal if none can be cancelled.
    """
    activity = get_shift_activity(shift_id, context.store)
    dates = _list_repeats(activity, find_shift(activity, shift_id), context)
    weeks = {id_from(date.shift["shift_id"], volunteer_id): date.activity for date in dates}

    def work(session: ClientSession) -> list[DateOutcome]:
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        rows = context.store.sign_ups.list_by_ids(weeks, session)
        ended = {row["_id"]: row for row in rows if is_retry(row)}
        cancellable = []
        refusals = {}
        for row in rows:
            if row["status"] in rules.ACTIVE_STATUSES and row["_id"] not in ended:
                try:
                    check_deadline(row, weeks[row["_id"]], transaction, context.zone)
                    cancellable.append(row)
                except Conflict as refusal:
                    refusals[row["_id"]] = refusal
        restorable = [row for row in rows if is_restorable(row)]
        ended |= {row["_id"]: row for row in give_up(restorable, VOLUNTEER, transaction)}
        if not ended and not cancellable:
            raise next(iter(refusals.values()), rules.NotLive())
        parties = [
            frozenset(member["volunteer_id"] for member in family)
            for family in (list_party(row, context.store, session) for row in cancellable)
        ]
        counts = Counter(parties)  # one notification for all dates with the same people
        for row, party in zip(cancellable, parties, strict=True):
            # ``pop`` gives the party's first date the full count, and later ones 0 for no message.
            termination = Termination("withdrawn", VOLUNTEER, dates=counts.pop(party, 0))
            [ended[row["_id"]]] = release([row], termination, transaction)
        return [
            DateOutcome(row["shift_id"], row["start"], ended.get(key), refusals.get(key))
            for row in rows
            if (key := row["_id"]) in ended or key in refusals
        ]

    return context.store.transaction(work)
