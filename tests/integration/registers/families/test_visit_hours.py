"""Timed visits, from the registers API through the hours service's handlers and back.

``village`` (village.py) calls the API and opens pages as ``director``, the village's coordinator,
unless another caller is given: ``county`` is on the county's desk for confidential cases, and
``neighbour`` coordinates another town. ``refusal`` returns the problem type of a refused POST.

A pairing assigns a volunteer to a family. Her visits earn hours once a coordinator confirms them.
``pairing.visit()`` makes a visit of 50 minutes, ``confirm()`` confirms all pending ones as the
director, and ``minutes()`` returns her balance in the hours service. ``findings()`` runs the
consistency checks: "I1" is service without its credit, "I3" a credit without valid evidence. The
clock starts on 28 September 2026 at 10:00.
"""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, timedelta

import pytest

from deploy.verify import attendance, currency, ledger, registers, visits
from deploy.verify.readers import open_databases
from services.hours import consumers as hours_consumers
from services.hours.benefits.certificates.domain.certificate import CertificateRequest
from services.hours.benefits.certificates.operations.gathering import gather_services
from services.hours.oversight.public_notices.operations import finalise_notices, open_new_notices
from services.hours.oversight.public_notices.views import public_notice
from services.hours.reporting.statements.views import read_statement
from services.hours.reporting.statistics.views import annual_statistics
from services.hours.settings import HoursSettings
from services.hours.store import Store as HoursStore
from services.hours.workspace.import_export.operations.exporter import build_exporter
from services.notifications.messages.domain.builders import build_message
from services.registers import consumers as registers_consumers
from services.registers.casework.families.cases.confirmation import (
    count_overdue,
    review_all_confirmations,
)
from services.registers.reporting.work_reports.views.report import Report
from services.registers.store.inventory import INVENTORY
from shared.contracts.catalogue import SERVICES
from shared.contracts.volunteers import VolunteerChanged
from shared.exports.exporter import ExportScope
from shared.ids import new_id
from shared.privacy import download
from tests.integration.registers.desks import COUNTY, PATHS, TOWN, VILLAGE
from tests.integration.registers.families.visit_hours_helpers import read_outbox_events
from tests.integration.verify.figures_agree_helpers import deliver
from tests.support.contexts import make_context
from tests.support.gathering import open_tasks
from tests.support.shared_apps import clear_database, find_everywhere
from tests.unit.registers import sample_events

pytestmark = pytest.mark.slow

IN_COUNTY = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}


class Pairing:
    def __init__(self, village, databases, clock):
        self.village, self.clock = village, clock
        self.databases = replace(databases, registers=village.database)
        self.hours = make_context(HoursStore(databases.hours), clock, HoursSettings())
        databases.hours.organisations.insert_many(village.database.organisations.find())
        self.volunteer, self.family_id = village.add_volunteer("甲"), village.add_family()
        self.id = village.pair(self.family_id, self.volunteer)

    def start(self):
        visit = self.village.post("visits/start", self.volunteer, pairing_id=self.id)
        return f"visits/{visit['visit_id']}"

    def visit(self, minutes=50):
        path = self.start()
        self.clock.advance(minutes=minutes)
        self.village.post(f"{path}/end", self.volunteer, outcome="seen", note="缺药")
        return path

    def reviewed(self, by=None):
        """Return the visits awaiting confirmation, in the form that confirming takes."""
        rows = self.village.get("visits/pending?month=2026-09", by)["items"]
        return [{key: row[key] for key in ("visit_id", "started_at", "ended_at")} for row in rows]

    def confirm(self, by=None):
        self.village.post("visits/confirmations", by, visits=self.reviewed(by))

    def send_to_hours(self, *events):
        deliver(hours_consumers.handlers(self.hours), events)

    def minutes(self, volunteer=None):
        """Deliver every event so far again, newest first, verify, and return the balance."""
        for event in reversed(read_outbox_events(self.databases.registers, "visits")):
            self.send_to_hours(event)
        while open_new_notices(context=self.hours):
            pass
        handlers = registers_consumers.handlers(self.village.context)
        deliver(handlers, read_outbox_events(self.databases.hours, "journals"))
        assert self.findings() == []
        return sum(entry["minutes"] for entry in self.statement(volunteer))

    def statement(self, volunteer=None):
        key = (volunteer or self.volunteer).volunteer_id
        return read_statement(key, None, 50, context=self.hours, language="en")["items"]

    def findings(self):
        checks = (
            attendance.check_attendances_credited,
            attendance.check_credits_supported,
            visits.check_visits_confirmed,
            ledger.check_no_double_counting,
            ledger.check_balances,
            currency.check_earnings,
            registers.check_attendance_rows,
        )
        return [finding for check in checks for finding in check(self.databases)]


