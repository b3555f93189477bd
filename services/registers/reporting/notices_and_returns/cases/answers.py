"""Read a notice, answer it, and send an answer back.

An answer is the part that the recipient enters, plus the answers collected from below: a town that
enters 5, and whose villages answered 20, sends 25.

A return with a ``task_id`` is about an assigned plan item. ``is_awaited`` keeps it on the
recipient's to-do list.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from marshmallow import ValidationError
from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.planning.plans.cases.items import TASKS
from services.registers.reporting.notices_and_returns.cases.assignments import item_answer
from services.registers.reporting.notices_and_returns.cases.writes import (
    Uploads,
    Writes,
    attachments_of,
    uploaded,
)
from services.registers.reporting.notices_and_returns.domain import errors
from services.registers.reporting.notices_and_returns.domain.entries import EntryReader
from services.registers.reporting.notices_and_returns.domain.records import Asks, Return, Row
from services.registers.reporting.notices_and_returns.domain.sums import (
    as_text,
    combine_rows,
    rates_above_100,
    sum_figures,
)
from services.registers.reporting.notices_and_returns.views.mergers import OwnPart, own_part_of
from services.registers.reporting.notices_and_returns.views.organisations import (
    coordinators_of,
    own_organisation_ids,
)
from services.registers.reporting.notices_and_returns.views.questions import list_questions
from services.registers.reporting.notices_and_returns.views.tally import (
    indicators_of,
    tally_collected,
)
from shared.cases import SYSTEM, CaseChange, CaseRepository, File
from shared.contracts.registers_returns import ReturnRejected
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry
from shared.web.problems import language

Answerer = Literal["own", "on_behalf"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """An answer as it was typed. With ``revision``, it is refused if the return has changed.

    ``figures`` is keyed by indicator. ``rows`` has the table's cells in the order of its columns,
    and ``has_no_rows`` states that there is nothing to list.
    """

    figures: Mapping[str, str]
    rows: Sequence[Sequence[str]]
    has_no_rows: bool
    files: Sequence[File]
    note: str
    revision: int | None
    is_rate_checked: bool = False


def answerer_of(record: Return, by: Identity, context: Context) -> Answerer | None:
    """Return how a reader may answer. Others step in only where there is no coordinator."""
    key = record["organisation_id"]
    if key in own_organisation_ids(by, context):
        return "own"
    staff = coordinators_of([context.store.replicas.known_organisation(key)], context)
    return None if staff[key] else "on_behalf"


def record_read_receipt(key: str, *, by: Identity, context: Context) -> None:
    """Record that one of the recipient's own coordinators has read the notice. Idempotent."""

    def work(session: ClientSession) -> None:
        writes = Writes(context, session)
        record = writes.get_return(key, by)
        if record["organisation_id"] in own_organisation_ids(by, context):
            _add_reader(writes, record, by)

    context.store.transaction(work)


def _add_reader(writes: Writes, record: Return, by: Identity) -> None:
    def add(change: CaseChange) -> None:
        change.record["readers"].append({"by": by.volunteer_id, "at": change.at})
        # Reading completes the recipient's task, unless the notice asks for an answer.
        change.record["is_awaited"] &= record["needs_answer"]

    if all(receipt["by"] != by.volunteer_id for receipt in record["readers"]):
        writes.returns.update(record["_id"], add, by=SYSTEM)


def answer_return(key: str, entry: Entry, *, by: Identity, context: Context) -> None:
    """Store an answer, or a correction of it. Raises ValidationError with every mistake."""

    def work(session: ClientSession) -> None:
        writes = Writes(context, session)
        record = writes.get_return(key, by)
        if not (answerer := answerer_of(record, by, context)):
            raise errors.RecipientAnswers
        if is_retry(record):
            return
        if record["status"] == "withdrawn":
            raise errors.NoticeWithdrawn
        # A request for a work report is answered by submitting that report.
        if record["report"] or not record["needs_answer"]:
            raise errors.NothingToAnswer
        asks = writes.get_notice(record["notice_id"])["asks"]
        part = own_part_of(record, asks, context, session)
        if entry.revision not in (None, part.revision):
            raise errors.ReturnOutdated
        if asks["first"] and asks["first"] > writes.today:
            raise errors.PeriodNotBegun(day=asks["first"])
        # Uploading the same files again keeps their ids, so it does not count as a correction.
        # ``uploads`` is bound by the ``with`` below.
        new_files = {} if _has_files(writes, record, entry.files) else uploads
        content = _read_entry(writes, record, asks, entry, new_files, part=part, by=by)
        if record["task_id"]:
            item = CaseRepository(TASKS, context, session).get(record["task_id"], by=SYSTEM)
            content |= item_answer(item, by, context)
        content["is_on_behalf"] = answerer == "on_behalf"
        writes.save_answer(record, content, author_id=by.volunteer_id, by=by, uploads=new_files)
        if answerer == "own":
            _add_reader(writes, record, by)

    with uploaded(entry.files, context) as uploads:
        context.store.transaction(work)


