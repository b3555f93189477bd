"""Remove an erased person's names from work reports, also from those that were submitted."""

from functools import partial

from pymongo.client_session import ClientSession

from services.registers.context import Context
from shared.people.known_people import build_erasure_censor
from shared.people.shared_text import Censor, batch_possible_names
from shared.people.text_cleaner import list_texts, rewrite_texts
from shared.privacy.erasure import LocalNames
from shared.privacy.redaction import Redactor
from shared.storage.mongo import Document

_TYPED_FIELDS = (
    *("texts", "boxes", "section_titles", "caption", "addressee", "signature"),
    *("title", "heading", "text", "template", "department", "source"),  # also in the snapshot
)


def erase_names(request: Redactor, *, context: Context) -> LocalNames:
    """Rewrite the reports of the organisations where she belonged or served. Safe to rerun."""
    store = context.store
    histories = store.histories.of_people(request.record_ids)
    # Anybody can register under any name and delete the account. That must not edit a report.
    if not request.names or (request.own_records_only and not histories):
        return LocalNames()
    paths = [row["organisation_path"] for row in store.replicas.people(request.record_ids).values()]
    paths += [location for history in histories.values() for location in history]
    organisation_ids = {key for path in paths for key in path.split("/")}
    for report_id in store.reports.list_ids(organisation_ids):
        store.transaction(partial(_erase_from_report, report_id, request, context))
    return LocalNames()


def _erase_from_report(
    report_id: str, request: Redactor, context: Context, session: ClientSession
) -> None:
    reports = context.store.reports
    record = reports.find(report_id, session)
    texts = list_texts(record, _TYPED_FIELDS)
    hide_all = Censor(request.names).hide_names
    if record and (affected := [text for text in texts if hide_all(text) != text]):
        censor = _build_censor(affected, record, request, context)
        reports.save(rewrite_texts(record, censor.hide_names, _TYPED_FIELDS), session)


def _build_censor(
    texts: list[str], record: Document, request: Redactor, context: Context
) -> Censor:
    """Spare longer names, and a namesake who works for the organisation and may be meant."""
    store = context.store
    others = [
        person
        for names in batch_possible_names(texts)
        for person in store.replicas.people_called(names)
        if person["_id"] not in request.record_ids
        and person["organisation_path"].startswith(record["organisation_path"])
    ]
    served_ids = store.histories.of_people(person["_id"] for person in others).keys()
    known = {row["name"] for row in others if row.get("roles") or row["_id"] in served_ids}
    organisation = store.replicas.known_organisation(record["organisation_id"])
    return build_erasure_censor(set(request.names) - known, {*known, organisation["name"]})