def correction(start, end, day="2026-09-28"):
    """Return the body that corrects a visit to these local times."""
    times = {"started_at": f"{day}T{start}:00+08:00", "ended_at": f"{day}T{end}:00+08:00"}
    return {**times, "outcome": "seen", "reason": "在李家忘了点"}


@pytest.fixture(scope="module")
def databases(mongo_uri):
    opened = open_databases(mongo_uri, {name: f"test_{name}_{new_id()}" for name in SERVICES})
    HoursStore(opened.hours).prepare()
    yield opened
    opened.hours.client.drop_database(opened.hours.name)


@pytest.fixture
def pairing(village, databases, clock):
    clear_database(databases.hours)
    return Pairing(village, databases, clock)


def test_a_confirmed_visit_counts_once_for_the_town_without_public_notice(pairing, village):
    pairing.visit()
    assert pairing.minutes() == 0
    request = {"json": {"visits": pairing.reviewed()}, "headers": {"Idempotency-Key": "monthly"}}
    for _ in range(2):
        assert village.call("POST", "visits/confirmations", **request).json == {"confirmed": 1}
    assert [finding.invariant for finding in pairing.findings()] == ["I1"]
    assert pairing.minutes() == 50
    assert public_notice(TOWN, None, 9, by=village.county, context=pairing.hours)["items"] == []
    assert [entry["state"] for entry in pairing.statement()] == ["final"]
    assert finalise_notices(context=pairing.hours) == 1
    earning = f"earn:{pairing.statement()[0]['journal_id']}"
    assert pairing.hours.store.time_credit_journals.existing_ids([earning])
    assert pairing.minutes() == 50
    annual = annual_statistics(TOWN, 2026, village.county, context=pairing.hours)
    assert [annual[name] for name in ("minutes", "attendances", "activities")] == [50, 1, 0]
    town = village.context.store.replicas.organisation(TOWN)
    numbers = Report(town, 2026, None, village.county, village.context).figures.numbers
    assert [numbers[f"volunteers.{name}"].value for name in ("times", "hours")] == [1, 0.8]
    assert village.get(f"families/{pairing.family_id}")["last_seen"] == "2026-09-28"
    own = download.collect(
        "registers", village.database, INVENTORY, [pairing.volunteer.volunteer_id]
    )
    assert "started_at" in repr(own)
    stored = repr([own, *pairing.databases.hours.journals.find()])
    assert not [text for text in (VILLAGE, pairing.family_id, "李秀兰", "缺药") if text in stored]


def test_certificates_and_the_move_out_export_name_the_town(pairing, village):
    pairing.visit()
    pairing.confirm()
    assert pairing.minutes() == 50
    hours, key = pairing.hours, pairing.volunteer.volunteer_id
    pairing.send_to_hours(sample_events.event(VolunteerChanged, volunteer_id=key, **IN_COUNTY))
    signatories = {"name": None, "responsible": "乙", "handler": "丙", "contact": "12338"}
    for organisation_id in (COUNTY, VILLAGE):
        hours.store.certificates.issuers.put(organisation_id, signatories)
    request = CertificateRequest(hours.today, hours.today, "zh")
    [(issuer, services)] = gather_services(request, [key], context=hours)[key].items()
    [line] = services.lines
    assert issuer.name == line["unit"] == "Town 2"
    assert not any(line[name] for name in ("spans", "place", "in_charge", "in_notice"))
    scope = ExportScope(COUNTY, PATHS[COUNTY], village.county.volunteer_id, False)
    [row] = next(build_exporter(hours).tables(scope)).rows
    assert (row["source"], round(row["service"] * 60)) == ("Town 2", 50)


