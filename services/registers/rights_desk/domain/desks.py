"""Desks, the ties through which a case can exclude a person, and the alerts that desks receive.

An organisation has a desk from its first confirmed appointment. The desk is *staffed* while one
member is an active coordinator of the organisation. A case belongs with the nearest desk, at or
above its organisation, that has a member who is not excluded from it.

A tie lasts until a time, or is ``CURRENT``. An exclusion applies to every tie that had not ended
when the case was recorded, so nobody escapes it by leaving, and joining later is covered too.

A *tie* connects a person with an account of theirs, or with an organisation where they belong or
hold a role. For example, a coordinator who left a village in June is barred from a case of May that
excludes the village, but not from one of July.

A *replica* is this service's copy of a volunteer or organisation. A *path* lists organisation ids
from the root down: "/city/county/town/".
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import pairwise
from typing import Any, Literal, NamedTuple, NotRequired, TypedDict

from shared.refusal import Conflict

CaseRecord = Mapping[str, Any]

CURRENT = datetime.max.replace(tzinfo=UTC)
# The earliest instant: as a start it means "since always", and as a last occurrence "never".
ALWAYS = NEVER = datetime.min.replace(tzinfo=UTC)
Ties = dict[str, datetime]
"""The end of each tie, by the id of the account or organisation."""
Replica = Mapping[str, Any]
_DEPTHS = {"city": 0, "county": 1, "town": 2}


DeliveryStatus = Literal["pending", "sent", "partial", "failed", "off"]
SmsReport = Literal["delivered", "failed", "overdue"]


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

    def handling(self, case: CaseRecord) -> Desk | None:
        """Return the desk that is responsible for a stored case."""
        desk = self.by_id.get(case["organisation_id"])
        return self.nearest(desk.path if desk else case["organisation_path"], case)


class Link(NamedTuple):
    """A period in which a tie to ``source`` was also a tie to ``target``."""

    source: str
    target: str
    since: datetime = ALWAYS
    until: datetime = CURRENT


def deactivated_at(person: Replica) -> datetime:
    """Return when an account was last suspended or left, or ``NEVER``."""
    moment = person.get("deactivated_at")
    return datetime.fromisoformat(moment) if moment else NEVER


def lost_role_at(person: Replica, path: str) -> datetime:
    """Return when the person last ceased to be an active coordinator at ``path``, or ``NEVER``.

    Each of ``role_losses`` names the organisation of the lost role, and in ``remaining_ids`` those
    where the person kept one. A loss does not count if a remaining role also covers the path.
    """
    offices = set(ids_on_path(path))
    losses = (
        datetime.fromisoformat(loss["at"])
        for loss in person.get("role_losses", ())
        if loss["organisation_id"] in offices and offices.isdisjoint(loss["remaining_ids"])
    )
    return max([deactivated_at(person), *losses])


def follow_links(
    start: Iterable[tuple[str, datetime]], links_from: Callable[[str], Iterable[Link]]
) -> Ties:
    """Return these ties and all that they lead to, each with its latest end.

    A link is followed only if it began before the tie ended. Someone who left a village in May gets
    no tie to the town under which it moved in June. The new tie ends when the old tie or the link
    does, whichever is first.
    """
    ties: Ties = {}
    pending = [*start]
    while pending:
        key, until = pending.pop()
        if until > ties.get(key, ALWAYS):
            ties[key] = until
            links = (link for link in links_from(key) if link.since <= until)
            pending += [(link.target, min(until, link.until)) for link in links]
    return ties


def account_links(person: Replica) -> Iterator[Link]:
    """Link an account with those of the same person: merged, once merged, or deleted earlier.

    ``merged_ids`` were merged into this account, and ``merge_chain`` lists those that it was merged
    into. ``former_merges`` were undone. A deleted account does not name its successor, so that link
    is added in both directions here.
    """
    own_id = person["_id"]
    for key in (*person.get("merged_ids", ()), *person.get("merge_chain", ())):
        yield Link(own_id, key)
    for key, until in _ended(person, "former_merges"):
        yield Link(own_id, key, until=until)
    for key in person.get("former_account_ids", ()):
        yield from (Link(own_id, key), Link(key, own_id))


def memberships(person: Replica) -> list[tuple[str, datetime]]:
    """List the organisations where an account belongs or holds a role, or once did."""
    until = CURRENT
    if person.get("status") == "left" and person.get("deactivated_at"):
        until = deactivated_at(person)
    holders = (person, *person.get("roles", ()))
    present = [(holder["organisation_id"], until) for holder in holders]
    return [*present, *_ended(person, "former_organisations")]


def ancestor_links(organisation: Replica) -> Iterator[Link]:
    """Link an organisation to those that are or were above it."""
    own_id = organisation["_id"]
    for state, since, until in _periods(organisation):
        yield from (Link(own_id, key, since, until) for key in ids_on_path(state["path"])[1:])


def successor_links(organisation: Replica, levels: Mapping[str, str]) -> Iterator[Link]:
    """Link the successors of a merged organisation to it, since it lives on in them.

    A successor of a higher level is left out. Excluding a village would otherwise exclude the whole
    town that took over its work.
    """
    for state, since, until in _periods(organisation):
        key = state.get("successor_id") or ""
        if key in levels and _depth(levels[key]) >= _depth(organisation["level"]):
            yield Link(key, organisation["_id"], since, until)


def _periods(organisation: Replica) -> Iterator[tuple[Replica, datetime, datetime]]:
    """Yield each known state with its start and end. The replica itself is the current state."""
    stored = organisation.get("states", {})
    states = [stored[revision] for revision in sorted(stored, key=int)]
    starts = [ALWAYS, *(state["at"] for state in states[1:])]
    for state, (since, until) in zip(states, pairwise([*starts, CURRENT]), strict=False):
        yield state, since, until
    yield organisation, starts[-1], CURRENT


def _depth(level: str) -> int:
    return _DEPTHS.get(level, len(_DEPTHS))


def _ended(person: Replica, field: str) -> list[tuple[str, datetime]]:
    return [(row["id"], datetime.fromisoformat(row["until"])) for row in person.get(field, ())]


class Alert(TypedDict):
    """A row of a case's ``alerts``."""

    desk_id: str
    sent_at: datetime
    acknowledged_by: str | None
    acknowledged_at: datetime | None
    started: NotRequired[int]
    """The number by which events identify this alert; absent, and so 0, in release 0.3."""
    member_ids: NotRequired[list[str]]
    """The members to whom a danger alert was published."""
    is_undelivered: NotRequired[bool]
    """Whether it has been escalated because an SMS failed, or its report is overdue."""


