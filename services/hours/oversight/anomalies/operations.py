"""Scan recent credits for anomalies, store each as a finding, and decide who may review it.

The worker runs a requested scan within a minute.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta

from services.hours.context import Context
from services.hours.core.earlier_hours.operations import list_attendances_beside
from services.hours.oversight.anomalies.domain import same_day_imports
from services.hours.oversight.anomalies.domain.detectors import Thresholds, run_detectors
from services.hours.oversight.anomalies.domain.evidence import Anomaly, local_day
from services.hours.oversight.anomalies.domain.explanations import KINDS_THAT_DECIDE_HOURS
from services.hours.oversight.anomalies.domain.refusals import ReviewerInvolved
from services.hours.oversight.anomalies.domain.subjects import is_subject, list_subject_ids
from services.hours.store import Store
from shared.ids import id_from
from shared.replicas.moves import current_paths
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, waive
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry

REOPEN_FACTOR = 2
"""A resolved finding is raised again when its evidence grows by this factor."""
_PEOPLE_PER_QUERY = 200


def detect(*, context: Context, limits: Thresholds) -> int:
    """Scan once per local day and on request; return the number of new findings.

    Finding ids are deterministic, so interrupted or concurrent scans create no duplicates.
    """
    now = context.clock()
    last = context.store.findings.scan_state()
    day = local_day(now, context.zone).isoformat()
    requested_at = last.get("asked_at")
    scanned_at = last.get("at")
    if last.get("day") == day and not (requested_at and scanned_at and requested_at >= scanned_at):
        return 0
    since = now - timedelta(days=limits.days)
    lines = context.store.detector_queries.since(since, context.store.traces.since(since))
    paths = current_paths(context.store.database, {line.organisation_path for line in lines})
    lines = [line._replace(organisation_path=paths[line.organisation_path]) for line in lines]
    anomalies = [
        anomaly
        for anomaly in run_detectors(lines, limits, context.zone)
        if not _has_only_subjects_as_readers(anomaly, context.store)
    ]
    imports = _find_same_day_imports(context)
    context.store.findings.delete_open_except(
        same_day_imports.SAME_DAY_IMPORT, map(_base_of, imports)
    )
    new = _save_findings([*anomalies, *imports], now, context.store)
    context.store.findings.record_scan(day, now)
    return new


def _find_same_day_imports(context: Context) -> list[Anomaly]:
    """Compare the untimed imported rows with recorded service, however old both are."""
    store = context.store
    people = store.imported.list_people_with_recent_days()
    pairs: list[same_day_imports.Pair] = []
    for start in range(0, len(people), _PEOPLE_PER_QUERY):
        rows = store.imported.unreversed(people[start : start + _PEOPLE_PER_QUERY])
        attendances = list_attendances_beside(rows, context)
        pairs += same_day_imports.find_pairs(rows, attendances, context.zone)
    anomalies = list(same_day_imports.build_anomalies(pairs))
    paths = current_paths(store.database, {anomaly.organisation_path for anomaly in anomalies})
    return [item._replace(organisation_path=paths[item.organisation_path]) for item in anomalies]


def _base_of(anomaly: Anomaly) -> str:
    return id_from("finding", anomaly.kind, *anomaly.about)


def _has_only_subjects_as_readers(anomaly: Anomaly, store: Store) -> bool:
    """Return whether the office has coordinators, and the anomaly is about every one of them."""
    organisation_ids = anomaly.organisation_path.strip("/").split("/")
    subject_ids = list_subject_ids(anomaly.kind, anomaly.people, anomaly.recorders)
    deciders = store.staff.deciders(organisation_ids, "coordinator")
    reader_ids = {decider.volunteer_id for decider in deciders if decider.until is None}
    return bool(reader_ids) and reader_ids <= subject_ids


def _save_findings(anomalies: Iterable[Anomaly], now: datetime, store: Store) -> int:
    """Store the anomalies as findings, and return how many are new.

    A base identifies an anomaly's subject across scans, such as night hours at one activity. Its
    ``size`` is the number of credits in evidence. An open finding is updated as it grows. One that
    was decided at 5 credits is followed by a new finding at 10 (``REOPEN_FACTOR``).
    """
    bases = {_base_of(anomaly): anomaly for anomaly in anomalies}
    latest = store.findings.latest_by_base(bases) if bases else {}
    new: list[Document] = []
    grown: list[Document] = []
    for base, anomaly in bases.items():
        previous = latest.get(base)
        is_about_imports = anomaly.kind == same_day_imports.SAME_DAY_IMPORT
        if previous is None:
            new.append(_build_finding(base, base, anomaly, now))
        elif previous["status"] == "open":
            # The minutes that imported rows have on hold may also shrink.
            if anomaly.size > previous["size"] or is_about_imports:
                grown.append(_build_finding(previous["_id"], base, anomaly, now))
        elif anomaly.size >= REOPEN_FACTOR * previous["size"] and not is_about_imports:
            reopened = _build_finding(id_from(base, previous["_id"]), base, anomaly, now)
            new.append({**reopened, "again_after": previous["_id"]})
    store.findings.save(new, grown)
    return len(new)


def _build_finding(key: str, base: str, anomaly: Anomaly, now: datetime) -> Document:
    facts = {**anomaly.facts}
    upload = facts.pop("upload", None)
    finding: Document = {
        "_id": key,
        "base": base,
        "again_after": None,
        "kind": anomaly.kind,
        "facts": facts,
        "organisation_id": anomaly.organisation_path.strip("/").rpartition("/")[2] or None,
        "organisation_path": anomaly.organisation_path,
        "people": list(anomaly.people),
        "recorders": list(anomaly.recorders),
        "api_keys": dict(anomaly.api_keys),
        "evidence": list(anomaly.evidence),
        "size": anomaly.size,
        "latest": anomaly.latest,
        "found_at": now,
        "status": "open",
        "decision": None,
    }
    if upload:  # which asked this question already
        decision = {"by": upload["by"], "at": upload["at"], "reason": "", "frozen": []}
        finding |= {"status": upload["status"], "decision": decision}
    return finding


def request_scan(*, context: Context) -> datetime:
    """Record the request and return its time. Concurrent requests share one scan."""
    scan_state = context.store.findings.scan_state()
    if is_retry(scan_state):
        requested_at: datetime = scan_state["asked_at"]
        return requested_at
    now = context.clock()
    context.store.findings.request_scan(now)
    return now


def authorise_review(finding: Document, by: Identity, context: Context) -> Waiver | None:
    """Raise ReviewerInvolved unless the caller may resolve the finding.

    Whoever recorded or approved the hours gets a waiver if every colleague is involved too.
    """
    own_ids = {*context.store.replicas.profile_ids(by.volunteer_id)}
    if is_subject(finding, own_ids):
        raise ReviewerInvolved
    involved_ids = {*finding["people"], *finding["recorders"]}
    if not own_ids & involved_ids:
        return None
    return waive(
        ReviewerInvolved(),
        by,
        context.store.replicas.path_of(finding),
        context,
        for_others=finding["kind"] not in KINDS_THAT_DECIDE_HOURS,
        excluding=involved_ids - own_ids,
    )


def can_review(finding: Document, by: Identity, context: Context) -> bool:
    try:
        authorise_review(finding, by, context)
    except ReviewerInvolved:
        return False
    return True