def test_the_hours_outlast_the_pairing_and_the_account(pairing, village):
    path = pairing.visit()
    pairing.confirm()
    pairing.visit(20)
    village.post(f"pairings/{pairing.id}/end", reason="搬家")
    assert not village.can_open(path, pairing.volunteer)
    assert pairing.minutes() == 50
    pairing.confirm()
    key = pairing.volunteer.volunteer_id
    erased = sample_events.event(VolunteerChanged, volunteer_id=key, closed="erased")
    deliver(registers_consumers.handlers(village.context), [erased])
    assert pairing.minutes() == 70


def test_a_coordinator_with_nobody_above_confirms_her_own_visit_with_a_reason(pairing, village):
    pairing.volunteer = village.director
    pairing.id = village.pair(pairing.family_id, village.director)
    pairing.visit()
    body = {"visits": pairing.reviewed(), "alone_reason": "本单位只有我一人"}
    assert village.refusal("visits/confirmations", **body) == "own-visit"
    colleagues = {"_id": {"$ne": village.director.volunteer_id}}
    village.database.people.update_many(colleagues, {"$set": {"roles": []}})
    village.post("visits/confirmations", **body)
    assert pairing.minutes() == 50
    assert [row["kind"] for row in village.get("sole-decisions/registers")["items"]] == ["visits"]


def test_a_coordinators_own_visit_needs_another_coordinator(pairing, village):
    assert village.refusal("visits/start", pairing_id=pairing.id) == "not-your-pairing"
    volunteer, _ = pairing.volunteer, pairing.visit(10)
    pairing.volunteer = village.director
    pairing.id = village.pair(pairing.family_id, village.director)
    path = pairing.visit()
    rows = pairing.reviewed()[::-1]
    assert village.refusal("visits/confirmations", visits=rows) == "own-visit"
    assert village.refusal("visits/confirmations", volunteer, visits=rows) == "role-missing"
    assert village.refusal("visits/confirmations", village.neighbour, visits=rows) == "no-such-case"
    assert pairing.reviewed(village.neighbour) == []
    assert pairing.minutes(volunteer) == 0
    pairing.confirm(village.county)
    assert pairing.minutes() == 50
    assert "缺药" not in str(village.get(path, village.county))
    # Make both visits look self-confirmed, which the checks must report.
    village.database.visits.update_many({}, [{"$set": {"credit.confirmed_by": "$volunteer_id"}}])
    assert [finding.invariant for finding in pairing.findings()] == ["I3", "I3"]


def test_a_visit_never_ended_earns_nothing_until_corrected(pairing, village, clock):
    """A visit lasts at most 8 hours, and a correction moves its start by at most 24."""
    path, volunteer = pairing.start(), pairing.volunteer
    assert pairing.reviewed() == []
    clock.advance(hours=9)
    assert village.refusal(f"{path}/end", volunteer, outcome="seen") == "visit-never-ended"
    for url in ("/pairings", f"/desk/{path}"):
        assert "暂不计时长" in village.browser(volunteer).get(url).text
    assert "更正起止时间后，才能计入时长" in village.browser().get("/desk/visits/pending").text
    # A concern is still passed to the desk, although the visit cannot be ended.
    late = village.post(f"{path}/end", volunteer, outcome="seen", concern="help", note="被欠薪")
    assert late["status"] == "running"
    assert len(village.get("help-requests", village.county)["items"]) == 1
    seen_locally = str([village.get(path), village.get(f"{path}/history")])
    assert "被欠薪" not in seen_locally
    assert "help" not in seen_locally
    for times, problem in {
        ("10:00", "10:00"): "visit-length-invalid",
        ("10:00", "18:01"): "visit-length-invalid",
        ("18:00", "19:01"): "visit-end-in-future",
        ("10:00", "11:00", "2026-08-28"): "visit-start-too-far",
    }.items():
        assert village.refusal(f"{path}/correct", volunteer, **correction(*times)) == problem
    village.post(f"{path}/correct", volunteer, **correction("10:00", "10:40"))
    assert pairing.minutes() == 0
    assert count_overdue(village.director, village.context) == 0
    clock.advance(days=3)  # 1 October: unconfirmed visits of an earlier month are overdue
    assert count_overdue(village.county, village.context) == 1
    assert "逾期 1 天" in open_tasks(village.browser(), "registers").text
    pairing.confirm()
    assert pairing.minutes() == 40


