"""Waive a two-person safeguard where nobody else could decide, and log the decision.

For example, a coordinator may not approve her own hours. The operation passes that error to
``waive``, which raises it if a colleague could decide, and otherwise returns a ``Waiver``.
``decide_alone`` then logs the request's ``alone_reason``. If the request has none, it raises the
same error with an offer to give one. A decision ``for_others``, such as approving a volunteer's
hours that the coordinator entered, is logged without a reason.

Removing a colleague must gain her nothing, so a decision that benefits her also waits for seven
days after one has gone. A decision for others does not.
"""

from collections.abc import Collection, Iterator
from datetime import datetime, timedelta
from typing import NamedTuple, Protocol, TypedDict
from zoneinfo import ZoneInfo

from pymongo.client_session import ClientSession

from shared.parsing.identity_numbers import redact
from shared.parsing.text import clean_text
from shared.refusal import Invalid, Refusal
from shared.security.auth import ALONE_REASON, Identity
from shared.sole_decisions.staff import Staff
from shared.sole_decisions.store import SoleDecisions
from shared.storage.mongo import Db
from shared.storage.subtrees import in_subtrees
from shared.time.clock import Clock

WAITING_PERIOD = timedelta(days=7)
"""How long a colleague still counts after a suspension or the loss of the role."""
_TREE_BATCH = 10_000
_MAX_REASON_LENGTH = 500
_REASON_LENGTHS = range(2, _MAX_REASON_LENGTH + 1)
_OFFER = (
    f"目前没有其他人可以办理，您可以填写理由（{ALONE_REASON}）后单独办理。",
    f" As nobody else can at present, you may decide alone by giving a reason ({ALONE_REASON}).",
)


class AloneReasonInvalid(Invalid):
    zh = "请填写理由，2至500个字。"
    en = "Enter a reason of 2 to 500 characters."
    can_decide_alone = True


class OfficeStore(Protocol):
    @property
    def database(self) -> Db: ...

    @property
    def staff(self) -> Staff: ...


class Office(Protocol):
    """The part of a service's context that waivers need."""

    @property
    def store(self) -> OfficeStore: ...

    @property
    def clock(self) -> Clock: ...

    @property
    def zone(self) -> ZoneInfo: ...


class Waiver(NamedTuple):
    """The finding that only ``by`` can decide a matter that ``refusal`` would bar them from."""

    refusal: Refusal
    by: Identity
    organisation_id: str
    office: Office
    needs_reason: bool = True


class Colleagues(NamedTuple):
    """An actor's present and recent colleagues around one organisation."""

    local_ids: list[str]
    """The colleagues at or below the organisation, and those who took over its records."""
    waiting_ends: datetime | None
    """When the actor could act alone, had she removed them all. None if she has no colleague."""


class AloneFlag(TypedDict, total=False):
    """The field that marks a stored decision. Its reason is in the log."""

    decided_alone: bool


def waive(
    refusal: Refusal,
    by: Identity,
    path: str,
    office: Office,
    *,
    for_others: bool = False,
    must_wait: bool | None = None,
    role: str = "coordinator",
    excluding: Collection[str] = (),
    counting_below: bool = False,
    up_to: str | None = None,
) -> Waiver:
    """Return a waiver if the caller is the only coordinator at or above ``path``.

    Otherwise raise ``refusal``. Colleagues count if they have ``role``. ``excluding`` names those
    who cannot decide either, such as the person whose hours these are; if the caller is among
    them, everybody counts. With ``up_to``, the id of an organisation on the path, colleagues above
    that one do not count. With ``counting_below``, those in the organisations below ``path`` count
    too.

    Pass ``for_others`` if neither the hours nor the benefit are the caller's own. She is then not
    asked for a reason.

    If the decision ``must_wait``, a colleague who had the role within the waiting period counts
    too. By default it waits unless it is for others. Pass True for one that opens an account or
    confidential records, and False for one that can only cost the caller something.
    """
    if by.key or not by.reaches("coordinator", path):
        raise refusal
    ids = path.strip("/").split("/")
    organisation_id = ids[-1]
    if up_to:
        ids = ids[ids.index(up_to) :]
    if counting_below:
        subtree_ids, moved_ids = _list_offices(path, office)
        ids += [*subtree_ids, *moved_ids]
    ignored = () if by.volunteer_id in excluding else excluding
    is_listed = False
    ends = []
    for decider in office.store.staff.deciders(ids, role):
        if decider.volunteer_id == by.volunteer_id:
            is_listed |= decider.until is None
        elif decider.volunteer_id in ignored:
            continue
        elif decider.until is None:  # a colleague who still has the role
            raise refusal
        else:
            ends.append(decider.until + WAITING_PERIOD)
    if not is_listed:  # a replica that lacks the caller's role may lack a colleague's too
        raise refusal
    if must_wait or (must_wait is None and not for_others):
        _require_wait_over(refusal, ends, office)
    return Waiver(refusal, by, organisation_id, office, needs_reason=not for_others)


