"""The steps that the use cases of notices and returns share, within one transaction.

An answer's figures are also written as indicator values, which the work report reads. After
organisations have moved, those values are restated, but the answer is not (see domain/shares.py).

A return's ``collects`` lists the returns that it adds up. Its answer is outdated once its
``revision`` differs from the return's.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.reporting.notices_and_returns.cases.types import NOTICES, RETURNS
from services.registers.reporting.notices_and_returns.domain import errors, status
from services.registers.reporting.notices_and_returns.domain.asks import asked_of, period_asked
from services.registers.reporting.notices_and_returns.domain.records import (
    MAX_ATTACHMENTS,
    NOTICES_URL,
    RETURNS_URL,
    Answer,
    Asks,
    Attachment,
    Notice,
    Return,
)
from services.registers.reporting.notices_and_returns.domain.shares import (
    Figures,
    Shares,
    tree_of,
)
from services.registers.reporting.notices_and_returns.domain.sums import (
    area_of,
    as_text,
    current_answer,
    sum_figures,
)
from services.registers.reporting.notices_and_returns.views.mergers import answered_for
from services.registers.reporting.notices_and_returns.views.organisations import coordinators_of
from services.registers.reporting.notices_and_returns.views.tally import indicators_of
from shared.cases import SYSTEM, CaseRepository, File, Principal
from shared.cases.attachments import CaseFiles, StoredFile
from shared.cases.refusals import FileNotAccepted
from shared.contracts.envelope import Contract
from shared.contracts.registers_returns import OfficeNoticeSent, ReturnChanged
from shared.ids import id_from
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry, outbox_entry

Uploads = Mapping[str, StoredFile]
"""Stored files by attachment id."""


@contextmanager
def uploaded(files: Sequence[File], context: Context) -> Iterator[Uploads]:
    """Store the files for a transaction to link. Raises TooManyFiles, FileNotAccepted."""
    if len(files) > MAX_ATTACHMENTS:
        raise errors.TooManyFiles(field="files", limit=MAX_ATTACHMENTS)
    try:
        with CaseFiles(context).upload({str(at): file for at, file in enumerate(files)}) as stored:
            yield {file["reference"]["attachment_id"]: file for file in stored.values()}
    except FileNotAccepted as refusal:
        refusal.field = "files"
        raise


def attachments_of(uploads: Uploads) -> list[Attachment]:
    return [cast(Attachment, file["reference"]) for file in uploads.values()]


@dataclass(frozen=True)
class Writes:
    """A transaction's access to notices and returns. Its callers check the business rules."""

    context: Context
    session: ClientSession

    @property
    def notices(self) -> CaseRepository:
        return CaseRepository(NOTICES, self.context, self.session)

    @property
    def returns(self) -> CaseRepository:
        return CaseRepository(RETURNS, self.context, self.session)

    @property
    def today(self) -> str:
        return self.context.today.isoformat()

    def get_notice(self, key: str, by: Principal = SYSTEM) -> Notice:
        return cast(Notice, self.notices.get(key, by=by))

    def get_return(self, key: str, by: Principal = SYSTEM) -> Return:
        return cast(Return, self.returns.get(key, by=by))

    def set_values(self, records: Sequence[Return], **values: Any) -> None:
        ids = [record["_id"] for record in records]
        self.context.store.returns.set_values(ids, values, self.session)

    def deliver(
        self,
        notice: Notice,
        recipients: Sequence[OrganisationReplica],
        task_ids: Mapping[str, str] | None = None,
    ) -> list[Return]:
        """Create the recipients' returns and notify them. Raises NoRecipients, AreaTooSmall."""
        if not recipients:
            raise errors.NoRecipients(field="audience")
        asks = notice["asks"]
        threshold = self.context.settings.privacy_threshold
        indicators = indicators_of(asks, self.context)
        self.context.store.indicators.set_used(asks["indicators"], self.session)
        asks_more = bool(asks["columns"] or asks["needs_file"] or asks["report"] or task_ids)
        returns = []
        for organisation in recipients:
            values: Document = {
                "organisation_id": organisation["_id"],
                "notice_id": notice["_id"],
                "original_id": [*notice["above"], notice["_id"]][0],
                "sender_id": notice["organisation_id"],
                "title": notice["title"],
                "due": notice["due"],
                "needs_answer": asks_more or bool(asked_of(organisation, indicators, threshold)),
                "report": asks["report"],
                "task_id": (task_ids or {}).get(organisation["_id"]),
                "is_awaited": True,
                "revision": 0,
                "readers": [],
                "collects": [],
                **dict.fromkeys(("reminded_on", "first_answered_on", "passed_on_id")),
            }
            key = id_from(notice["_id"], organisation["_id"])
            returns.append(cast(Return, self.returns.create(values, by=SYSTEM, case_id=key)))
        # Only confidential indicators were asked for, and every recipient is too small for them.
        if indicators and not any(record["needs_answer"] for record in returns):
            raise errors.AreaTooSmall(field="audience")
        self.notify_recipients(OfficeNoticeSent, notice, returns)
        return returns

    def save_answer(
        self,
        record: Return,
        content: Mapping[str, Any],
        *,
        author_id: str,
        by: Principal = SYSTEM,
        uploads: Uploads | None = None,
    ) -> None:
        """Store the next version, whose ``content`` has some keys of an Answer, and count it.

        Unless it repeats the current answer, also mark its collectors as outdated, and notify those
        that have answered. The notice's sender is notified of a correction.
        """
        store = self.context.store
        previous = record["answer"]
        now = self.context.clock()
        organisation = store.replicas.known_organisation(record["organisation_id"])
        area = tree_of(store.replicas.within([organisation["path"]]), "path")
        has_others = len(area) > 1 or bool(record["collects"])
        related = (
            store.returns.of_original(record["original_id"], self.session) if has_others else []
        )
        collected = [row for row in related if row["_id"] in record["collects"]]
        parts = Shares(related).parts_of(row["organisation_id"] for row in collected)
        asks = self.get_notice(record["notice_id"])["asks"]
        blank: Answer = {
            "version": previous["version"] + 1 if previous else 1,
            "revision": record["revision"] + 1,
            "author_id": author_id,
            "sent_at": now,
            "day": self.today,
            "is_on_behalf": False,
            # ``is_own_part`` says that the entered values exclude the collected ones. ``covers``
            # has all other organisations that the answer is for, ``collected_ids`` those that
            # collected answers were for, and ``parts`` their figures by organisation.
            "is_own_part": bool(record["collects"]),
            "covers": answered_for(record, asks, area, related, self.context),
            "collected_ids": sorted(area_of(collected)),
            "parts": {
                key: {name: as_text(value) for name, value in share.items()}
                for key, share in parts.items()
            },
            "figures": {},
            "own_figures": {},
            "counted": {},
            "rows": [],
            "own_rows": [],
            "files": [],
            "note": "",
            "item_status": None,
            "progress": [],
        }
        values = {**blank, **content, "uploads": uploads or {}}
        is_repeat = status.is_repeat(record, values)
        if previous and is_repeat:
            # Keep the version that first had this content, so a repeat is not shown as corrected.
            values["changed_in"] = status.changed_in(previous)
        self.returns.apply(record["_id"], "answer", values, by=by)
        if figures := content.get("figures"):
            self._count(record, sum_figures([figures]), asks, organisation["path"], now)
            # The ancestors' ids: "/county/town/village/" gives county and town.
            above = organisation["path"].split("/")[1:-2]
            if has_others or store.returns.has_totals(record["original_id"], above, self.session):
                self.restate_totals(record["original_id"])
        if not is_repeat:
            self._announce_change(record, is_correction=bool(previous) and not record["task_id"])

    def restate_totals(self, original_id: str) -> None:
        """Rewrite the report's totals for the tree of the year asked about. Idempotent."""
        replicas = self.context.store.replicas
        asks = self.get_notice(original_id)["asks"]
        if not asks["indicators"]:
            return
        year = int(period_asked(asks).last[:4])
        returns = self.context.store.returns.of_original(original_id, self.session)
        organisations = {row["_id"]: row for row in replicas.within_year(["/"], year)}
        tree = tree_of(organisations.values(), "year_path")
        shares = Shares(returns)
        for record in returns:
            if answer := current_answer(record):
                key = record["organisation_id"]
                figures = shares.restate(key, tree)
                differs = figures != sum_figures([answer["figures"]])
                # A total that was restated before may have to return to the answer's own figures.
                if differs or record.get("is_restated"):
                    self._count(
                        record, figures, asks, organisations[key]["path"], answer["sent_at"]
                    )
                    self.set_values([record], is_restated=differs)

    def _count(self, record: Return, figures: Figures, asks: Asks, path: str, at: datetime) -> None:
        self.context.store.indicators.put_values(
            record["_id"],
            figures,
            path=path,
            period=period_asked(asks),
            # An answer is for the whole subtree, so it replaces the entries and records in it.
            is_total=True,
            at=at,
            session=self.session,
            url=f"{RETURNS_URL}/{record['_id']}",
        )

    def retract_answer(self, record: Return) -> None:
        """Make a return wait again, because what answered it was undone."""
        self.returns.apply(record["_id"], "retract", by=SYSTEM)

    def outdate_collectors(self, changed: Sequence[Return]) -> list[Return]:
        """Mark the returns that collect these, and return those that have answered already."""
        ids = [record["_id"] for record in changed]
        collectors = self.context.store.returns.collecting(ids, self.session)
        for collector in collectors:
            self.set_values([collector], revision=collector["revision"] + 1, is_awaited=True)
        return [collector for collector in collectors if collector["status"] == "answered"]

    def _announce_change(self, record: Return, *, is_correction: bool) -> None:
        pages = (
            {record["sender_id"]: f"{NOTICES_URL}/{record['notice_id']}"} if is_correction else {}
        )
        for collector in self.outdate_collectors([record]):
            pages[collector["organisation_id"]] = f"{RETURNS_URL}/{collector['_id']}"
        events = self._events(ReturnChanged, record, record["organisation_id"], [*pages.items()])
        self._publish(self.returns, record["_id"], events)

    def notify_recipients(
        self, contract: type[Contract], notice: Notice, returns: Sequence[Return], **details: str
    ) -> None:
        """Send the coordinators of these recipients a message from the notice's sender."""
        pages = [(row["organisation_id"], f"{RETURNS_URL}/{row['_id']}") for row in returns]
        events = self._events(contract, notice, notice["organisation_id"], pages, **details)
        self._publish(self.notices, notice["_id"], events)

    def _events(
        self,
        contract: type[Contract],
        subject: Notice | Return,
        actor_id: str,
        pages: Sequence[tuple[str, str]],
        **details: str,
    ) -> list[OutboxEntry]:
        """Build an event for each coordinator of the organisations, which come with their pages.

        ``pages`` has (organisation id, URL to open). ``actor_id`` is the organisation that acted.
        """
        if not pages:
            return []
        organisations = self.context.store.replicas.organisations({actor_id, *dict(pages)})
        staff = coordinators_of(organisations.values(), self.context)
        now = self.context.clock()
        data: Document = {"title": subject["title"], "last_day": subject["due"], **details}
        data["organisation"] = organisations[actor_id]["name"]
        return [
            outbox_entry(
                contract, subject["_id"], data | {"volunteer_id": person, "case_url": url}, at=now
            )
            for organisation_id, url in pages
            for person in staff[organisation_id]
        ]

    @staticmethod
    def _publish(cases: CaseRepository, key: str, events: Sequence[OutboxEntry]) -> None:
        if events:
            cases.update(key, lambda change: change.events.extend(events), by=SYSTEM)