@pytest.mark.parametrize("reversal", ["reject", "void"])
def test_corrections_need_confirmation_and_hours_can_be_reversed(pairing, village, reversal):
    path, stale = pairing.visit(), pairing.reviewed()
    pairing.confirm()
    village.post(f"{path}/correct", pairing.volunteer, **correction("09:30", "10:50"))
    assert village.refusal("visits/confirmations", visits=stale) == "visit-times-changed"
    assert pairing.minutes() == 50
    pairing.confirm()
    assert pairing.minutes() == 80
    finalise_notices(context=pairing.hours)
    village.post(f"{path}/{reversal}", reason="李家说没来")
    assert pairing.minutes() == 0
    assert "李家" not in repr([*find_everywhere(pairing.databases.hours)])


@pytest.mark.parametrize("refusal", ["reject", "void"])
def test_the_volunteer_is_notified_of_refused_hours_without_the_reason(pairing, village, refusal):
    village.post(f"{pairing.visit()}/void", pairing.volunteer, reason="点错了")
    path = pairing.visit()
    village.post(f"{path}/{refusal}", reason="李家说没来")
    [event] = read_outbox_events(village.database, "visits")
    message = build_message(event, UTC)
    assert message.volunteer_id == pairing.volunteer.volunteer_id
    assert "2026年9月28日的走访（访2026-0002）不计入" in message.texts["zh"].body
    assert "李家" not in str(event)
    assert "李家说没来" in village.browser(pairing.volunteer).get(f"/desk/{path}")
    page = village.browser(pairing.volunteer).get("/pairings")
    page.mustcontain(path, "李秀兰", no="· 甲")
    assert {title.text for title in page.html.select(".item-title")} == {"李秀兰"}


def test_time_shared_with_a_shift_counts_once(pairing, clock):
    """The visit (10:00-10:50) and the shift (10:30-12:30) together cover 150 minutes."""
    start = clock() + timedelta(minutes=30)
    pairing.visit()
    pairing.confirm()
    pairing.send_to_hours(sample_events.attendance("two hours", start, "甲", **IN_COUNTY))
    pairing.send_to_hours(*read_outbox_events(pairing.databases.registers, "visits"))
    assert sum(entry["minutes"] for entry in pairing.statement()) == 150


def test_merged_visits_move_to_the_survivor_who_cannot_confirm_them(pairing, village):
    path, survivor = pairing.visit(), village.director
    pairing.confirm()
    assert pairing.minutes() == 50
    pairing.visit(20)
    old, new = pairing.volunteer.volunteer_id, survivor.volunteer_id
    for person, merge in (
        (survivor, {"merged_ids": [old], "merge_targets": []}),
        (pairing.volunteer, {"merged_into": new, "merge_chain": [new], "merge_targets": [new]}),
    ):
        village.replicate(person, **merge)
        state = {"volunteer_id": person.volunteer_id, **IN_COUNTY, **merge}
        pairing.send_to_hours(sample_events.event(VolunteerChanged, **state))
    village.post(f"{path}/correct", **correction("10:00", "10:30"))
    assert village.refusal("visits/confirmations", visits=pairing.reviewed()) == "own-visit"
    pairing.confirm(village.county)
    # The survivor has the corrected 30 minutes and the second visit's 20.
    assert (pairing.minutes(), pairing.minutes(survivor)) == (0, 50)


