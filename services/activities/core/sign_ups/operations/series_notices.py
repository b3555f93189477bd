"""Send a volunteer one message when the same thing happens to several dates or lessons."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace

from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import required
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.programme.store.series import series_of
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.changes import Change, Notice
from services.activities.store import Store

_SAME_FIELDS = ("volunteer_id", "merged_from", "status", "activity_title", "role", "address")
_ALREADY_COMBINED = frozenset({"summarised", "lessons", "dates"})


def combine_notices(changes: Sequence[Change]) -> list[Change]:
    """Let the first date's notice list the other dates. Save the result in one transaction."""
    groups: defaultdict[str, list[Change]] = defaultdict(list)
    for change in sorted(changes, key=lambda change: change.after["start"]):
        if (notice := change.notice) and _ALREADY_COMBINED.isdisjoint(notice.extra):
            extra = sorted({**notice.extra, "withdraw_until": None}.items())
            content = notice.contract.type, extra, [*map(change.after.get, _SAME_FIELDS)]
            groups[repr(content)].append(change)
    combined: dict[str, Change] = {}
    for first, *others in groups.values():
        is_series = any(other.row["activity_id"] != first.row["activity_id"] for other in others)
        if is_series or (others and get_credit_type(first.row) == TRAINING):
            dates = [_date_of(other.after) for other in others]
            combined[first.row["_id"]] = _with_data(first, other_dates=dates)
            combined |= {other.row["_id"]: _with_data(other, summarised=True) for other in others}
    return [combined.get(change.row["_id"], change) for change in changes]


def group_by_series(rows: Sequence[SignUp], store: Store) -> Iterable[list[str]]:
    """Group sign-up ids by volunteer and series. Each run of a course is a group of its own."""
    activities = store.activities.get_many({row["activity_id"] for row in rows}) if rows else {}
    ids: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    for row in rows:
        activity = activities[row["activity_id"]]
        group_id = activity["_id"] if lessons(activity) else series_of(activity)
        ids[row["volunteer_id"], group_id].append(row["_id"])
    return ids.values()


def _date_of(row: SignUp) -> dict[str, str]:
    period = {"start": format_timestamp(row["start"]), "end": format_timestamp(row["end"])}
    return {"sign_up_id": row["_id"], **period}


def _with_data(change: Change, **extra: object) -> Change:
    notice = required(change.notice)
    return replace(change, notice=Notice(notice.contract, {**notice.extra, **extra}))
