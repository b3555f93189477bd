"""Desks, their members, and the desk that is responsible for a case.

An organisation has a desk from its first confirmed appointment. The desk is staffed while one
member is an active coordinator of the organisation. A case belongs with the nearest desk, at or
above its organisation, that has a member who is not excluded from it.

A ``path`` lists organisation ids from the root down: "/city/county/town/".
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from shared.refusal import Conflict

CaseRecord = Mapping[str, Any]


class NoDesk(Conflict):
    """Raised when nobody could read a case, because no desk is staffed or all are excluded."""

    zh = "未保存：本级和上级妇联目前都没有能办理此事的权益岗成员。请拨打12338，有危险请拨打110。"
    en = (
        "Not saved: no desk member at this level or above could handle this. "
        "Call 12338, or 110 if anyone is in danger."
    )


def ids_on_path(path: str) -> list[str]:
    """Return the organisation at ``path`` and those above it, nearest first."""
    return [key for key in reversed(path.split("/")) if key]


@dataclass(frozen=True, slots=True)
class Person:
    """A person, with everything by which a case can exclude them."""

    id: str
    name: str
    is_active: bool
    record_ids: frozenset[str]
    """The person's own id, and those of their merged duplicates and earlier accounts."""
    organisation_ids: frozenset[str]
    """The organisations where they belong, hold a role or sit on the desk, and those above."""
    coordinator_of: frozenset[str]
    former_ties: frozenset[tuple[str, datetime]] = frozenset()
    """The accounts and organisations that were once among the above, and until when."""
    deactivated_at: datetime | None = None

    def can_serve(self, path: str) -> bool:
        return self.is_active and not self.coordinator_of.isdisjoint(ids_on_path(path))

    def is_excluded(self, case: CaseRecord) -> bool:
        excluded = excluded_ids(case)
        return not (self.record_ids | self.organisation_ids).isdisjoint(excluded) or any(
            key in excluded and case["at"] <= until for key, until in self.former_ties
        )


def excluded_ids(case: CaseRecord) -> set[str]:
    """Return the people and organisations that must not know of a case."""
    people = {row["person_id"] for row in case.get("excluded_people") or ()}
    organisations = {row["organisation_id"] for row in case.get("excluded_organisations") or ()}
    return people | organisations


def is_named_in(name: str, text: str) -> bool:
    """Return whether a text contains a name, ignoring case and spaces."""
    name, text = ("".join(value.split()).casefold() for value in (name, text))
    return bool(name) and name in text


@dataclass(frozen=True, slots=True)
class Desk:
    """An organisation's desk, under the organisation's id."""

    id: str
    name: str
    level: str
    path: str
    members: tuple[Person, ...]
    """The members who can serve now: the head first, then by length of service."""
    phone: str = ""
    hours: str = ""
    """The public telephone number and staffed hours, if a member has entered them."""
    renew_phone_on: str = ""
    """If the number was dropped with a departed member: the seat on which to enter a new one."""

    def eligible_ids(self, case: CaseRecord | None = None) -> list[str]:
        """Return the members who are not excluded from the case. The first acts as head."""
        return [member.id for member in self.members if not member.is_excluded(case or {})]


class DeskTree:
    """A snapshot of all desks, including those that are no longer staffed."""

    def __init__(self, desks: Iterable[Desk]) -> None:
        self.by_id = {desk.id: desk for desk in sorted(desks, key=lambda desk: desk.path)}

    @property
    def staffed(self) -> list[Desk]:
        return [desk for desk in self.by_id.values() if desk.members]

    def of_member(self, person_id: str) -> list[Desk]:
        return [desk for desk in self.staffed if person_id in (row.id for row in desk.members)]

    def chain(self, path: str, case: CaseRecord | None = None) -> list[Desk]:
        """Return the desks at and above ``path`` that have an eligible member, nearest first."""
        desks = (self.by_id[key] for key in ids_on_path(path) if key in self.by_id)
        return [desk for desk in desks if desk.eligible_ids(case)]

    def nearest(self, path: str, case: CaseRecord | None = None) -> Desk | None:
        return next(iter(self.chain(path, case)), None)

    def above(self, desk: Desk, case: CaseRecord | None = None) -> Desk | None:
        return self.nearest(desk.path.removesuffix(f"{desk.id}/"), case)

    def below(self, desks: Sequence[Desk]) -> list[Desk]:
        """Return the desks whose next staffed desk above is one of ``desks``."""
        return [desk for desk in self.by_id.values() if self.above(desk) in desks]

    def with_inherited(self, desks: Sequence[Desk]) -> list[Desk]:
        """Return ``desks``, and the empty desks below whose cases they have inherited."""
        return [*desks, *(desk for desk in self.below(desks) if not desk.members)]

    def handling(self, case: CaseRecord) -> Desk | None:
        """Return the desk that is responsible for a stored case."""
        desk = self.by_id.get(case["organisation_id"])
        return self.nearest(desk.path if desk else case["organisation_path"], case)


def is_below_county(desk: Desk) -> bool:
    return desk.level not in ("county", "city")


def up_to_county(chain: Sequence[Desk]) -> Sequence[Desk]:
    """Cut a chain of desks after the county or, if that has no desk, the next one above."""
    ends = (index + 1 for index, desk in enumerate(chain) if not is_below_county(desk))
    return chain[: next(ends, None)]
