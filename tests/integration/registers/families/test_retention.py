"""The retention and destruction of family records and gifts.

``village`` (village.py) calls the API as the village's coordinator, ``director``. SYSTEM is the
background job, which locks a record before destroying it. A once-only grant stores a hash of the
recipient's identity number (``_grant``) to detect a second one. ``decide(..., "propose", by)``
proposes a record's destruction.
"""

import pytest

from services.registers.casework.families.cases.families import FAMILIES
from services.registers.casework.families.cases.gifts import GIFTS
from shared.cases import SYSTEM, CaseRepository
from shared.cases.retention import ChildTooYoung
from tests.integration.registers.confidential_cases.retention_helpers import advance, decide
from tests.integration.registers.families.village import identity_number


def test_destroying_a_once_only_grant_deletes_the_hash_of_the_id_number(village):
    family_id = village.add_family(identity_number=identity_number("19800305"))
    grant = {"family_id": family_id, "kind": "cancer", "cash": 10000}
    gifts, gift_id = (
        CaseRepository(GIFTS, village.context),
        village.post("gifts", **grant)["gift_id"],
    )
    digest = village.database.gifts.find_one()["_grant"]
    gifts.lock(gift_id, by=SYSTEM)
    assert village.refusal("gifts", **grant) == "grant-already-given"
    gifts.destroy(gift_id, by=SYSTEM)
    assert village.dump().count(digest) == 0


def test_a_child_born_after_the_record_was_opened_is_protected_until_21(village, clock):
    """If the proposer gives no date of birth, the 21 years count from the record's closing."""
    families, family_id = CaseRepository(FAMILIES, village.context), village.add_family()
    advance(clock, years=9)
    baby = {"name": "李小军", "identity_number": identity_number("20350601")}
    families.edit(family_id, {"members": [baby]}, by=village.director)
    families.apply(family_id, "close", {"reason": "迁出"}, by=village.director)
    advance(clock, years=13)
    with pytest.raises(ChildTooYoung):
        decide(families, family_id, "propose", village.director)
    advance(clock, years=8, days=1)
    assert decide(families, family_id, "propose", village.director)["stage"] == "proposed"
