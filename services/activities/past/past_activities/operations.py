"""Log a past activity that was never published, so that it counts in registers and reports."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, tzinfo
from typing import Any

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.activities.context import Context
from services.activities.core.closing.operations.archive import prepare_photos
from services.activities.core.programme.domain.natures import LEARNER_ROLE
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.domain.role_credits import TRAINING
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.publishing.operations.drafts import (
    DraftActivity,
    build_draft,
    with_draft_defaults,
)
from services.activities.on_site.add_people.operations.lines import PersonLine
from services.activities.past.back_entries.domain.lines import VOLUNTEER_ROLE, Line
from services.activities.past.back_entries.operations.naming import WrittenLine
from services.activities.past.back_entries.operations.trainees import Trainees
from shared.contracts.activities import ActivityClosed
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.storage.mongo import Document

_VOLUNTEERS = {"name": VOLUNTEER_ROLE, "places": 0}
_TRAINEES = {"name": LEARNER_ROLE, "places": 0, "gives": TRAINING}
_MAX_CLASS_DAYS = 60


class NotHeldYet(Invalid):
    zh = "只能补录已经结束的活动。尚未举办的，请用“发布活动”。"
    en = "You can only log an activity that has ended. To plan one, use New activity."


class ClassTooLong(Invalid):
    zh = "一期培训最多{days}天，请核对最后一天。"
    en = "A class can last up to {days} days. Check the last day."


@dataclass(frozen=True, slots=True)
class LogPastActivity:
    """A past activity to log.

    ``results`` holds ``guests`` (people reached), ``goods`` (quantities by name) and ``fen``
    (money, in 0.01 yuan). Set ``closed`` to False to allow adding photos later.

    With ``is_training`` it becomes a course with a lesson on each of its days, whose ``guests``
    are the learners who are not named.
    """

    fields: Mapping[str, Any]
    start: datetime
    end: datetime
    results: Mapping[str, Any]
    summary: str
    by: Identity
    closed: bool = True
    photos: Sequence[bytes] = ()
    is_training: bool = False


class PastActivity:
    """A past activity that is checked but not stored, so that a batch can be stored with it.

    Raises NotHeldYet, ClassTooLong, the errors of draft_activity and those of prepare_photos.
    """

    def __init__(self, message: LogPastActivity, context: Context) -> None:
        self._context = context
        if message.end > context.clock():
            raise NotHeldYet(field="end")
        roles = [_VOLUNTEERS]
        periods = [(message.start, message.end)]
        if message.is_training:
            roles = [_VOLUNTEERS, _TRAINEES]
            periods = _split_into_days(message.start, message.end, context.zone)
        shifts = [{"start": start, "end": end, "roles": roles} for start, end in periods]
        draft = DraftActivity({**message.fields, "shifts": shifts}, message.by)
        results: ActivityChanges = {"results": dict(message.results), "summary": message.summary}
        status = "closed" if message.closed else "ended"
        self.activity = build_draft(with_draft_defaults(draft, context), context)
        self.activity |= {"status": status, "ended_at": message.end, **results}
        self._photos = prepare_photos(self.activity["_id"], message.photos, message.by, context)
        self._staged: list[Document] = []
        self.trainees: Trainees | None = None

    def stage_photos(self) -> None:
        """Store the photos' files, which are too large for a transaction. Call it before one."""
        self._staged = [self._context.store.photos.stage(photo) for photo in self._photos]

    def insert(self, session: ClientSession) -> None:
        store = self._context.store
        is_closed = self.activity["status"] == "closed"
        announcement = Announcement(ActivityClosed) if is_closed else Announcement.of_changes()
        store.activities.insert(self.activity, announcement, session)
        for photo in self._staged:
            store.photos.link(photo, session)
        if self.trainees:
            self.trainees.insert(session)

    def store_alone(self) -> Activity:
        """Store and return the activity, without a batch. A retry returns the original."""
        store = self._context.store
        self.stage_photos()
        try:
            store.transaction(self.insert)
        except DuplicateKeyError:
            return store.activities.require(self.activity["_id"])
        return self.activity


def _split_into_days(
    start: datetime, end: datetime, zone: tzinfo
) -> list[tuple[datetime, datetime]]:
    """Return each day's start and end. A night that ends before it began is one period."""
    first = start.astimezone(zone)
    last = end.astimezone(zone)
    count = (last.date() - first.date()).days + 1
    if count < 2 or last.time() <= first.time():
        return [(start, end)]
    if count > _MAX_CLASS_DAYS:
        raise ClassTooLong(field="end", days=_MAX_CLASS_DAYS)
    first_end = datetime.combine(first.date(), last.time(), zone)
    offsets = (timedelta(days=number) for number in range(count))
    return [((first + day).astimezone(UTC), (first_end + day).astimezone(UTC)) for day in offsets]


def log_past_activity(
    message: LogPastActivity, trainee_ids: Sequence[str], context: Context
) -> Activity:
    """Store and return the activity with its trainees. Raises the first trainee's refusal too."""
    past = PastActivity(message, context)
    shift_id = past.activity["shifts"][0]["shift_id"]
    lines = [
        WrittenLine(
            Line(f"trainee_ids.{index}", shift_id, ""),
            PersonLine(volunteer_id=key, is_literal=True),
        )
        for index, key in enumerate(trainee_ids)
    ]
    if lines:
        reason = message.by.alone_reason or ""
        past.trainees = Trainees(lines, past.activity, message.by, context, reason=reason)
        for field, problem in past.trainees.find_problems().items():
            problem.reason.field = field
            raise problem.reason
    return past.store_alone()
