"""The one way to read and write cases.

For example, ``CaseRepository(LOANS, context).apply(case_id, "reject", {"reason": text}, by=user)``
rejects a case of the type in the package's docstring.

Reads return a ``CaseView``, which has only the values that the principal ``by`` may see. Reading
the content of a confidential case, as ``get`` and ``history`` do, also writes to its access log.
Lists are not logged.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from copy import copy
from functools import partial
from typing import Any, Self

from pymongo import DESCENDING
from pymongo.client_session import ClientSession

from shared.cases import retention
from shared.cases.attachments import CaseFiles, File, convert_photos
from shared.cases.authoriser import Authoriser, Match
from shared.cases.case_type import CaseType
from shared.cases.changes import CaseChange, Hook
from shared.cases.context import CaseContext, Filter, Record
from shared.cases.disclosure import Discloser
from shared.cases.facts import FactTotal
from shared.cases.indexes import HISTORY_LENGTH, LOOKUPS
from shared.cases.permissions import Permissions, list_permissions, refusal_of
from shared.cases.policy import Access
from shared.cases.principals import Principal, actor_id
from shared.cases.refusals import FieldMissing
from shared.cases.retention import RetentionPage, RetentionStatus
from shared.cases.storage import FILES, ORDERS, CaseStorage, Order, without_encrypted_values
from shared.cases.views import (
    AccessLogPage,
    CasePage,
    CaseView,
    HistoryEntry,
    HistoryPage,
    build_view,
)
from shared.cases.writer import CaseWriter
from shared.conditions import Unmet, distinct
from shared.ids import command_id
from shared.parsing.phones import parse_phone
from shared.storage import paging
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry
from shared.storage.paging import Page, iterate_pages

PAGE_SIZE = 50
_BATCH_SIZE = 500
_HISTORY_ORDER = paging.Keyset(
    DESCENDING, {"sequence": paging.checked(int, lambda number: number >= 1)}, refuses_blank=True
)


class CaseRepository:
    """The cases of one type. Every access names a principal, ``by``, and applies the policy.

    A case that the principal may not see raises the type's ``not_found_error`` (under a RolePolicy,
    OutOfScope). Too little access to a visible case raises ActionNotAllowed or CaseLocked.

    Each write is one transaction with its hooks, history and events, or joins ``session``. It is
    idempotent under the request's command id, and returns what the principal may see afterwards.
    """

    def __init__(
        self, case_type: CaseType, context: CaseContext, session: ClientSession | None = None
    ) -> None:
        self.case_type = case_type
        self._context = context
        self._session = session
        self._discloser = Discloser(case_type, context, session)

    @classmethod
    def joining(cls, change: CaseChange, case_type: CaseType) -> Self:
        """Return a repository within a hook's transaction, for cases other than the changed one."""
        return cls(case_type, change.context, change.session)

    def as_on(self, day: str) -> Self:
        """Return a repository for reading the cases as at the end of a day; see ``dating``.

        Access, masks and filters still go by what is stored today.
        """
        earlier = copy(self)
        if day < self._context.today.isoformat():
            earlier._discloser = Discloser(self.case_type, self._context, self._session, day)
        return earlier

    # One case.

    def get(self, case_id: str, *, by: Principal) -> CaseView:
        authoriser = self._authoriser(by)
        return self._discloser.disclose(
            authoriser, authoriser.load_readable(case_id), "masked", "view"
        )

    def get_for_edit(self, case_id: str, *, by: Principal) -> CaseView:
        """Return a case unmasked to someone who may edit it."""
        authoriser = self._authoriser(by)
        match = authoriser.load_readable(case_id)
        authoriser.check_edit(match)
        return self._discloser.disclose(authoriser, match, "unmasked", "edit")

    def read_unmasked(self, case_id: str, *, by: Principal) -> CaseView:
        """Return a whole case to SYSTEM, for a hook's checks."""
        authoriser = self._authoriser(by)
        authoriser.check_system()
        return self._discloser.disclose(authoriser, authoriser.load(case_id), "unmasked", "view")

    def reveal(self, case_id: str, field_name: str, reason: str = "", *, by: Principal) -> Any:
        """Return the value of a masked field, and log that."""
        authoriser = self._authoriser(by)
        document = authoriser.load_readable(case_id, Access.READ_ONLY).document
        for field in self.case_type.masked_fields:
            if field.name == field_name:
                check = partial(self.case_type.policy.check_reveal, name=field_name)
                authoriser.check(check, document)
                self._discloser.log(authoriser, document, "reveal", field_name, reason)
                return authoriser.storage.decrypt(document).get(field.stored_name, field.blank)
        raise self.case_type.not_found_error

    def permissions(self, case_id: str, *, by: Principal) -> Permissions:
        authoriser = self._authoriser(by)
        return list_permissions(self.case_type, authoriser, authoriser.load_readable(case_id))

    def unmet_conditions(self, case_id: str, *, by: Principal) -> list[Unmet]:
        """Return what stands against the case's next steps, as far as the principal may know."""
        return distinct(self.unmet_by_transition(case_id, by=by).values())

    def unmet_by_transition(self, case_id: str, *, by: Principal) -> dict[str, list[Unmet]]:
        """Return the unmet conditions of each next step that has conditions, by its name."""
        case_type = self.case_type
        authoriser = self._authoriser(by)
        checked = [transition for transition in case_type.transitions if transition.conditions]
        if not checked:
            return {}
        document, access = authoriser.load_readable(case_id)
        if document.get("locked_at"):
            return {}
        record = authoriser.storage.decrypt(document)
        unmet = dict[str, list[Unmet]]()
        for transition in checked:
            is_next = access >= transition.access and case_type.is_applicable(transition, document)
            if is_next and transition.conditions:
                conditions = transition.conditions(record, self._context, self._session)
                unmet[transition.name] = distinct([conditions])
        return unmet

    def history(
        self,
        case_id: str,
        *,
        by: Principal,
        transitions: Collection[str] | None = None,
        cursor: str | None = None,
        limit: int = PAGE_SIZE,
    ) -> HistoryPage:
        """Return a case's changes, newest first, or only the uses of some ``transitions``.

        Metadata access shows only the policy's ``shared_transitions``, without their actors.
        """
        authoriser = self._authoriser(by)
        document, access = authoriser.load_readable(case_id)
        if document.get("locked_at"):
            return {"items": [], "next_cursor": None}
        if access is Access.METADATA:
            shared = {*self.case_type.policy.shared_transitions(authoriser.caller)}
            transitions = shared if transitions is None else shared & {*transitions}
        before = (_HISTORY_ORDER.position(cursor) or {}).get("sequence")
        entries = authoriser.storage.history(document["_id"], limit + 1, before, transitions)
        items = [self._discloser.mask_entry(entry, access) for entry in entries[:limit]]
        self._discloser.hide_unreadable_links([entry.values for entry in items], by)
        if items:
            self._discloser.log(authoriser, document, "history")
        _, next_cursor = _HISTORY_ORDER.split(
            [{"sequence": row.sequence} for row in entries], limit
        )
        return {"items": items, "next_cursor": next_cursor}

    def whole_history(
        self, case_id: str, *, by: Principal, transitions: Collection[str] | None = None
    ) -> list[HistoryEntry]:
        """Return every page of ``history``."""

        def read(cursor: str | None) -> Page[HistoryEntry]:
            page = self.history(
                case_id, by=by, transitions=transitions, cursor=cursor, limit=_BATCH_SIZE
            )
            return page["items"], page["next_cursor"]

        return list(iterate_pages(read))

    def history_entry(self, case_id: str, sequence: int, *, by: Principal) -> HistoryEntry | None:
        """Return one entry as ``history`` would, to a reader of the content, and log that."""
        authoriser = self._authoriser(by)
        document, access = authoriser.load_readable(case_id, Access.READ_ONLY)
        if not 0 < sequence <= document.get(HISTORY_LENGTH, 0):
            return None
        [stored] = authoriser.storage.history(document["_id"], 1, before=sequence + 1)
        entry = self._discloser.mask_entry(stored, access)
        self._discloser.hide_unreadable_links([entry.values], by)
        self._discloser.log(authoriser, document, "history")
        return entry

    def attachment(self, case_id: str, attachment_id: str, *, by: Principal) -> File:
        authoriser = self._authoriser(by)
        document = authoriser.load_readable(case_id, Access.READ_ONLY).document
        stored = authoriser.storage.decrypt(document).get(FILES, {}).get(attachment_id)
        if stored is None:
            raise self.case_type.not_found_error
        self._discloser.log(authoriser, document, "download", attachment_id)
        return CaseFiles(self._context).read(stored)

    def access_log(
        self, case_id: str, *, by: Principal, cursor: str | None = None, limit: int = PAGE_SIZE
    ) -> AccessLogPage:
        """Return the disclosures of a confidential case, to someone who may export it."""
        authoriser = self._authoriser(by)
        match = authoriser.load_readable(case_id)
        authoriser.check_export(match)
        return authoriser.storage.access_log(match.document["_id"], cursor, limit)

    def log_match(self, case: Record, *, by: Principal) -> None:
        """Log that someone without access entered a record that matches this case."""
        self._discloser.log(self._authoriser(by), case, "match")

    # Several cases.

    def page(
        self,
        *,
        by: Principal,
        state: str | None = None,
        organisation_id: str | None = None,
        where: Filter | None = None,
        order: Order = "newest",
        cursor: str | None = None,
        limit: int = PAGE_SIZE,
        only_readable: bool = False,
    ) -> CasePage:
        """List cases newest first, or those with a running deadline by ``next_due``.

        A ``where`` on anything but metadata matches only cases whose content the principal may
        read, because the result would reveal that content. Raises CursorInvalid.
        """
        authoriser = self._authoriser(by)
        filters = [self.case_type.state_filter(state), {**self.case_type.list_filter}, where or {}]
        # An organisation that was merged into the chosen one is found under it.
        replicas = self._context.store.replicas
        chosen_ids = replicas.with_predecessors([organisation_id]) if organisation_id else []
        if organisation_id:
            filters.append(self._organisation_filter(authoriser, organisation_id, chosen_ids))
        minimum = self._access_for(where, authoriser)
        after = ORDERS[order].position(cursor)
        # Filtering by a concealed organisation would reveal that a case belongs to it.
        if only_readable or not authoriser.concealed_organisations.isdisjoint(chosen_ids):
            minimum = Access.READ_ONLY
        matches = authoriser.select(filters, limit + 1, minimum=minimum, order=order, after=after)
        return self._page_of(authoriser, matches, order, limit)

    def own_page(
        self, *, by: Principal, cursor: str | None = None, limit: int = PAGE_SIZE
    ) -> CasePage:
        """List the principal's own cases, as far as the policy lets them read those."""
        authoriser = self._authoriser(by)
        owner_field = self.case_type.policy.owner_field
        after = ORDERS["newest"].position(cursor)
        if not (owner_field and authoriser.caller.identity):
            return {"items": [], "next_cursor": None}
        owned = [{owner_field: actor_id(by)}]
        matches = authoriser.select(
            owned, limit + 1, minimum=Access.READ_ONLY, after=after, single=True
        )
        return self._page_of(authoriser, matches, "newest", limit)

    def list_own(self, *, by: Principal) -> list[CaseView]:
        """Return every page of ``own_page``."""

        def read(cursor: str | None) -> Page[CaseView]:
            page = self.own_page(by=by, cursor=cursor, limit=_BATCH_SIZE)
            return page["items"], page["next_cursor"]

        return list(iterate_pages(read))

    def find(self, where: Filter, *, by: Principal, limit: int) -> list[CaseView]:
        """Return the newest cases that match, as ``page`` would list them."""
        return self.page(by=by, where=where, limit=limit)["items"]

    def iterate(self, where: Filter, *, by: Principal) -> Iterator[CaseView]:
        """Yield all cases that match, newest first."""
        cursor = None
        while True:
            page = self.page(by=by, where=where, cursor=cursor, limit=_BATCH_SIZE)
            yield from page["items"]
            if not (cursor := page["next_cursor"]):
                return

    def find_one(self, where: Filter, *, by: Principal) -> CaseView | None:
        return next(iter(self.find(where, by=by, limit=1)), None)

    def find_by_id(self, case_id: str | None, *, by: Principal) -> CaseView | None:
        """Return a case as ``page`` would list it, or None if it is not visible."""
        return self.find_one({"_id": case_id}, by=by) if case_id else None

    def find_by_ids(self, ids: Sequence[str], *, by: Principal) -> list[CaseView]:
        """Return the visible cases with these ids, in the same order."""
        cases = self.find({"_id": {"$in": [*ids]}}, by=by, limit=len(ids)) if ids else ()
        by_id = {case["_id"]: case for case in cases}
        return [by_id[case_id] for case_id in ids if case_id in by_id]

    def list_stored(self, ids: Sequence[str], *, by: Principal) -> dict[str, Document]:
        """Return cases by id to SYSTEM, with their bookkeeping and without encrypted values."""
        authoriser = self._authoriser(by)
        authoriser.check_system()
        documents = authoriser.storage.find([{"_id": {"$in": [*ids]}}], len(ids))
        return {document["_id"]: without_encrypted_values(document) for document in documents}

    def find_related(self, case_id: str, field_name: str, *, by: Principal) -> list[CaseView]:
        """Return other readable cases with the same value in a field that has a blind index."""
        authoriser = self._authoriser(by)
        document = authoriser.load_readable(case_id, Access.READ_ONLY).document
        [field] = [field for field in self.case_type.fields if field.name == field_name]
        if not (value := authoriser.storage.decrypt(document).get(field.stored_name)):
            return []
        where = {**self.lookup_filter(field.blind_index, value), "_id": {"$ne": document["_id"]}}
        return list(self.iterate(where, by=by))

    def linked_page(
        self,
        field_name: str,
        case_id: str,
        *,
        by: Principal,
        cursor: str | None = None,
        limit: int = PAGE_SIZE,
    ) -> CasePage:
        """List the cases whose field links to another case, newest first."""
        return self.page(by=by, where={field_name: case_id}, cursor=cursor, limit=limit)

    def count(self, where: Filter | None = None, *, by: Principal) -> int:
        authoriser = self._authoriser(by)
        return authoriser.count(
            [{**self.case_type.list_filter}, where or {}], self._access_for(where, authoriser)
        )

    def list_ids_by_deadline(self, where: Filter, *, by: Principal) -> list[str]:
        """Return to SYSTEM the ids of the matching cases with a deadline, the earliest first."""
        authoriser = self._authoriser(by)
        authoriser.check_system()
        return authoriser.storage.list_ids_by_deadline(where)

    def exists(self, where: Filter, *, by: Principal) -> bool:
        """Return to SYSTEM whether any case matches, which can save a policy's queries.

        The answer includes concealed cases, so it must not change what a user is shown.
        """
        return self.exist_each([where], by=by)[0]

    def exist_each(self, alternatives: Sequence[Filter], *, by: Principal) -> list[bool]:
        """Return ``exists`` for each filter, in one round trip."""
        authoriser = self._authoriser(by)
        authoriser.check_system()
        return authoriser.storage.exist_each(alternatives)

    def lookup_filter(self, index: str, text: str) -> Filter:
        """Return a ``where`` for a "number" or a value in a blind index. Raises PhoneUnreadable."""
        if index == "number":
            prefix = self.case_type.number_prefix
            return {"number": prefix + "".join(text.split()).removeprefix(prefix)}
        if self.case_type.blind_indexes[index].kind == "phone":
            text = parse_phone(text, "CN", field="text")
        return {LOOKUPS: self.keyed_hash(index, text)}

    def keyed_hash(self, purpose: str, text: str) -> str:
        """Hash a secret, such as a receipt, for storing in clear. It survives key rotation."""
        return self._storage().cipher.blind_hash(purpose, text)

    def export(self, where: Filter, reason: str = "", *, by: Principal) -> Iterator[CaseView]:
        """Yield, unmasked and newest first, the matching cases that the principal may export.

        Each confidential case is logged with the reason. Raises FieldMissing without one.
        """
        if self.case_type.confidential and not reason.strip():
            raise FieldMissing(field="reason")
        return self._export(where, reason, by)

    # Statistics and retention, which both include locked and destroyed cases.

    def handled_organisations(self, *, by: Principal) -> list[str]:
        return self._authoriser(by).handled_organisations()

    def sum_facts(
        self,
        first: str,
        last: str,
        organisation_ids: Collection[str] | None = None,
        *,
        by: Principal,
    ) -> list[FactTotal]:
        """Sum the facts, dated within these days, of the cases that the principal handles."""
        authoriser = self._authoriser(by)
        filters = [authoriser.handled_filter()]
        if organisation_ids is not None:
            filters.append({self.case_type.organisation.id: {"$in": [*organisation_ids]}})
        return authoriser.storage.sum_facts(filters, first, last)

    def retention_status(self, case_id: str, *, by: Principal) -> RetentionStatus:
        authoriser = self._authoriser(by)
        match = authoriser.load(case_id)
        authoriser.check_retention(match)
        return retention.status_of(match.document, authoriser.caller.person_ids, self._context)

    def retention_page(
        self, stage: str, *, by: Principal, cursor: str | None = None, limit: int = PAGE_SIZE
    ) -> RetentionPage:
        """List the principal's cases at one of ``retention.STAGES``, newest first."""
        authoriser = self._authoriser(by)
        context = self._context
        own = {self.case_type.organisation.id: {"$in": authoriser.handled_organisations()}}
        filters = [own, authoriser.handled_filter(), retention.stage_filter(stage, context)]
        rows = authoriser.storage.find(filters, limit + 1, after=ORDERS["newest"].position(cursor))
        rows, next_cursor = ORDERS["newest"].split(rows, limit)
        items = [retention.status_of(row, authoriser.caller.person_ids, context) for row in rows]
        return {"items": items, "next_cursor": next_cursor}

    def decide_retention(self, case_id: str, values: Record, *, by: Principal) -> RetentionStatus:
        """Make the ``decision`` in ``values``, one of ``retention.DECISIONS``, for a ``reason``."""
        self._write(by, lambda writer: writer.decide_retention(case_id, values))
        return self.retention_status(case_id, by=by)

    def enforce_retention(self, *, by: Principal) -> int:
        """Lock expired cases and destroy those locked long enough; return the batch's size."""
        self._authoriser(by).check_system()
        due = (retention.expired_filter(self._context), retention.destruction_filter(self._context))
        ids = [key for where in due for key in self._storage().find_ids(where, _BATCH_SIZE)]
        for case_id in ids:
            self._write(by, partial(CaseWriter.enforce_retention, case_id=case_id))
        return len(ids)

    # Writes.

    def create(
        self,
        values: Record,
        *,
        by: Principal,
        case_id: str | None = None,
        check_people: bool = True,
    ) -> CaseView:
        """Create a case from validated values, or return the one that already has ``case_id``.

        ``check_people=False`` is for values copied from another case.
        """
        command = command_id()

        def create(writer: CaseWriter) -> Document:
            new_id = case_id or writer.retries.derive_id(command, values)
            return writer.create(new_id, values, check_people=check_people)

        return self._write(by, create, values)

    def edit(self, case_id: str, values: Record, *, by: Principal) -> CaseView:
        """Replace the given values and keep the earlier ones in the history."""
        return self._write(by, lambda writer: writer.edit(case_id, values), values)

    def apply(
        self, case_id: str, name: str, values: Record | None = None, *, by: Principal
    ) -> CaseView:
        """Apply the transition ``name``. Raises the type's ``wrong_state_error``."""
        transition = self.case_type.transition(name)
        inputs = convert_photos(transition.inputs, values or {})
        return self._write(by, lambda writer: writer.apply(case_id, transition, inputs), inputs)

    def correct(self, case_id: str, sequence: int, text: str, *, by: Principal) -> CaseView:
        """Append a correction to a history entry, as its author or as someone who may edit."""
        return self._write(by, lambda writer: writer.correct(case_id, sequence, text))

    def request_access(self, case_id: str, reason: str, *, by: Principal) -> CaseView:
        """Open an ``on_request`` case read-only for an hour. The reason enters its history."""
        return self._write(by, lambda writer: writer.request_access(case_id, reason))

    # Writes that only SYSTEM may make.

    def update(self, case_id: str, hook: Hook | None = None, *, by: Principal) -> CaseView:
        """Do bookkeeping and recompute the deadlines, without history or ``on_save``.

        In a locked case, the hook can neither see nor change the encrypted values.
        """
        return self._write(by, lambda writer: writer.update(case_id, hook))

    def lock(self, case_id: str, *, by: Principal) -> CaseView:
        """Limit everyone, including SYSTEM, to the case's metadata."""
        return self._write(by, lambda writer: writer.set_locked(case_id, locked=True))

    def unlock(self, case_id: str, *, by: Principal) -> CaseView:
        return self._write(by, lambda writer: writer.set_locked(case_id, locked=False))

    def destroy(self, case_id: str, *, by: Principal) -> CaseView:
        """Delete a locked case's key, ciphertexts, blind hashes and files. Clear values remain."""
        return self._write(by, lambda writer: writer.destroy(case_id))

    def discard(self, case_id: str, hook: Hook, *, by: Principal) -> list[OutboxEntry]:
        """Delete a case without files, within ``session``, to undo the import that created it.

        The hook takes back what else the case has written. The caller publishes the events.
        """
        if self._session is None:
            raise ValueError("a case is discarded in the transaction that publishes its events")
        writer = CaseWriter(self.case_type, self._context, self._session, by, {})
        return writer.discard(case_id, hook)

    def _storage(self) -> CaseStorage:
        return CaseStorage(self.case_type, self._context, self._session)

    def _authoriser(self, by: Principal) -> Authoriser:
        return Authoriser(self.case_type, self._context, self._storage(), by)

    def _write(
        self,
        by: Principal,
        operation: Callable[[CaseWriter], Document],
        values: Record | None = None,
    ) -> CaseView:
        values = values or {}
        if self._session and any(isinstance(value, File) for value in values.values()):
            raise ValueError("files cannot be uploaded within another transaction")
        with CaseFiles(self._context).upload(values) as uploads:

            def attempt(session: ClientSession) -> CaseView:
                writer = CaseWriter(self.case_type, self._context, session, by, uploads)
                document = operation(writer)
                # An ordinary case is returned whole to whoever may write it. A concealed one is
                # checked again, because creating it or handing it over may leave no access.
                access = Access.CONTENT
                if self.case_type.policy.conceals_cases:
                    access = writer.authoriser.access_to(document)
                return self._discloser.disclose(
                    writer.authoriser, Match(document, access), "masked", "write"
                )

            if self._session:
                return attempt(self._session)
            return self._context.store.transaction(attempt)

    def _export(self, where: Filter, reason: str, by: Principal) -> Iterator[CaseView]:
        after = None
        while True:
            authoriser = self._authoriser(by)
            matches = authoriser.select([where], _BATCH_SIZE, minimum=Access.READ_ONLY, after=after)
            allowed = [match for match in matches if not refusal_of(authoriser.check_export, match)]
            for view in self._discloser.build_views(authoriser, allowed, "unmasked"):
                self._discloser.log(authoriser, view, "export", reason=reason)
                yield view
            if len(matches) < _BATCH_SIZE:
                return
            after = matches[-1].document

    def _organisation_filter(
        self, authoriser: Authoriser, organisation_id: str, chosen_ids: Sequence[str]
    ) -> Filter:
        replicas = self._context.store.replicas
        organisation = replicas.known_organisation(organisation_id)
        authoriser.check(self.case_type.policy.check_list, organisation)
        if self.case_type.policy.conceals_cases:
            return {self.case_type.organisation.id: {"$in": [*chosen_ids]}}
        return self.case_type.organisation.filter([*replicas.organisations(chosen_ids).values()])

    def _access_for(self, where: Filter | None, authoriser: Authoriser) -> Access:
        """Return the access that a case must give for the principal to filter it by ``where``."""
        # Treat the filter as a record: if a metadata view keeps all its keys, it reveals no
        # content.
        visible = build_view(self.case_type, where or {}, Access.METADATA, "list")
        is_metadata = authoriser.is_system or len(visible) == len(where or {})
        return Access.METADATA if is_metadata else Access.READ_ONLY

    def _page_of(
        self, authoriser: Authoriser, matches: list[Match], order: Order, limit: int
    ) -> CasePage:
        items = self._discloser.build_views(authoriser, matches[:limit], "list")
        next_cursor = None
        if items and matches[limit:]:
            next_cursor = ORDERS[order].cursor_at(items[-1])
        return {"items": items, "next_cursor": next_cursor}
