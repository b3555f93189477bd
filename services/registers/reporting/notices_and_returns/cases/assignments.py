"""Assigned plan items as notices: assigning sends one, and finishing the item answers it.

Each assignee gets a copy of the item in its own plan, and a return whose ``task_id`` names that
copy. The notice's own ``task_id`` names the original item.
"""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.planning.plans.domain import last_day
from services.registers.planning.plans.domain.item_text import text_of_item
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.views.progress import progress_of
from services.registers.reporting.notices_and_returns.cases.notices import (
    create_notice,
    withdraw_notice,
)
from services.registers.reporting.notices_and_returns.cases.writes import Writes
from services.registers.reporting.notices_and_returns.domain.records import ItemProgress, no_asks
from services.registers.reporting.notices_and_returns.domain.sums import current_answer
from shared.cases import CaseChange, Principal, Record
from shared.cases.principals import actor_id
from shared.ids import id_from
from shared.security.auth import Identity
from shared.storage.mongo import Document


def send_assignment(
    item: Record, copies: Sequence[Record], by: Identity, context: Context, session: ClientSession
) -> None:
    """Send the assignees a notice with the item's text, which is due when the item is."""
    writes = Writes(context, session)
    task_ids = {row["organisation_id"]: row["_id"] for row in copies}
    text = _item_text(item, writes)
    values = {"title": item["title"], "text": text, "due": last_day(item).isoformat()}
    # The notice requests no figures, table or file. The item's status is the answer.
    values |= {"asks": no_asks(), "attachments": [], "task_id": item["_id"]}
    key = id_from("assignment", *task_ids.values())
    notice = create_notice(writes, key, item["organisation_id"], values, by=by)
    writes.deliver(notice, [*context.store.replicas.organisations(task_ids).values()], task_ids)


def _item_text(item: Record, writes: Writes) -> str:
    """Return the item's text in its own plan, or else the text with which it was assigned."""
    store = writes.context.store
    home = store.replicas.known_organisation(item["organisation_id"])
    if text := text_of_item(store.plans.get(home, Span.of(item), writes.session)["blocks"], item):
        return text
    received = store.returns.of_item(item["_id"], writes.session)
    return writes.get_notice(received[0]["notice_id"])["text"] if received else ""


def follow_item(change: CaseChange) -> None:
    """Answer when an assigned item ends, retract that when it is restored, and pass on a cancel."""
    item = change.record
    writes = Writes(change.context, change.session)
    if not change.before or change.before.get("status") == item["status"]:
        return
    store = change.context.store.returns
    # An item can be both received (``of_item``) and assigned further down (``assigning``).
    for record in store.of_item(item["_id"], change.session):
        if item["status"] != "open":
            content = item_answer(item, change.principal, change.context)
            writes.save_answer(record, content, author_id=actor_id(change.principal))
        elif current_answer(record):
            writes.retract_answer(record)
    if item["status"] == "void":
        for notice in store.assigning(item["_id"], change.session):
            withdraw_notice(writes, notice)


def item_answer(item: Record, by: Principal, context: Context) -> Document:
    """Return the part of an answer that states the item's status and its shareable progress."""
    # Progress is read with a person's permissions, so a change by the system reports none.
    targets = progress_of(dict(item), by=by, context=context) if isinstance(by, Identity) else []
    progress = [
        ItemProgress(zh=row.target.zh, en=row.target.en, reached=row.reached, wanted=row.wanted)
        for row in targets
        if row.has_value and not (row.indicator and row.indicator.confidential)
    ]
    return {"item_status": item["status"], "progress": progress}
