"""Send each person one message about all of her shifts that a command changes.

The event lists her shifts by effect. "clashing" means that the shift now overlaps another of hers,
and "ineligible" that she no longer meets its requirements. One shift can be in several lists.
"""

from collections import defaultdict
from typing import Literal, NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.sign_ups.domain.edit_effects import get_cancellation
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.staffing.duties.domain.records import Duty
from shared.contracts.activities_sign_ups import DutyRosterChanged
from shared.json_types import JsonDict
from shared.language.stored_texts import DUTY_CHANGED
from shared.storage.outbox import outbox_entry

Effect = Literal["added", "removed", "changed", "clashing", "ineligible"]


class _Item(NamedTuple):
    effect: Effect
    sign_up_id: str
    day: Activity
    shift: Shift


class Notices:
    """The changes per person. Their events are written in the command's own transaction."""

    def __init__(self, duty: Duty) -> None:
        self._duty = duty
        self._items: dict[str, list[_Item]] = defaultdict(list)

    def __len__(self) -> int:
        return len(self._items)

    def add(self, effect: Effect, row: SignUp, day: Activity, shift: Shift) -> None:
        self._items[row["volunteer_id"]].append(_Item(effect, row["_id"], day, shift))

    def publish(self, context: Context, session: ClientSession) -> None:
        events = []
        for volunteer_id, items in self._items.items():
            key = items[0].sign_up_id  # the event goes into this sign-up's outbox
            data = {"duty_id": self._duty["_id"], "volunteer_id": volunteer_id}
            data |= self._describe(items)
            events.append((key, outbox_entry(DutyRosterChanged, key, data, at=context.clock())))
        context.store.sign_ups.push_events(events, session)

    def _describe(self, items: list[_Item]) -> JsonDict:
        """Build one person's event data, with her shifts listed by effect.

        The title and address are those that her days share, or else the duty's. If the addresses
        differ, each shift that she still has also states its own.
        """
        going = [item for item in items if item.effect != "removed"]
        addresses = {item.day["address"] for item in going}
        titles = {item.day["title"] for item in items}
        data: JsonDict = {
            "activity_title": min(titles) if len(titles) == 1 else self._duty["title"],
            "address": min(addresses) if len(addresses) == 1 else self._duty["address"],
        }
        for item in items:
            shift = {
                "sign_up_id": item.sign_up_id,
                "start": format_timestamp(item.shift["start"]),
                "end": format_timestamp(item.shift["end"]),
            }
            if len(addresses) > 1 and item.effect != "removed":
                shift["address"] = item.day["address"]
            data.setdefault(item.effect, []).append(shift)
        reasons = {_find_reason(item) for item in items}
        if len(reasons) == 1 and (reason := reasons.pop()):
            data["reason"] = reason
        return data


def _find_reason(item: _Item) -> str | None:
    """Return why a shift was cancelled, unless that says no more than the message does."""
    cancellation = get_cancellation(item.day, item.shift)
    # A cancellation is (reason, time). DUTY_CHANGED is the standard reason after any edit.
    return cancellation[0] if cancellation and cancellation[0] != DUTY_CHANGED else None