def _has_files(writes: Writes, record: Return, files: Sequence[File]) -> bool:
    """Check whether the last answer has exactly these files."""
    stored = record["answer"]["files"] if record["answer"] else []
    return len(stored) == len(files) and all(
        writes.returns.attachment(record["_id"], earlier["attachment_id"], by=SYSTEM) == file
        for earlier, file in zip(stored, files, strict=True)
    )


def _read_entry(
    writes: Writes,
    record: Return,
    asks: Asks,
    entry: Entry,
    uploads: Uploads,
    *,
    part: OwnPart,
    by: Identity,
) -> Document:
    """Read the own part and add the collected answers. New files replace the earlier ones."""
    collected = tally_collected(record, asks, writes.context, writes.session)
    questions = list_questions(record, asks, collected, part, by, writes.context)
    reader = EntryReader()
    own = reader.read_figures(entry.figures, [question.indicator for question in questions])
    has_collected = any(line.standing.answer for line in collected.lines)
    own_rows = reader.read_rows(
        entry.rows, asks, has_no_rows=entry.has_no_rows, has_collected=has_collected
    )
    files = attachments_of(uploads) or (record["answer"]["files"] if record["answer"] else [])
    if asks["needs_file"] and not files:
        reader.mistakes.append(errors.FileMissing(field="files"))
    if reader.mistakes:
        raise ValidationError({error.field: [error.text(language())] for error in reader.mistakes})
    below = {item.indicator.key: str(item.collected or 0) for item in questions}
    figures = {key: as_text(total) for key, total in sum_figures([own, below]).items()}
    asked = indicators_of(asks, writes.context)
    # A percentage above 100 is accepted only after the user confirms it.
    if not entry.is_rate_checked and (
        rates := rates_above_100(own, asked) or rates_above_100(figures, asked)
    ):
        raise errors.RateUnchecked(field="is_rate_checked", name=rates[0].zh, name_en=rates[0].en)
    rows: list[Row] = [
        {"organisation_id": record["organisation_id"], "cells": cells} for cells in own_rows
    ]
    return {
        "figures": figures,
        "own_figures": own,
        # The own part according to the system's records, kept to show where the answer differs.
        "counted": {
            item.indicator.key: as_text(item.counted)
            for item in questions
            if item.counted is not None
        },
        "rows": combine_rows(rows, collected.rows),
        "own_rows": own_rows,
        "files": files,
        "note": entry.note,
    }


def send_back(key: str, reason: str, *, by: Identity, context: Context) -> None:
    """Ask for a correction. The answer stops counting, and a finished plan item is reopened."""

    def work(session: ClientSession) -> None:
        writes = Writes(context, session)
        record = writes.get_return(key, by)
        notice = writes.get_notice(record["notice_id"], by)
        if is_retry(record):
            return
        if record["status"] != "answered":
            raise errors.NoticeWithdrawn if record["status"] == "withdrawn" else errors.NotAnswered
        writes.returns.apply(key, "send_back", {"reason": reason}, by=by)
        # Take the figures out of the statistics, recompute the totals that were adjusted for moved
        # organisations, and ask the offices that collected this answer to answer again.
        context.store.indicators.withdraw_values(key, session)
        writes.restate_totals(record["original_id"])
        writes.outdate_collectors([record])
        writes.notify_recipients(ReturnRejected, notice, [record], reason=reason)
        tasks = CaseRepository(TASKS, context, session)
        if record["task_id"] and tasks.get(record["task_id"], by=SYSTEM)["status"] == "done":
            tasks.apply(record["task_id"], "reopen", by=SYSTEM)

    context.store.transaction(work)