class AlertDelivery(TypedDict):
    """The result of one member's alert on one channel: "sent", "failed" or "off"."""

    case_id: str
    volunteer_id: str
    started: int
    channel: str
    outcome: str
    revision: int
    report: NotRequired[SmsReport | None]
    """The carrier's report. Without one, "sent" only means that the provider accepted it."""


def is_urgent(case: CaseRecord) -> bool:
    """Return whether a danger is ticked, or the law requires an immediate police report."""
    return bool(case.get("dangers") or case.get("reportable"))


def alerts_of(case: CaseRecord) -> dict[str, Alert]:
    return {alert["desk_id"]: alert for alert in case.get("alerts") or ()}


def waiting_desk_ids(case: CaseRecord) -> set[str]:
    return {key for key, alert in alerts_of(case).items() if not alert["acknowledged_at"]}


def results_of(
    alert: Alert, channel: str, deliveries: Iterable[AlertDelivery]
) -> dict[str, AlertDelivery]:
    """Return the known results of an alert on one channel, by member."""
    return {
        row["volunteer_id"]: row
        for row in deliveries
        if row["channel"] == channel
        # A member of two desks gets one message, under the later alert's number. It counts for
        # both.
        and row["started"] >= alert.get("started", 0)
        and row["volunteer_id"] in alert.get("member_ids", ())
    }


def delivery_status(
    alert: Alert, channel: str, deliveries: Iterable[AlertDelivery]
) -> DeliveryStatus:
    """Sum up the results known so far, ignoring members who have none yet.

    "off" means that the channel is not set up, and "partial" that only some results are "sent".
    """
    outcomes = {row["outcome"] for row in results_of(alert, channel, deliveries).values()}
    if "sent" in outcomes:
        return "sent" if len(outcomes) == 1 else "partial"
    if "failed" in outcomes:
        return "failed"
    return "off" if outcomes else "pending"


def sms_report(alert: Alert, deliveries: Iterable[AlertDelivery]) -> SmsReport | None:
    """Sum up the carrier's reports for a desk. It is "delivered" only if every member's was."""
    results = results_of(alert, "sms", deliveries)
    reports = {
        results[key].get("report") if key in results else None
        for key in alert.get("member_ids", ())
    }
    if "overdue" in reports:
        return "overdue"
    if "failed" in reports:
        return "failed"
    return "delivered" if reports == {"delivered"} else None


def newly_undelivered(case: CaseRecord, deliveries: Sequence[AlertDelivery]) -> list[Alert]:
    """Return the unacknowledged alerts with a failed SMS that have not been escalated for it."""
    return [
        alert
        for alert in alerts_of(case).values()
        if not (alert["acknowledged_at"] or alert.get("is_undelivered"))
        and any(row["outcome"] == "failed" for row in results_of(alert, "sms", deliveries).values())
    ]


def is_below_county(desk: Desk) -> bool:
    return desk.level not in ("county", "city")


def up_to_county(chain: Sequence[Desk]) -> Sequence[Desk]:
    """Cut a chain of desks after the county or, if that has no desk, the next one above."""
    ends = (index + 1 for index, desk in enumerate(chain) if not is_below_county(desk))
    return chain[: next(ends, None)]