def _require_wait_over(refusal: Refusal, ends: Collection[datetime], office: Office) -> None:
    """Raise ``refusal``, with the time, if a former colleague's waiting period still runs."""
    if ends and max(ends) > office.clock():
        refusal.waits_until = max(ends)
        time = f"{max(ends).astimezone(office.zone):%Y-%m-%d %H:%M}"
        refusal.note = (
            f"有同事刚离任或被停用，{time} 之后您可以单独办理。",
            f" A colleague was just suspended or lost the role. You can decide alone from {time}.",
        )
        raise refusal


def find_colleagues(
    actor_id: str, path: str, office: Office, heir_ids: Collection[str] = ()
) -> Colleagues:
    """Return the colleagues whom the actor must not bypass when she reorganises ``path``.

    Those above and below count, as for every decision that opens confidential records.
    ``heir_ids`` are the organisations that have taken over its records.
    """
    now = office.clock()
    subtree_ids, moved_ids = _list_offices(path, office)

    def list_recent(ids: list[str]) -> Iterator[tuple[str, datetime]]:
        for decider in office.store.staff.deciders(ids, "coordinator"):
            # A serving colleague counts as if the actor removed her now.
            end = (decider.until or now) + WAITING_PERIOD
            if decider.volunteer_id != actor_id and end > now:
                yield decider.volunteer_id, end

    everybody = list_recent([*path.strip("/").split("/"), *subtree_ids, *moved_ids])
    return Colleagues(
        local_ids=sorted({key for key, _ in list_recent([*subtree_ids, *heir_ids])}),
        waiting_ends=max((end for _, end in everybody), default=None),
    )


def _list_offices(path: str, office: Office) -> tuple[list[str], list[str]]:
    """Return the organisations at and below ``path``, and those that a recent move took away.

    While a moved village has a hold, its former town still counts as above it, and the village as
    below that town. Moving an organisation thus gets rid of no colleague.
    """
    own_id = path.strip("/").rpartition("/")[2]
    query = {"$or": [in_subtrees("path", [path]), {"hold.path": {"$type": "string"}}]}
    organisations = office.store.database["organisations"]
    subtree_ids: list[str] = []
    moved_ids: list[str] = []
    for row in organisations.find(query, ["path", "hold"], batch_size=_TREE_BATCH):
        former_ids = row["hold"]["path"].strip("/").split("/") if row.get("hold") else []
        if row["path"].startswith(path):
            subtree_ids.append(row["_id"])
            moved_ids += former_ids
        elif own_id in former_ids:
            moved_ids.append(row["_id"])
    return subtree_ids, moved_ids


def strictest(*waivers: Waiver | None) -> Waiver | None:
    """Return one waiver for a decision that has several: one that needs a reason, if any does."""
    return max(filter(None, waivers), key=lambda waiver: waiver.needs_reason, default=None)


def is_alone(
    by: Identity,
    path: str,
    office: Office,
    excluding: Collection[str] = (),
    *,
    for_others: bool = False,
) -> bool:
    """Return whether a safeguard would be waived, for lists that offer the decision."""
    try:
        waive(Refusal(), by, path, office, excluding=excluding, for_others=for_others)
    except Refusal:
        return False
    return True


def find_wait_end(by: Identity, path: str, office: Office) -> datetime | None:
    """Return when the caller may decide her own matters, if only the waiting period delays that."""
    try:
        waive(Refusal(), by, path, office)
    except Refusal as refusal:
        return refusal.waits_until
    return None


def has_no_colleague(by: Identity, office: Office) -> bool:
    """Return whether the caller is the only coordinator above, beside and below her.

    Her queues then list the matters that she is involved in, because nobody else will take them.
    """
    paths = by.paths("coordinator")
    try:
        for path in paths:
            waive(Refusal(), by, path, office, for_others=True, counting_below=True)
    except Refusal:
        return False
    return bool(paths)


def is_valid_reason(text: str) -> bool:
    """Return whether the text is enough for a decision that needs a reason."""
    return len(_clean_reason(text)) in _REASON_LENGTHS


def _clean_reason(text: str) -> str:
    return redact(" ".join(clean_text(text).split()))


def read_reason(waiver: Waiver) -> str:
    """Return the request's reason. Raises the safeguard's refusal, AloneReasonInvalid."""
    refusal = waiver.refusal
    by = waiver.by
    reason = _clean_reason(by.alone_reason or "")
    if not waiver.needs_reason and len(reason) <= _MAX_REASON_LENGTH:
        return reason
    if by.alone_reason is None:
        refusal.note = _OFFER
        refusal.can_decide_alone = True
        raise refusal
    if len(reason) not in _REASON_LENGTHS:
        raise AloneReasonInvalid(field=ALONE_REASON)
    return reason


def decide_alone(
    waiver: Waiver | None, kind: str, record_id: str, session: ClientSession | None = None
) -> AloneFlag:
    """Log a decision that needs a waiver, and return the mark to store with it.

    Outside a transaction, call this last before the write. Raises as ``read_reason``.
    """
    if waiver is None:
        return {}
    office = waiver.office
    reason = read_reason(waiver)
    details = {"kind": kind, "record_id": record_id, "organisation_id": waiver.organisation_id}
    SoleDecisions(office.store.database).append(
        waiver.by.volunteer_id, office.clock(), details | {"reason": reason}, session
    )
    return {"decided_alone": True}
