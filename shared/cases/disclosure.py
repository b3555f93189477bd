"""Turn stored cases into the views that a principal may see, and log what they disclose."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from pymongo.client_session import ClientSession

from shared.cases.authoriser import Authoriser, Match
from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Record
from shared.cases.indexes import HISTORY_LENGTH
from shared.cases.past import PastCase
from shared.cases.policy import Access
from shared.cases.principals import Principal, actor_id
from shared.cases.storage import CaseStorage
from shared.cases.views import (
    CaseView,
    Detail,
    HistoryEntry,
    build_view,
    conceal_organisations,
    mask_values,
)


class Discloser:
    """The last step of every read or write of one type's cases, today or as on a ``day``."""

    def __init__(
        self,
        case_type: CaseType,
        context: CaseContext,
        session: ClientSession | None,
        day: str = "",
    ) -> None:
        self._day = day
        self._type = case_type
        self._context = context
        self._session = session

    def disclose(
        self, authoriser: Authoriser, match: Match, detail: Detail, action: str
    ) -> CaseView:
        """Return the view of one case, and log the ``action`` if it shows the content."""
        [view] = self.build_views(authoriser, [match], detail)
        if view.has_content:
            self.log(authoriser, view, action)
        return view

    def build_views(
        self, authoriser: Authoriser, matches: Sequence[Match], detail: Detail
    ) -> list[CaseView]:
        """Reduce each case to what its access allows, decrypting only the readable ones."""
        storage = authoriser.storage
        views = []
        readable = {match.document["_id"] for match in matches if match.access >= Access.READ_ONLY}
        if self._type.confidential:
            storage.cipher.load_keys(readable)
        past = self._read_past(storage, [match.document for match in matches])
        for document, access in matches:
            record = past.get(document["_id"], document)
            if document["_id"] in readable:
                record = storage.decrypt(record)
            view = build_view(self._type, record, access, detail)
            if not view.has_content:
                conceal_organisations(self._type, view, authoriser.concealed_organisations)
            views.append(view)
        if self._type.links:
            summaries = [view.get(name) or {} for view in views for name in self._type.summaries]
            self.hide_unreadable_links([*views, *summaries], authoriser.principal)
        return views

    def _read_past(self, storage: CaseStorage, documents: Sequence[Record]) -> dict[str, Record]:
        """Return the records as on the day, by id. A locked case stays as it is stored.

        This decrypts unreadable cases too, since metadata such as a number of children follows from
        the content. ``build_view`` then keeps only the metadata.
        """
        dating = self._type.dating
        if not (self._day and dating):
            return {}
        unlocked = {row["_id"]: row for row in documents if not row.get("locked_at")}
        if self._type.confidential:
            storage.cipher.load_keys(unlocked)
        histories = storage.histories(
            [key for key in unlocked if unlocked[key].get(HISTORY_LENGTH)]
        )
        past: dict[str, Record] = {}
        for key, document in unlocked.items():
            record = storage.decrypt(document)
            case = PastCase(self._type, dating, record, histories.get(key, ()), self._context.zone)
            past[key] = case.as_on(self._day)
        return past

    def hide_unreadable_links(self, holders: Sequence[Any], by: Principal) -> None:
        """Clear the links to concealed cases that the principal may not read."""
        for field in self._type.all_fields:
            name = field.stored_name
            linking = [holder for holder in holders if field.kind == "case" and holder.get(name)]
            target = self._type.links[field.name].case_type if linking else None
            if target is None or not target.policy.conceals_cases:
                continue
            storage = CaseStorage(target, self._context, self._session)
            authoriser = Authoriser(target, self._context, storage, by)
            linked = {"_id": {"$in": [holder[name] for holder in linking]}}
            matches = authoriser.select([linked], len(linking), minimum=Access.READ_ONLY)
            readable = {match.document["_id"] for match in matches}
            for holder in linking:
                if holder[name] not in readable:
                    holder[name] = None

    def mask_entry(self, entry: HistoryEntry, access: Access) -> HistoryEntry:
        """Mask a history entry's values, and hide its actor from a reader of metadata."""
        return replace(
            entry,
            by=entry.by if access > Access.METADATA else None,
            values=mask_values(self._type, entry.values),
            previous=mask_values(self._type, entry.previous),
        )

    def log(
        self, authoriser: Authoriser, case: Record, action: str, field: str = "", reason: str = ""
    ) -> None:
        """Log a disclosure before it is returned. The system's routine reads are left out."""
        is_routine = authoriser.is_system and action in ("view", "history", "write")
        if self._type.confidential and not is_routine:
            actor = actor_id(authoriser.principal)
            now = self._context.clock()
            authoriser.storage.log_access(case["_id"], actor, now, action, field, reason)
