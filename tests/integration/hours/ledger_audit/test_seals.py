"""Each chain of blocks is sealed once a day and the seal is signed.

The ledger stores its journals (entries) in hash-chained blocks; "record:0" names a chain. A seal
is a daily checkpoint: the number of the last block (``page``), the count of journals and the
digest of the previous seal. Days change at 16:00 UTC, midnight in Shanghai. ``seal`` runs the
job and returns the new seals.
"""

from datetime import UTC, datetime

import pytest

from services.hours.oversight.ledger_audit.domain import INITIAL_DIGEST, Seal, seal_digest
from services.hours.oversight.ledger_audit.operations import seal_books
from services.hours.store import Store
from shared.contracts.volunteers import OrganisationChanged
from tests.integration.hours.service import HoursService, organisation
from tests.support.settable_clock import SettableClock
from tests.unit.hours.attendances import attendance

ROOT = "c" * 24


@pytest.fixture
def sealing(service: HoursService) -> HoursService:
    """Give the service a master key and the root organisation, so that it can sign."""
    service.store = Store(service.database, {1: bytes(32)})
    service.replicate(OrganisationChanged, organisation("市", f"/{ROOT}/"))
    return service


def seal(service: HoursService) -> list[Seal]:
    return seal_books(context=service.context)


def test_chain_with_new_blocks_gets_one_signed_seal_a_day(
    sealing: HoursService, clock: SettableClock
) -> None:
    clock.now = datetime(2026, 5, 3, 15, 59, tzinfo=UTC)
    sealing.credit(attendance(), attendance(name="2", volunteer_id="v2"))
    [first] = seal(sealing)
    assert (first["_id"], first["page"], first["journals"]) == ("record:0:2026-05-03", 1, 2)
    assert (first["previous"], first["seal"]) == (INITIAL_DIGEST, seal_digest(first))
    sealing.credit(attendance(name="3", volunteer_id="v3"))
    assert seal(sealing) == [], "one a day"
    clock.advance(minutes=1)
    [second] = seal(sealing)
    assert (second["day"], second["page"], second["journals"]) == ("2026-05-04", 2, 3)
    assert second["previous"] == first["seal"]
    for daily_seal in (first, second):
        public = sealing.store.keys.public(daily_seal["key_id"])
        assert public is not None
        public.verify(daily_seal["signature"], daily_seal["seal"])
    clock.advance(days=1)
    assert seal(sealing) == [], "the chain has no new block"


def test_duplicate_seal_is_stored_once(sealing: HoursService) -> None:
    sealing.credit(attendance())
    [stored_seal] = seal(sealing)
    assert not sealing.store.seals.add({**stored_seal, "at": datetime(2030, 1, 1, tzinfo=UTC)})
    assert sealing.store.seals.last("record:0") == stored_seal


def test_seal_is_unsigned_until_the_root_organisation_is_known(service: HoursService) -> None:
    service.credit(attendance())
    [stored_seal] = seal(service)
    assert (stored_seal["key_id"], stored_seal["signature"]) == (None, None)
