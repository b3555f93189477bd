"""Invariants I1 and I3 for back-entries: a valid one passes, each kind of damage is reported.

A back-entry records hours afterwards for a volunteer who did not check in. I1 requires an
approved one to have a journal (ledger entry); I3 requires each credit to match its back-entry.
``dataset`` holds the services' databases, with four volunteers (PEOPLE) who each attended a
two-hour shift. PEOPLE[0] gets the hours, FILER files them and APPROVER approves. ``findings``
returns the faults that the checks of ``kindhours verify`` report.
"""

import hashlib
from collections.abc import Callable
from datetime import timedelta

import pytest

from deploy.verify import attendance, ledger, messages
from services.activities.core.credited_minutes.domain import Credit, back_entry_interval
from services.hours.oversight.corrections.operations.single_entries import approve_back_entry
from services.hours.settings import HoursSettings
from services.hours.store import Store
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Document
from tests.integration.hours.office_api import store_batch_of_one
from tests.integration.verify.dataset import ORGANISATION, PEOPLE, START, Dataset
from tests.support.contexts import make_context

FILER, APPROVER = PEOPLE[1], PEOPLE[2]
PROOF = b"%PDF-1.7 names"


@pytest.fixture
def entry(dataset: Dataset) -> str:
    """File and approve a back-entry with proof for the first volunteer, and return its id."""
    store, sha256 = (
        Store(dataset.databases.hours, {1: b"m" * 32}),
        hashlib.sha256(PROOF).hexdigest(),
    )
    begin = START + timedelta(hours=4)
    metadata = {"sha256": sha256, "kind": "application/pdf", "bytes": len(PROOF), "at": START}
    file_id = store.proofs.save(PROOF, metadata, START)
    store.transaction(lambda session: store.proofs.record_link(file_id, None, START, session))
    row: Document = {
        "_id": id_from("back entry"),
        "volunteer_id": PEOPLE[0],
        "activity_id": id_from("activity"),
        "activity_title": "环湖清洁",
        "activity_kind": "environment",
        "organisation_id": ORGANISATION,
        "organisation_path": f"/{ORGANISATION}/",
        "shift_id": id_from("late shift"),
        "role": "",
        "shift_start": begin,
        "shift_end": begin + timedelta(hours=2),
        "check_in_at": begin,
        "check_out_at": begin + timedelta(hours=1),
        "filed_by": FILER,
        "filed_number": "V1",
        "filed_at": START,
        "reason": "手机没电",
        "status": "filed",
        "standing": "x",
        "proof": {"file_id": file_id, **metadata},
        "decision": None,
    }
    approver = Identity(APPROVER, "V2", (Grant("coordinator", "/"),))
    context = make_context(store, lambda: START, HoursSettings())
    dataset.databases.hours["people"].update_one({"_id": PEOPLE[0]}, {"$set": {"number": "V0"}})
    store_batch_of_one(row, context)
    approve_back_entry(row["_id"], by=approver, context=context)
    return str(row["_id"])


def findings(dataset: Dataset) -> list[str]:
    checks = (
        attendance.check_attendances_credited,
        attendance.check_credits_supported,
        ledger.check_balances,
        ledger.check_no_double_counting,
    )
    return [str(finding) for check in checks for finding in check(dataset.databases)]


def test_an_approved_back_entry_has_no_findings(dataset: Dataset, entry: str) -> None:
    assert dataset.databases.hours["journals"].count_documents({"checked_in_by": "back_entry"}) == 1
    assert findings(dataset) == []


def _set(**fields: object) -> Callable[[Dataset], None]:
    def change(dataset: Dataset) -> None:
        dataset.databases.hours["back_entries"].update_one({}, {"$set": fields})

    return change


def _lose_entry(dataset: Dataset) -> None:
    dataset.databases.hours["back_entries"].delete_one({})


def _lose_file(dataset: Dataset) -> None:
    dataset.databases.hours["proofs.files"].delete_one({})


def _cut_file(dataset: Dataset) -> None:
    dataset.databases.hours["proofs.files"].update_one({}, {"$inc": {"length": -1}})


def _unmark(dataset: Dataset) -> None:
    dataset.databases.hours["journals"].update_one(
        {"checked_in_by": "back_entry"}, {"$set": {"checked_in_by": "qr"}}
    )


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        (_lose_entry, "no approved back-entry"),
        (_set(status="filed"), "no approved back-entry"),
        (_set(filed_by=APPROVER), "two other people"),
        (_set(filed_by=PEOPLE[0]), "two other people"),
        (_set(filed_by=PEOPLE[3]), "submitter or approver differs"),
        (_set(decision=None), "two other people"),
        (_set(proof=None), "has no proof"),
        (_lose_file, "is missing or was replaced"),
        (_cut_file, "has the wrong size"),
        (_set(check_out_at=START), "check_out_at is"),
        (_unmark, "not marked"),
    ],
)
def test_a_credit_without_a_valid_back_entry_is_reported(
    dataset: Dataset, entry: str, damage: Callable[[Dataset], None], message: str
) -> None:
    damage(dataset)
    assert message in " ".join(findings(dataset))


def test_an_approved_back_entry_without_a_journal_is_reported(dataset: Dataset, entry: str) -> None:
    dataset.databases.hours["journals"].delete_one({"checked_in_by": "back_entry"})
    assert f"I1 approved back-entry {entry} has no journal" in findings(dataset)


def test_altered_back_entry_minutes_are_reported(dataset: Dataset, entry: str) -> None:
    accounts = dataset.databases.hours["accounts"]
    accounts.update_one({"_id": f"volunteer:{PEOPLE[0]}"}, {"$inc": {"back_minutes": 5}})
    assert any("has 65 back_minutes, its journals 60" in finding for finding in findings(dataset))


def test_a_back_entry_copied_to_the_roster_is_not_taken_for_a_check_in(
    dataset: Dataset, entry: str
) -> None:
    stored = dataset.databases.hours["back_entries"].find_one({"_id": entry})
    names = ("activity_id", "shift_id", "volunteer_id", "check_in_at", "check_out_at")
    credit = Credit(
        entry, f"{entry}-000", **{name: stored[name] for name in names}, minutes=60, stands=True
    )
    row = {name: stored[name] for name in ("volunteer_id", "shift_id")}
    row |= {"intervals": [back_entry_interval(credit)], "marks": ["back_entry"], "revision": 1}
    dataset.databases.activities["sign_ups"].insert_one({"_id": "entered", "start": START, **row})
    assert findings(dataset) == []
    assert [*messages.check_sign_up_events(dataset.databases)] == []
