"""Send a notice, pass it on, remind its recipients, extend it and withdraw it.

When a town passes on a county's notice to its villages, that creates a new notice, and the town's
return collects the villages' returns: their figures and rows are added to the town's answer.

In a passed-on notice, ``above`` lists the earlier notices from the original on, and ``return_id``
is the sender's own return. A new notice's id is the command id, so a retry finds it.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import cast

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.views.indicators import usable_indicators
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.notices_and_returns.cases.writes import (
    Uploads,
    Writes,
    attachments_of,
    uploaded,
)
from services.registers.reporting.notices_and_returns.domain import errors
from services.registers.reporting.notices_and_returns.domain.asks import (
    select_recipients,
    validate_asks,
    validate_due,
    with_parts,
)
from services.registers.reporting.notices_and_returns.domain.records import Asks, Notice, Return
from services.registers.reporting.notices_and_returns.domain.wording import SEPARATOR
from services.registers.reporting.notices_and_returns.views.organisations import (
    active_below,
    coordinators_of,
    own_organisation_ids,
)
from services.registers.reporting.notices_and_returns.views.tally import standings_of
from shared.cases import SYSTEM, CaseChange, File, Principal
from shared.contracts.registers_returns import (
    OfficeNoticeExtended,
    OfficeNoticeRepeated,
    OfficeNoticeWithdrawn,
)
from shared.ids import command_id
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True, kw_only=True)
class Dispatch:
    """The recipients, due day and words of a notice that is sent or passed on.

    ``audience`` is "children", a level such as "village", or "chosen" with ``organisation_ids``.
    """

    audience: str
    organisation_ids: Sequence[str]
    due: str
    text: str
    files: Sequence[File]


def send_notice(
    organisation_id: str | None,
    title: str,
    asks: Asks,
    dispatch: Dispatch,
    *,
    by: Identity,
    context: Context,
) -> Notice:
    """Send a notice from an organisation, by default the caller's highest one."""
    sender = resolve_organisation(organisation_id, by, context=context)
    key = command_id()

    def work(session: ClientSession) -> Notice:
        writes = Writes(context, session)
        if existing := writes.notices.find_by_id(key, by=SYSTEM):
            return cast(Notice, existing)
        usable = usable_indicators(sender, context, session=session)
        validate_asks(asks, usable)
        validate_due(dispatch.due, writes.today)
        # Recipients enter a ratio's numerator and denominator, so those are asked for too.
        complete = asks | {"indicators": with_parts(asks["indicators"], usable)}
        if not asks["indicators"]:
            complete |= {"first": None, "last": None}
        values = {"title": title, "asks": complete, **_dispatch_values(dispatch, uploads)}
        notice = create_notice(writes, key, sender["_id"], values, by=by)
        _deliver(writes, notice, _recipients(sender, dispatch, context))
        return notice

    with uploaded(dispatch.files, context) as uploads:
        return context.store.transaction(work)


def pass_on(return_id: str, dispatch: Dispatch, *, by: Identity, context: Context) -> Notice:
    """Send a received notice to those organisations below that do not have it yet."""
    key = command_id()
    store = context.store

    def work(session: ClientSession) -> Notice:
        writes = Writes(context, session)
        record = writes.get_return(return_id, by)
        if record["organisation_id"] not in own_organisation_ids(by, context):
            raise errors.RecipientAnswers
        if existing := writes.notices.find_by_id(key, by=SYSTEM):
            return cast(Notice, existing)
        _require_passable(record)
        validate_due(dispatch.due, writes.today, record["due"])
        received = writes.get_notice(record["notice_id"])
        # This write makes two offices that pass the same notice on take turns.
        writes.notices.update(record["original_id"], _count_passing, by=SYSTEM)
        asked = {
            row["organisation_id"]: row
            for row in store.returns.of_original(record["original_id"], session)
        }
        sender = store.replicas.known_organisation(record["organisation_id"])
        values = _passed_on_values(received, _dispatch_values(dispatch, uploads))
        notice = create_notice(writes, key, sender["_id"], values | {"return_id": return_id}, by=by)
        recipients = _recipients(sender, dispatch, context)
        new = _deliver(writes, notice, [row for row in recipients if row["_id"] not in asked])
        # Also collect from the organisations below that had already received the notice.
        below = store.replicas.within([sender["path"]])
        earlier = [asked[row["_id"]] for row in below if row["_id"] in asked]
        earlier = [row for row in earlier if row["_id"] != return_id]
        has_sums = bool(received["asks"]["indicators"] or received["asks"]["columns"])
        collects = [row["_id"] for row in (*new, *earlier)] if has_sums else []
        writes.set_values([record], passed_on_id=key, collects=collects)
        # Existing answers change this office's sum, so any answer that it has sent is outdated.
        if has_sums and any(row["status"] == "answered" for row in earlier):
            writes.set_values([record], revision=record["revision"] + 1, is_awaited=True)
        return notice

    with uploaded(dispatch.files, context) as uploads:
        return store.transaction(work)


def _require_passable(record: Return) -> None:
    if record["status"] == "withdrawn":
        raise errors.NoticeWithdrawn
    if record["task_id"]:
        raise errors.AssignmentNotPassedOn
    if record["passed_on_id"]:
        raise errors.AlreadyPassedOn


def _count_passing(change: CaseChange) -> None:
    change.record["times_passed_on"] = change.record.get("times_passed_on", 0) + 1


