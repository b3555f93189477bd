"""Retention periods, legal holds and destruction by two people.

A closed case is kept for ten years. One team member then proposes its destruction and another
approves, which locks it; ``enforce_retention`` destroys it 35 days later, and returns how many
cases it changed. Advice given on the spot expires by itself after three years. A hold forbids
destruction.

MEMBER and COLLEAGUE are the town's team, which handles the case. SUPERVISOR is on the county's team
above it, and sees only metadata (number and progress) until she gives a reason. LAWYER and
ADMINISTRATOR are on no team, and SYSTEM is the background job. The fixtures come from
test_repository.py.
"""

from concurrent.futures import ThreadPoolExecutor

import pytest

from services.registers.store.format import FORMAT
from shared.cases import SYSTEM
from shared.cases.refusals import ActionNotAllowed, CaseLocked, NoSuchCase, OwnCase, StepTaken
from shared.cases.retention import CaseNotClosed, CaseOnHold, ChildTooYoung, RetentionRunning
from shared.storage.expiry import ExpiryIndex
from tests.integration.registers.confidential_cases.repository_helpers import (
    ADMINISTRATOR,
    COLLEAGUE,
    LAWYER,
    MARKER,
    MEMBER,
    SUPERVISOR,
    TEXT,
    URL,
    VALUES,
    cases,
    command,
    context,
    dump,
    site,
)
from tests.integration.registers.confidential_cases.retention_helpers import advance, decide

__all__ = ["cases", "context", "site"]


def close(cases, *, on_the_spot=False, **values):
    """Create and answer a case as MEMBER, and return its id."""
    case_id = cases.create(VALUES | values, by=MEMBER)["_id"]
    if not on_the_spot:
        cases.apply(case_id, "accept", by=MEMBER)
    cases.apply(case_id, "answer", TEXT, by=MEMBER)
    return case_id


def listed(cases, stage, by=MEMBER):
    """Return the ids of the cases in this stage of retention."""
    return [item["case_id"] for item in cases.retention_page(stage, by=by)["items"]]


@pytest.fixture
def approved(cases, clock):
    """Return the id of a case that has just been locked for destruction."""
    case_id = close(cases)
    advance(clock, years=10, days=1)
    decide(cases, case_id, "propose")
    decide(cases, case_id, "approve", COLLEAGUE)
    return case_id


def test_destruction_needs_the_retention_period_and_two_people(cases, context, clock):
    case_id, still_open = close(cases), cases.create(VALUES, by=MEMBER)["_id"]
    advance(clock, years=10)
    with pytest.raises(RetentionRunning):
        decide(cases, case_id, "propose")
    assert listed(cases, "due") == []
    advance(clock, days=1)
    assert (listed(cases, "due"), cases.enforce_retention(by=SYSTEM)) == ([case_id], 0)
    with pytest.raises(CaseNotClosed):
        decide(cases, still_open, "propose")
    with pytest.raises(StepTaken):
        decide(cases, case_id, "approve")
    decide(cases, case_id, "propose")
    with pytest.raises(OwnCase):
        decide(cases, case_id, "approve")
    for _ in ("first attempt", "retry"):
        with command("approve"):
            assert decide(cases, case_id, "approve", COLLEAGUE)["stage"] == "locked"
    assert not cases.get(case_id, by=MEMBER).has_content
    assert MARKER.encode() not in dump(context)
    advance(clock, days=34)
    assert cases.enforce_retention(by=SYSTEM) == 0
    advance(clock, days=1)
    assert cases.enforce_retention(by=SYSTEM) == 1
    status = cases.retention_status(case_id, by=MEMBER)
    assert (status["stage"], status["actions"]) == ("destroyed", [])
    assert status["approved_by"] == COLLEAGUE.volunteer_id


def test_the_access_log_expires_only_after_the_case_is_destroyed(cases, context, clock, approved):
    log = context.store.database.case_accesses
    [field] = [index.field for index in FORMAT.indexes[log.name] if isinstance(index, ExpiryIndex)]
    cases.get(close(cases), by=MEMBER)
    assert log.count_documents({"case_id": approved})
    assert not log.count_documents({field: {"$ne": None}})
    advance(clock, days=35)
    cases.enforce_retention(by=SYSTEM)
    expiries = {(entry["case_id"] == approved, entry.get(field)) for entry in log.find()}
    assert expiries == {(True, clock.now), (False, None)}


def test_only_the_handling_team_decides_on_retention(cases):
    case_id = cases.create(VALUES | {"accused_id": COLLEAGUE.volunteer_id}, by=MEMBER)["_id"]
    invitation = {"adviser_id": LAWYER.volunteer_id, "until": "2099-01-01"}
    cases.apply(case_id, "invite", invitation, by=MEMBER)
    for people, error in (
        ((SUPERVISOR, LAWYER), ActionNotAllowed),
        ((COLLEAGUE, ADMINISTRATOR), NoSuchCase),
    ):
        for person in people:
            with pytest.raises(error):
                decide(cases, case_id, "hold", person)
            assert listed(cases, "kept", person) == []


