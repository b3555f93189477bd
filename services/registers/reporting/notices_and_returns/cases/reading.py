"""Load notices and returns for a caller: one of them, a list, or a file.

Access is checked on the record that the caller names. Whoever may read a return may also see its
notice, history and files, so those are then read as SYSTEM.
"""

from dataclasses import dataclass
from typing import NamedTuple, cast

from services.registers.context import Context
from services.registers.core.figures.domain.indicators import Indicator
from services.registers.reporting.notices_and_returns import store
from services.registers.reporting.notices_and_returns.cases.answers import Answerer, answerer_of
from services.registers.reporting.notices_and_returns.cases.types import NOTICES, RETURNS
from services.registers.reporting.notices_and_returns.domain.asks import asked_of
from services.registers.reporting.notices_and_returns.domain.records import (
    Answer,
    Notice,
    Rejection,
    Return,
)
from services.registers.reporting.notices_and_returns.domain.sums import Cells
from services.registers.reporting.notices_and_returns.views.mergers import OwnPart, own_part_of
from services.registers.reporting.notices_and_returns.views.organisations import (
    own_organisation_ids,
)
from services.registers.reporting.notices_and_returns.views.questions import (
    AskedIndicator,
    list_questions,
    suggest_rows,
)
from services.registers.reporting.notices_and_returns.views.tally import (
    Standing,
    Tally,
    indicators_of,
    standings_by_notice,
    standings_of_own,
    tally_collected,
)
from shared.cases import SYSTEM, CaseRepository, File
from shared.cases.refusals import NoSuchCase
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


class Version(NamedTuple):
    """An answer, with the rejection that followed it."""

    answer: Answer
    rejection: Rejection | None


@dataclass(frozen=True, slots=True)
class OpenReturn:
    """A return with its notice, as one caller may see and answer it."""

    standing: Standing
    notice: Notice
    sender: OrganisationReplica
    indicators: list[Indicator]
    versions: list[Version]
    """The newest comes first."""
    collected: Tally
    # "own" for the recipient, "on_behalf" if it has no coordinator, or None for a mere reader.
    answerer: Answerer | None
    questions: list[AskedIndicator]
    """These are empty for a caller who may not answer."""
    # The table's prefilled rows, each with one text per column.
    suggested_rows: Cells
    own_part: OwnPart
    is_sender: bool

    @property
    def record(self) -> Return:
        return self.standing.record


def get_notice(key: str, *, by: Identity, context: Context) -> Notice:
    return cast(Notice, CaseRepository(NOTICES, context).get(key, by=by))


def open_return(key: str, *, by: Identity, context: Context) -> OpenReturn:
    record = cast(Return, CaseRepository(RETURNS, context).get(key, by=by))
    notice = cast(Notice, CaseRepository(NOTICES, context).get(record["notice_id"], by=SYSTEM))
    [standing] = standings_of_own([record], context)
    asks = notice["asks"]
    threshold = context.settings.privacy_threshold
    sender = context.store.replicas.known_organisation(record["sender_id"])
    collected = tally_collected(record, asks, context)
    answerer = None if record["status"] == "withdrawn" else answerer_of(record, by, context)
    # Below town level, this leaves out the confidential indicators.
    indicators = asked_of(standing.organisation, indicators_of(asks, context), threshold)
    part = own_part_of(record, asks, context)
    return OpenReturn(
        standing=standing,
        notice=notice,
        sender=sender,
        indicators=indicators,
        versions=_versions(key, {indicator.key for indicator in indicators}, context),
        collected=collected,
        answerer=answerer,
        questions=list_questions(record, asks, collected, part, by, context) if answerer else [],
        suggested_rows=suggest_rows(asks, part) if answerer else [],
        own_part=part,
        is_sender=by.reaches("coordinator", sender["path"]),
    )


def _versions(return_id: str, asked: set[str], context: Context) -> list[Version]:
    """Load the versions, without the figures that have since been made confidential."""
    history = CaseRepository(RETURNS, context).whole_history(return_id, by=SYSTEM)
    versions = []
    rejection = None
    # The history is newest first, so a rejection comes just before the answer that it rejects.
    for entry in history:
        if entry.transition == "send_back":
            rejection = Rejection(by=entry.by or "", at=entry.at, reason=entry.values["reason"])
        elif entry.transition == "answer":
            # By indicator: the value sent, the own part of it, and what the records gave.
            visible = {
                name: {key: value for key, value in entry.values[name].items() if key in asked}
                for name in ("figures", "own_figures", "counted")
            }
            versions.append(Version(cast(Answer, {**entry.values, **visible}), rejection))
            rejection = None
    return versions


def list_sent(
    *, by: Identity, context: Context, cursor: str | None, limit: int
) -> tuple[list[tuple[Notice, list[Standing]]], str | None]:
    """Return a page of the caller's notices with their standings, and the next cursor."""
    where = store.sent_by(own_organisation_ids(by, context), by.volunteer_id)
    page = CaseRepository(NOTICES, context).page(by=by, where=where, cursor=cursor, limit=limit)
    notices = cast(list[Notice], page["items"])
    standings = standings_by_notice((notice["_id"] for notice in notices), context)
    return [(notice, standings[notice["_id"]]) for notice in notices], page["next_cursor"]


def list_received(
    *, by: Identity, context: Context, cursor: str | None, limit: int
) -> tuple[list[Standing], str | None]:
    """Return a page of the returns of the caller's own organisations, and the next cursor."""
    where = store.addressed_to(own_organisation_ids(by, context))
    page = CaseRepository(RETURNS, context).page(by=by, where=where, cursor=cursor, limit=limit)
    return standings_of_own(cast(list[Return], page["items"]), context), page["next_cursor"]


def notice_file(key: str, attachment_id: str, *, by: Identity, context: Context) -> File:
    if file := _attached_file(get_notice(key, by=by, context=context), attachment_id, context):
        return file
    raise NoSuchCase


def return_file(key: str, attachment_id: str, *, by: Identity, context: Context) -> File:
    """Return an attachment of the return's notice, or a file of any version of its answer."""
    returns = CaseRepository(RETURNS, context)
    notice = CaseRepository(NOTICES, context).get(returns.get(key, by=by)["notice_id"], by=SYSTEM)
    attached = _attached_file(cast(Notice, notice), attachment_id, context)
    return attached or returns.attachment(key, attachment_id, by=by)


def _attached_file(notice: Notice, attachment_id: str, context: Context) -> File | None:
    for file in notice["attachments"]:
        if file["attachment_id"] == attachment_id:
            # A file that was passed on stays stored with the notice that first had it.
            holder = file.get("notice_id", notice["_id"])
            return CaseRepository(NOTICES, context).attachment(holder, attachment_id, by=SYSTEM)
    return None