def merge(pairing, **chains):
    """Publish to both services whom each named person is merged into, nearest first."""
    people = {"visitor": pairing.volunteer, "director": pairing.village.director}
    people["third"] = pairing.village.neighbour
    ids = {name: person.volunteer_id for name, person in people.items()}
    pairing.revision = getattr(pairing, "revision", 1) + 1
    events = []
    for name, person in people.items():
        chain = [ids[other] for other in chains.get(name, ())]
        stored = pairing.village.database.people.find_one({"_id": person.volunteer_id})
        state = {
            "merge_chain": chain,
            "merged_into": chain[0] if chain else None,
            "merged_ids": [ids[other] for other in chains if name in chains[other]],
            "merge_targets": [*{*stored.get("merge_targets", ()), *chain}],
            **{key: stored[key] for key in ("name", "status", "roles")},
        }
        state |= {"volunteer_id": person.volunteer_id, "revision": pairing.revision}
        events.append(sample_events.event(VolunteerChanged, **state, **IN_COUNTY))
    for event in events:
        pairing.send_to_hours(event)
        deliver(registers_consumers.handlers(pairing.village.context), [event, event])


@pytest.mark.parametrize(
    ("chains", "holder"),
    [
        ({"visitor": ["director"]}, "director"),
        ({"director": ["visitor"]}, "visitor"),
        ({"visitor": ["third"], "director": ["third"]}, "third"),
        ({"visitor": ["third", "director"], "third": ["director"]}, "director"),
    ],
)
def test_a_merge_withdraws_a_self_confirmation_until_it_is_undone(pairing, village, chains, holder):
    """Nobody may confirm their own visit, even by a merge of the visitor and the director.

    ``holder`` is the surviving profile, and ``merge(pairing)`` without names undoes all merges.
    """
    people = {"visitor": pairing.volunteer, "director": village.director}
    holder = people.get(holder, village.neighbour)
    path = pairing.visit()
    pairing.confirm()
    assert pairing.minutes() == 50
    finalise_notices(context=pairing.hours)
    merge(pairing, **chains)
    assert pairing.minutes(holder) == 0
    assert len(pairing.reviewed(village.county)) == 1
    merge(pairing)
    assert pairing.minutes() == 50
    assert village.get(path)["status"] == "confirmed"

    merge(pairing, **chains)
    assert village.refusal("visits/confirmations", visits=pairing.reviewed()) == "own-visit"
    pairing.confirm(village.county)
    assert pairing.minutes(holder) == 50
    merge(pairing)
    assert pairing.minutes() == 50


def test_undoing_a_merge_does_not_restore_rejected_hours(pairing, village):
    path = pairing.visit()
    pairing.confirm()
    merge(pairing, visitor=["director"])
    village.post(f"{path}/reject", village.county, reason="自己确认的")
    merge(pairing)
    assert pairing.minutes() == 0


def test_a_merge_withdraws_hours_whose_correction_awaits_confirmation(pairing, village):
    path = pairing.visit()
    pairing.confirm()
    village.post(f"{path}/correct", pairing.volunteer, **correction("09:30", "10:50"))
    merge(pairing, visitor=["director"])
    assert pairing.minutes(village.director) == 0
    merge(pairing)
    assert (pairing.minutes(), village.get(path)["status"]) == (50, "ended")


def test_the_worker_withdraws_confirmations_of_profiles_merged_earlier(pairing, village):
    pairing.visit()
    pairing.confirm()
    assert pairing.minutes() == 50
    key = village.director.volunteer_id
    merged = {"status": "left", "merged_into": key, "merge_chain": [key], "merge_targets": [key]}
    village.replicate(pairing.volunteer, **merged)
    assert [finding.invariant for finding in pairing.findings()] == ["I3"]
    assert [review_all_confirmations(village.context) for _ in range(2)] == [1, 0]
    assert pairing.minutes() == 0
    village.browser(village.county).get("/desk/visits/pending").mustcontain("须重新确认")


def test_only_one_visit_runs_at_a_time(pairing, village):
    def start(_):
        body = {"pairing_id": pairing.id}
        return village.call("POST", "visits/start", pairing.volunteer, json=body).status_code

    with ThreadPoolExecutor(2) as pool:
        assert sorted(pool.map(start, range(2))) == [201, 409]
    untimed = {"pairing_id": pairing.id, "outcome": "seen"}
    assert village.refusal("visits", pairing.volunteer, **untimed) == "visit-in-progress"
