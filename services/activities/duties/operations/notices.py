"""Send each person one message about all of her shifts that a command changes."""

from collections import defaultdict
from datetime import datetime
from typing import Literal

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.duties.domain.records import Duty
from services.activities.programme.domain.payloads import format_timestamp
from services.activities.sign_ups.domain.records import SignUp
from shared.contracts.activities_sign_ups import DutyRosterChanged
from shared.storage.outbox import outbox_entry

Effect = Literal["added", "removed", "changed", "clashing", "ineligible"]


class Notices:
    """The changes per person. Their events are written in the command's own transaction."""

    def __init__(self, duty: Duty) -> None:
        self._duty = duty
        self._sign_up_ids: dict[str, str] = {}
        self._shifts: dict[str, dict[Effect, list[dict[str, str]]]] = {}

    def __len__(self) -> int:
        return len(self._shifts)

    def add(self, effect: Effect, row: SignUp, start: datetime, end: datetime) -> None:
        self._sign_up_ids.setdefault(row["volunteer_id"], row["_id"])
        shifts = self._shifts.setdefault(row["volunteer_id"], defaultdict(list))
        period = {"start": format_timestamp(start), "end": format_timestamp(end)}
        shifts[effect].append({"sign_up_id": row["_id"], **period})

    def publish(self, context: Context, session: ClientSession) -> None:
        events = []
        for volunteer_id, shifts in self._shifts.items():
            data: dict[str, object] = {
                "duty_id": self._duty["_id"],
                "activity_title": self._duty["title"],
                "address": self._duty["address"],
                "volunteer_id": volunteer_id,
                **{str(effect): times for effect, times in shifts.items()},
            }
            key = self._sign_up_ids[volunteer_id]
            events.append((key, outbox_entry(DutyRosterChanged, key, data, at=context.clock())))
        context.store.sign_ups.push_events(events, session)