def _dispatch_values(dispatch: Dispatch, uploads: Uploads) -> Document:
    attachments = attachments_of(uploads)
    return {
        "text": dispatch.text,
        "due": dispatch.due,
        "attachments": attachments,
        "uploads": uploads,
    }


def _passed_on_values(received: Notice, own: Document) -> Document:
    """Put the passing office's words and files before those of the received notice."""
    # ``notice_id`` names the notice that stores the file. One inherited before keeps its own.
    inherited = [{"notice_id": received["_id"], **file} for file in received["attachments"]]
    return own | {
        "title": received["title"],
        "text": SEPARATOR.join(filter(None, (own["text"], received["text"]))),
        "asks": received["asks"],
        "attachments": [*own["attachments"], *inherited],
        "above": [*received["above"], received["_id"]],
    }


def _recipients(
    sender: OrganisationReplica, dispatch: Dispatch, context: Context
) -> list[OrganisationReplica]:
    below = active_below(sender, context)
    return select_recipients(below, sender["_id"], dispatch.audience, dispatch.organisation_ids)


def create_notice(
    writes: Writes, key: str, sender_id: str, values: Document, *, by: Principal
) -> Notice:
    links: Document = {
        "organisation_id": sender_id,
        "above": [],
        "return_id": None,
        "task_id": None,
    }
    return cast(Notice, writes.notices.create(links | values, by=by, case_id=key))


def _deliver(
    writes: Writes, notice: Notice, recipients: Sequence[OrganisationReplica]
) -> list[Return]:
    """Deliver a notice. A work report that has been submitted already answers it at once."""
    returns = writes.deliver(notice, recipients)
    if period := notice["asks"]["report"]:
        reports = writes.context.store.reports
        for record, organisation in zip(returns, recipients, strict=True):
            report = reports.get(organisation, period["year"], period["half"], writes.session)
            if report["sent"]:
                writes.save_answer(record, {}, author_id=report["sent"]["by"])
    return returns


def _change(
    key: str, by: Identity, context: Context, change: Callable[[Writes, Notice], None]
) -> Notice:
    """Change an open notice, unless the current command has done so already."""

    def work(session: ClientSession) -> Notice:
        writes = Writes(context, session)
        notice = writes.get_notice(key, by)
        if is_retry(notice):
            return notice
        if notice["status"] == "withdrawn":
            raise errors.NoticeWithdrawn
        change(writes, notice)
        return writes.get_notice(key)

    return context.store.transaction(work)


def _missing(writes: Writes, notice: Notice) -> list[Return]:
    returns = writes.context.store.returns.of_notice(notice["_id"], writes.session)
    return [row.record for row in standings_of(returns, writes.context) if row.is_missing]


def remind(key: str, *, by: Identity, context: Context) -> Notice:
    """Remind the missing recipients that have a coordinator, each at most once a day."""

    def change(writes: Writes, notice: Notice) -> None:
        due = {
            row["organisation_id"]: row
            for row in _missing(writes, notice)
            if row["reminded_on"] != writes.today
        }
        staff = coordinators_of(context.store.replicas.organisations(due).values(), context)
        if reachable := [row for organisation_id, row in due.items() if staff[organisation_id]]:
            writes.notices.apply(key, "remind", by=by)
            writes.set_values(reachable, reminded_on=writes.today, is_awaited=True)
            writes.notify_recipients(OfficeNoticeRepeated, notice, reachable)

    return _change(key, by, context, change)


def extend(key: str, due: str, *, by: Identity, context: Context) -> Notice:
    """Move the due day forward. Answers up to the new day are no longer late."""

    def change(writes: Writes, notice: Notice) -> None:
        if due <= notice["due"]:
            raise errors.DueDayNotLater(field="due", day=notice["due"])
        own_due = writes.get_return(notice["return_id"])["due"] if notice["return_id"] else None
        validate_due(due, writes.today, own_due)
        extended = cast(Notice, writes.notices.apply(key, "extend", {"due": due}, by=by))
        writes.set_values(context.store.returns.of_notice(key, writes.session), due=due)
        writes.notify_recipients(OfficeNoticeExtended, extended, _missing(writes, notice))

    return _change(key, by, context, change)


def withdraw(key: str, *, by: Identity, context: Context) -> Notice:
    """Withdraw a notice and those passed on from it. Their answers stay, but no longer count."""
    return _change(key, by, context, lambda writes, notice: withdraw_notice(writes, notice, by))


def withdraw_notice(writes: Writes, notice: Notice, by: Principal = SYSTEM) -> None:
    store = writes.context.store
    session = writes.session
    passed_on = store.returns.passed_on_from(notice["_id"], session)
    answered: list[Return] = []
    for each in (notice, *passed_on):
        writes.notices.apply(each["_id"], "withdraw", by=by if each is notice else SYSTEM)
        returns = store.returns.of_notice(each["_id"], session)
        writes.set_values(returns, status="withdrawn", is_awaited=False)
        writes.notify_recipients(OfficeNoticeWithdrawn, each, returns)
        answered += (record for record in returns if record["status"] == "answered")
    for record in answered:
        store.indicators.withdraw_values(record["_id"], session)
    if answered:
        # Other totals in the statistics may have been adjusted by these answers after a move.
        writes.restate_totals(answered[0]["original_id"])
    writes.outdate_collectors(answered)
    # The sender collects nothing any more, and may pass the notice on again.
    if notice["return_id"]:
        writes.set_values([writes.get_return(notice["return_id"])], passed_on_id=None, collects=[])
