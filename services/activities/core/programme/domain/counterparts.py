"""Find the shift or role that corresponds to a given one in another week of its series.

A repeated shift or role stores the id of its original as ``origin``. Without one, a shift is
matched by weekday and time, and a role by name.
"""

from collections.abc import Callable, Hashable, Sequence
from datetime import tzinfo
from typing import TypeVar

from services.activities.core.programme.domain.records import (
    Activity,
    Record,
    Role,
    Shift,
)

Part = TypeVar("Part", Shift, Role)


def find_repeated_shift(
    activity: Activity, shift: Shift, week: Activity, zone: tzinfo
) -> Shift | None:
    """Return the shift of ``week`` that repeats this one: by origin, or by weekday and time."""

    def slot(candidate: Shift) -> Hashable:
        start = candidate["start"].astimezone(zone)
        return start.weekday(), start.time()

    return match_counterparts(activity["shifts"], week["shifts"], get_origin, slot).get(
        shift["shift_id"]
    )


def find_repeated_role(role: Role, shift: Shift) -> Role | None:
    """Return the role of ``shift`` that repeats this one: by origin, or by name."""
    return match_counterparts([role], shift["roles"], get_origin, lambda other: other["name"]).get(
        role["role_id"]
    )


def match_counterparts(
    sources: Sequence[Part], targets: Sequence[Part], *keys: Callable[[Part], Hashable]
) -> dict[str, Part]:
    """Return the target that corresponds to each source shift or role, by the source's id.

    The keys are tried in turn, such as the origin and then the name. A key pairs a source with a
    target only if no other unpaired one has the same value.
    """
    pairs: dict[str, Part] = {}
    for key in keys:
        paired = {*pairs, *map(get_id, pairs.values())}
        targets_by_key = _group([part for part in targets if get_id(part) not in paired], key)
        sources_by_key = _group([part for part in sources if get_id(part) not in paired], key)
        for value, alike in sources_by_key.items():
            candidates = targets_by_key.get(value, [])
            if len(alike) == len(candidates) == 1:
                pairs[get_id(alike[0])] = candidates[0]
    return pairs


def _group(parts: Sequence[Part], key: Callable[[Part], Hashable]) -> dict[Hashable, list[Part]]:
    groups: dict[Hashable, list[Part]] = {}
    for part in parts:
        groups.setdefault(key(part), []).append(part)
    return groups


def get_id(shift_or_role: Record) -> str:
    return str(shift_or_role.get("shift_id") or shift_or_role["role_id"])


def get_origin(shift_or_role: Record) -> str:
    return str(shift_or_role.get("origin") or get_id(shift_or_role))