def test_only_advice_without_a_child_or_a_hold_expires(cases, clock):
    advice, held = (close(cases, on_the_spot=True) for _ in range(2))
    close(cases, on_the_spot=True, dangers=["minor"])
    close(cases)
    decide(cases, held, "hold")
    advance(clock, years=3)
    assert cases.enforce_retention(by=SYSTEM) == 0
    advance(clock, days=1)
    decide(cases, held, "release")
    cases.enforce_retention(by=SYSTEM)
    assert listed(cases, "locked") == [advice]
    advance(clock, years=30)
    cases.enforce_retention(by=SYSTEM)
    assert (listed(cases, "destroyed"), len(listed(cases, "due"))) == ([advice], 3)


def test_a_record_is_kept_until_the_child_turns_21(cases, clock):
    case_id = cases.create(VALUES | {"dangers": ["minor"]}, by=MEMBER)["_id"]
    cases.edit(case_id, {"dangers": []}, by=MEMBER)
    cases.apply(case_id, "answer", TEXT, by=MEMBER)
    advance(clock, years=11)
    # It is 2037. The child is of unknown age, turns 21 today, or has an impossible date of birth.
    for born_on in (None, "2016-09-28", "9999-12-31"):
        with pytest.raises(ChildTooYoung):
            decide(cases, case_id, "propose", child_born_on=born_on)
    assert decide(cases, case_id, "propose", child_born_on="2016-02-29")["stage"] == "proposed"


def test_reopening_ends_a_proposal_and_restarts_the_period(cases, clock):
    case_id = close(cases)
    advance(clock, years=11)
    decide(cases, case_id, "propose")
    cases.apply(case_id, "reopen", by=MEMBER)
    cases.apply(case_id, "answer", TEXT, by=MEMBER)
    status = cases.retention_status(case_id, by=MEMBER)
    assert (status["stage"], status["keep_until"].year) == ("kept", 2047)  # closed again in 2037


def test_a_hold_unlocks_an_approved_case(cases, clock, approved):
    decide(cases, approved, "hold")
    advance(clock, days=40)
    assert cases.enforce_retention(by=SYSTEM) == 0
    assert cases.get(approved, by=MEMBER)["story"] == VALUES["story"]
    with pytest.raises(CaseOnHold):
        decide(cases, approved, "propose")


def test_a_hold_wins_against_a_simultaneous_approval(cases, clock):
    case_id = close(cases)
    advance(clock, years=11)
    decide(cases, case_id, "propose")
    with ThreadPoolExecutor() as pool:
        approval = pool.submit(decide, cases, case_id, "approve", COLLEAGUE)
        pool.submit(decide, cases, case_id, "hold").result()
    assert isinstance(approval.exception(), CaseOnHold | None)
    assert listed(cases, "held") == [case_id]
    assert cases.get(case_id, by=MEMBER).has_content


def test_restoring_a_backup_does_not_revive_a_destroyed_case(cases, context, clock, approved):
    """The backup is from day 16 of the 35-day lock, and is restored on day 36."""
    database, year = context.store.database, ("2026-01-01", "2026-12-31")
    figures = sorted(cases.sum_facts(*year, by=MEMBER))
    advance(clock, days=16)
    backup = {name: list(database[name].find()) for name in database.list_collection_names()}
    advance(clock, days=19)
    assert cases.enforce_retention(by=SYSTEM) == 1
    advance(clock, days=1)
    for name in filter(backup.get, backup):
        database[name].delete_many({})
        database[name].insert_many(backup[name])
    with pytest.raises(CaseLocked):
        cases.reveal(approved, "phone", by=MEMBER)
    for decision in ("cancel", "hold"):
        with pytest.raises(CaseLocked):
            decide(cases, approved, decision)
    assert cases.enforce_retention(by=SYSTEM) == 1
    assert not database.data_keys.count_documents({"_id": {"$regex": approved}})
    assert sorted(cases.sum_facts(*year, by=MEMBER)) == figures != []


def test_members_propose_destruction_on_the_page_and_approve_it_through_the_api(cases, clock, site):
    now = clock.now
    advance(clock, years=-11)
    case_id = close(cases, dangers=["minor"])
    clock.now = now
    page = site.browser(MEMBER).get(f"{URL}/{case_id}").click("Retention")
    form = next(form for form in page.forms.values() if "decision" in form.fields)
    form["decision"], form["reason"] = "propose", MARKER
    refused = form.submit(status=422)
    refused.mustcontain("turns 21", MARKER)
    form["child_born_on"] = "2001-05-01"
    assert "Awaiting a second approval" in form.submit().follow()
    assert "Propose destruction" in site.browser(COLLEAGUE).get(f"{URL}/{case_id}")
    [item] = site.api("GET", "/retention?stage=proposed", by=COLLEAGUE).json["items"]
    assert item["actions"] == ["approve", "cancel", "hold"]
    body = {"decision": "approve", "reason": MARKER}
    assert site.api("POST", f"/{case_id}/retention", body, COLLEAGUE).json["stage"] == "locked"
    assert "Cancel destruction" in site.browser(MEMBER).get(f"{URL}/{case_id}").click("Retention")


def test_the_page_says_how_long_a_record_is_kept(cases, site):
    page = site.browser(MEMBER).get(f"{URL}/{close(cases)}/retention")
    page.mustcontain("10 years from closing", "turns 21")


def test_not_even_the_system_destroys_a_case_on_hold(cases):
    case_id = close(cases)
    decide(cases, case_id, "hold")
    cases.lock(case_id, by=SYSTEM)
    with pytest.raises(CaseOnHold):
        cases.destroy(case_id, by=SYSTEM)
