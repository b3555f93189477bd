"""Track the staff who recorded an attendance, and the witnesses on whose word it rests.

``recorded_by`` names only the last member of staff who changed an attendance. The *recorders*
outlast later changes. If Li ticks someone in and Wang ends the activity, Li recorded the arrival
and Wang the departure. Recorders may not decide an objection to the hours.

The *witnesses* (shared/witnesses.py) differ in two ways. A scan has one too, such as whoever showed
the code. And the witness of an approved correction is its approver, whoever submitted it.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import datetime

from services.activities.core.sign_ups.domain.records import (
    EarlierTestimony,
    Interval,
    OpenCheckIn,
    SignUp,
    Witnesses,
)
from shared.witnesses import OwnWord, Period, Testimony, find_own_word

_METHODS_OF_STAFF = ("roll_call", "walk_in", "offline", "correction")


def arrival_recorders(interval: Interval) -> list[str]:
    if "arrival_recorded_by" in interval:
        return interval["arrival_recorded_by"]
    return _presumed_recorders(interval, interval["checked_in_by"])


def departure_recorders(interval: Interval) -> list[str]:
    if "departure_recorded_by" in interval:
        return interval["departure_recorded_by"]
    return _presumed_recorders(interval, interval["checked_out_by"])


def _presumed_recorders(interval: Interval, method: str) -> list[str]:
    """Return the recorder of a time that has no list of recorders, such as a scan."""
    recorder = interval["recorded_by"]
    return [recorder] if recorder and method in _METHODS_OF_STAFF else []


def with_recorders(
    interval: Interval, arrival: Iterable[str | None], departure: Iterable[str | None]
) -> Interval:
    """Return a copy with these recorders. It stores no empty list."""
    changed = interval.copy()
    changed.pop("arrival_recorded_by", None)
    changed.pop("departure_recorded_by", None)
    if arrival_ids := _distinct(arrival):
        changed["arrival_recorded_by"] = arrival_ids
    if departure_ids := _distinct(departure):
        changed["departure_recorded_by"] = departure_ids
    return changed


def _distinct(ids: Iterable[str | None]) -> list[str]:
    return list(dict.fromkeys(key for key in ids if key))


def all_recorders(interval: Interval) -> list[str]:
    """Return everyone who recorded a part of the attendance, its last recorder first."""
    arrival = arrival_recorders(interval)
    departure = departure_recorders(interval)
    return _distinct([interval["recorded_by"], *arrival, *departure])


def list_presenters(row: SignUp, screen: int, at: datetime) -> list[str]:
    """Return who may have shown the code that the volunteer used ``at`` this time.

    A QR code numbers its ``screen``: 2 is that of the shift's second presenter. The six digits are
    the same on every screen. They have the number 0, and rest on all who had shown them.
    """
    presenters = row.get("code_presenters", [])
    if 0 < screen <= len(presenters):
        return [presenters[screen - 1]["volunteer_id"]]
    return [presenter["volunteer_id"] for presenter in presenters if presenter["since"] <= at]


def list_arrival_witnesses(row: SignUp, opened: OpenCheckIn) -> list[str]:
    """Return the witnesses of an open check-in.

    A check-in does not read the sign-up, so the presenter of its code is looked up only here.
    """
    if "witness_ids" in opened:
        return opened["witness_ids"]
    if opened["recorded_by"]:
        return [opened["recorded_by"]]
    return list_presenters(row, opened.get("screen", 0), opened["at"])


def get_witnesses(interval: Interval) -> Witnesses:
    """Return an interval's witnesses. Those of one that names none are its recorders."""
    if "witnesses" in interval:
        return interval["witnesses"]
    departure = _distinct([*departure_recorders(interval), interval["recorded_by"]])
    return {"arrival": arrival_recorders(interval), "departure": departure, "earlier": []}


def list_witness_ids(interval: Interval) -> list[str]:
    """Return the witnesses of the interval's present times."""
    witnesses = get_witnesses(interval)
    return _distinct([*witnesses["arrival"], *witnesses["departure"]])


def add_arrival_witnesses(interval: Interval, witness_ids: Iterable[str]) -> Interval:
    witnesses = get_witnesses(interval).copy()
    witnesses["arrival"] = _distinct([*witnesses["arrival"], *witness_ids])
    return {**interval, "witnesses": witnesses}


def add_witness_to_all(interval: Interval, witness_id: str) -> Interval:
    """Return the interval with no testimony that holds without this witness."""
    revised = add_arrival_witnesses(interval, [witness_id])
    revised["witnesses"]["earlier"] = [
        {**testimony, "witness_ids": _distinct([*testimony["witness_ids"], witness_id])}
        for testimony in revised["witnesses"]["earlier"]
    ]
    return revised


def with_corrected_witnesses(
    before: Interval, after: Interval, witness_ids: Sequence[str], *, is_restored: bool
) -> Interval:
    """Return ``after``, with these witnesses for whatever the correction changed.

    If 9:00–10:00 becomes 9:30–13:00, the earlier witnesses still vouch for 9:30–10:00.

    An attendance that was voided or reversed, and ``is_restored``, counts again only on the word of
    these witnesses. So they join every testimony, as the restorer of a voided activity does.
    """
    witnesses = get_witnesses(before).copy()
    if before["check_in_at"] != after["check_in_at"]:
        witnesses["arrival"] = [*witness_ids]
    if before["check_out_at"] != after["check_out_at"]:
        witnesses["departure"] = [*witness_ids]
    if _period_of(before) != _period_of(after):
        witnesses["earlier"] = list_standing_testimonies(before, _period_of(after))
    corrected: Interval = {**after, "witnesses": witnesses}
    if is_restored:
        for witness_id in witness_ids:
            corrected = add_witness_to_all(corrected, witness_id)
    return corrected


def list_standing_testimonies(interval: Interval, kept: Period) -> list[EarlierTestimony]:
    """Return all of an interval's testimonies, cut down to the period that a correction keeps.

    One that keeps no minute stays in the list. It tells the ledger that an earlier revision may
    have a credit, which this one must replace.
    """

    def clip(moment: datetime) -> datetime:
        return min(max(moment, kept.start), kept.end)

    current, earlier = _list_testimonies(interval)
    return [
        {"start": clip(period.start), "end": clip(period.end), "witness_ids": [*witness_ids]}
        for period, witness_ids in (*earlier, current)
    ]


def find_own_word_in(interval: Interval, profile_ids: Collection[str]) -> OwnWord | None:
    """Return what the ledger finds about the interval of a volunteer with these profiles."""
    if interval["void"]:
        return None
    current, earlier = _list_testimonies(interval)
    return find_own_word(current, earlier, profile_ids.__contains__)


def _list_testimonies(interval: Interval) -> tuple[Testimony, list[Testimony]]:
    """Return the testimony for the present times, and the earlier ones."""
    earlier = [
        Testimony(Period(row["start"], row["end"]), row["witness_ids"])
        for row in get_witnesses(interval)["earlier"]
    ]
    return Testimony(_period_of(interval), list_witness_ids(interval)), earlier


def _period_of(interval: Interval) -> Period:
    return Period(interval["check_in_at"], interval["check_out_at"])
