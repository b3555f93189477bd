"""The recount detects accounts that differ from their journals.

A journal is a ledger entry whose lines add minutes to a volunteer's account and subtract them
from an organisation's. ``recount`` sums the journals again; the result is ``exact`` if all
accounts match. ``attendance(check_in, check_out, shift)`` builds an attendance event, by default
of 148 creditable minutes on 3 May 2026; ``name`` determines its id.
"""

from typing import Any

import pytest

from tests.integration.hours.service import HoursService
from tests.support.recount import recount
from tests.unit.hours.attendances import ORGANISATION, VOLUNTEER, attendance


def test_intact_ledger_recounts_exactly(service: HoursService) -> None:
    assert recount(service.database).exact
    service.credit(attendance(), attendance("10:00", "12:00", ("10:00", "12:00"), name="2"))
    service.credit(attendance(revision=2, void=True, reason="代签"))
    result = recount(service.database)
    assert (result.exact, result.journals, result.accounts) == (True, 6, 2)


@pytest.mark.parametrize(
    ("collection", "query", "change"),
    [
        ("accounts", {"_id": f"volunteer:{VOLUNTEER}"}, {"$inc": {"minutes": 1}}),
        ("accounts", {"organisation_id": ORGANISATION}, {"$inc": {"attendances": -1}}),
        ("accounts", {"organisation_id": ORGANISATION}, {"$inc": {"journals": 1}}),
        (
            "accounts",
            {"_id": "volunteer:ghost"},
            {"$set": dict.fromkeys(("minutes", "journals", "attendances"), 5)},
        ),
        ("journals", {}, {"$inc": {"lines.0.minutes": 1}}),
        ("journals", {}, {"$set": {"lines.0.account": "volunteer:thief"}}),
        ("journals", {}, {"$set": {"void": True}}),
    ],
)
def test_recount_detects_tampering(
    service: HoursService, collection: str, query: dict[str, Any], change: dict[str, Any]
) -> None:
    service.credit(attendance())
    service.database[collection].update_one(query, change, upsert=True)
    assert not recount(service.database).exact


def test_recount_detects_a_deleted_journal(service: HoursService) -> None:
    service.credit(attendance(), attendance(name="2", volunteer_id="v2"))
    service.database["journals"].delete_one({"volunteer_id": "v2"})
    result = recount(service.database)
    assert {key for key, _, _ in result.wrong} >= {"volunteer:v2"}
