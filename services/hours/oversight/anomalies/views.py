"""List and read the anomalies in a coordinator's organisations, with their evidence."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from services.hours.context import Context
from services.hours.core.access.views import log_read
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.oversight.anomalies.domain.explanations import describe_anomaly
from services.hours.oversight.anomalies.domain.refusals import ReviewerInvolved
from services.hours.oversight.anomalies.domain.subjects import is_subject
from services.hours.oversight.anomalies.store import FindingFilter
from services.hours.store import Store
from shared.security.auth import Identity
from shared.storage.mongo import Document


def findings_in_scope(
    organisation_id: str | None,
    filters: FindingFilter,
    cursor: str | None,
    limit: int,
    *,
    by: Identity,
    store: Store,
) -> dict[str, Any]:
    """Return a page of findings, newest first, and the last scan time as ``looked_at``.

    The filter's paths are replaced by the caller's scope. Raises NoSuchOrganisation, OutOfScope,
    CursorInvalid.
    """
    paths = by.paths("coordinator")
    if organisation_id:
        organisation = store.replicas.known_organisation(organisation_id)
        by.must_reach("coordinator", organisation["path"])
        paths = [organisation["path"]]
    filters = filters._replace(paths=paths, reader_ids=store.replicas.profile_ids(by.volunteer_id))
    page, next_cursor = store.findings.list(filters, cursor, limit)
    items = list(_serialise_all(page, store))
    return {
        "items": items,
        "next_cursor": next_cursor,
        "looked_at": store.findings.scan_state().get("at"),
    }


def read_finding(key: str, *, by: Identity, context: Context) -> dict[str, Any]:
    """Return a finding with the credits behind it.

    Raises NoSuchFinding, OutOfScope, ReviewerInvolved.
    """
    store = context.store
    finding = store.findings.get(key)
    by.must_reach("coordinator", store.replicas.path_of(finding))
    if is_subject(finding, store.replicas.profile_ids(by.volunteer_id)):
        raise ReviewerInvolved
    log_read(finding["people"], by, context=context)
    services = store.journals.services(finding["evidence"])
    journals = [
        {"journal_id": journal_id, **_journal_summary(services[journal_id])}
        for journal_id in finding["evidence"]
        if journal_id in services
    ]
    return {**serialise_finding(finding, store=store), "journals": journals}


def serialise_finding(finding: Document, *, store: Store) -> dict[str, Any]:
    """Serialise a finding with its description and people's names."""
    return next(_serialise_all([finding], store))


def _serialise_all(rows: Sequence[Document], store: Store) -> Iterator[dict[str, Any]]:
    ids = {person_id for row in rows for person_id in (*row["people"], *row["recorders"])}
    ids |= {row["decision"]["by"] for row in rows if (row["decision"] or {}).get("by")}
    people = store.replicas.people(ids) if ids else {}
    for row in rows:
        decision = row["decision"] or {}
        decider = people.get(decision.get("by", ""))
        yield {
            **row,
            "finding_id": row["_id"],
            "explanation": describe_anomaly(row["kind"], row["facts"]),
            "people": list(_person_summaries(row["people"], people)),
            "recorders": [
                person | {"api_keys": row.get("api_keys", {}).get(person["volunteer_id"], [])}
                for person in _person_summaries(row["recorders"], people)
            ],
            "settled_by": decision.get("number"),
            "settled_by_name": decider["name"] if decider else "",
            "settled_at": decision.get("at"),
            "reason": decision.get("reason"),
            "frozen": decision.get("frozen", []),
        }


def _person_summaries(ids: Iterable[str], people: dict[str, Document]) -> Iterator[dict[str, Any]]:
    for person_id in ids:
        person = people.get(person_id, {})
        yield {
            "volunteer_id": person_id,
            "name": person.get("name"),
            "number": person.get("number"),
        }


def _journal_summary(journal: Journal) -> dict[str, Any]:
    return {
        "activity_title": journal["activity_title"],
        "check_in_at": journal["check_in_at"],
    }
