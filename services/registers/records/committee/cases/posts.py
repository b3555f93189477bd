"""Keep a member's earlier post when she is given another, so that past rosters stay."""

from services.registers.records.committee import domain
from services.registers.records.committee.cases.member_checks import check_not_future
from shared.cases import CaseChange, Record
from shared.time.periods import first_day


def date_post(change: CaseChange) -> None:
    """Update ``former_posts`` and ``post_since`` in an edit. Raises InTheFuture, OutsideOffice."""
    member = change.record
    before = change.before
    former = [*before.get("former_posts", ())]
    stated = member.get("post_since")
    if stated == before.get("post_since"):
        stated = None
    if change.changed_on and not stated and member["post"] != before["post"]:
        stated = first_day(change.changed_on).isoformat()
    check_not_future(change, stated, "post_since")
    if stated and stated >= (before["until"] or "9999"):
        raise domain.OutsideOffice(field="post_since")
    day = stated or (former[-1]["until"] if former else before["since"])
    if member["post"] != before["post"]:
        if not stated and not _is_correction(change):
            day = change.today.isoformat()
        former.append({"post": before["post"], "until": day})
    if former:
        kept = _end_posts_on(day, former, before["since"])
        if kept and kept[-1]["post"] == member["post"]:  # the change is taken back
            kept.pop()
        member["former_posts"] = kept
        member["post_since"] = kept[-1]["until"] if kept else None


def _is_correction(change: CaseChange) -> bool:
    """Check whether she was entered only today or is out of office, so that no post is new."""
    entered_on = change.before["at"].astimezone(change.context.zone).date()
    return entered_on == change.today or bool(change.before["until"])


def _end_posts_on(day: str, posts: list[Record], since: str) -> list[Record]:
    """Let the last post end on ``day``, and drop those that are left without a day of their own."""
    kept: list[Record] = []
    for row in [*posts[:-1], {**posts[-1], "until": day}]:
        until = min(row["until"], day)
        if until > (kept[-1]["until"] if kept else since):
            kept.append({"post": row["post"], "until": until})
    return kept
