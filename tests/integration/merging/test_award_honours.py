"""An award nomination shows the nominee's hours, and a won award becomes her honour.

The registers service handles awards: a round invites nominations, and the hours service lists a won
award among the volunteer's honours, where the status "stands" means valid.

``system`` (conftest.py) runs all five services in one process. Events move only on ``deliver()``;
``publish()`` returns the undelivered ones, so that a test can delay them. ``register(n)`` returns
the ids of new volunteers. ``serve((volunteer, 0, 2))`` holds a shift that the volunteer attends
from hour 0 to hour 2. ``call(service, route, caller)`` acts as a coordinator by default.
``merge(old, new)`` merges a duplicate profile into the surviving one.
"""

import bson
import pytest

from services.registers.records.awards.cases.nominations import NOMINATIONS
from services.registers.records.awards.cases.rounds import ROUNDS
from services.registers.records.awards.domain import AlreadyNominated
from services.registers.store import OUTBOXES
from services.registers.store.inventory import INVENTORY
from shared.cases import SYSTEM, CaseRepository, File, schemas
from shared.privacy.download import collect
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from shared.security.auth import Grant, Identity
from tests.support.shared_apps import find_everywhere

DEEDS, EVIDENCE = "照顾独居老人十二年", "派出所复函"


class Round:
    """An award round of the town. ``nominator`` nominates and ``chair`` decides."""

    def __init__(self, system, **rules):
        self.system, context = system, system.contexts["registers"]
        self.nominator, self.chair = (
            Identity(key, "", (Grant("coordinator", "/"),)) for key in system.register(2)
        )
        self.cases = CaseRepository(NOMINATIONS, context)
        values = {"title": "三八红旗手", "level": "town", "nominee_type": "person", "places": 3}
        values |= {
            "organisation_id": system.town,
            "starts": "2026-01-01",
            "nominate_by": "2030-01-01",
        }
        values = schemas.create_schema(ROUNDS).load(values | rules)
        self.id = CaseRepository(ROUNDS, context).create(values, by=self.chair)["_id"]

    def nominate(self, **values):
        values = schemas.create_schema(NOMINATIONS).load(
            {"award_id": self.id, "deeds": DEEDS, **values}
        )
        key = self.cases.create(values, by=self.nominator)["_id"]
        self.system.deliver()
        return self.cases.get(key, by=SYSTEM)

    def award(self, nomination):
        """Take the nomination through vetting and public notice to the award; return its id."""
        key, paper = nomination["_id"], {"confirmed": True, "evidence": EVIDENCE}
        if nomination["pending_levels"]:
            self.cases.apply(key, "review", {"opinion": "同意"}, by=self.chair)
        self.cases.apply(key, "vet", paper | {"file": File("a.txt", b"scan")}, by=self.chair)
        self.cases.apply(key, "record_consent", paper, by=self.chair)
        self.cases.apply(key, "publish", by=self.chair)
        self.system.clock.advance(days=14)
        self.cases.apply(key, "award", by=self.chair)
        return key


@pytest.mark.slow
def test_an_award_follows_a_merge_a_revocation_and_an_erasure(system):
    old, new = system.register(2)
    system.serve((old, 0, 1), (new, 1, 3))
    training = {"title": "急救", "content": "包扎", "minutes": 90, "date": "2026-01-05"}
    system.call(
        "hours", "POST /trainings", organisation_id=system.town, volunteer_ids=[old], **training
    )
    members = [{"member_id": key} for key in (old, new)]
    group = Round(system, nominee_type="group").nominate(
        name="服务队", deeds="助老", organisation_id=system.town, nominee_members=members
    )
    assert (group["minutes"], group["birth_date"]) == (180, None)

    award = Round(system, min_hours=3, min_age=18)
    nomination = award.nominate(volunteer_id=old)
    assert [nomination[name] for name in ("minutes", "star", "trainings")] == [60, 0, ["急救"]]
    assert system.db.notifications.messages.find_one(
        {"volunteer_id": old, "kind": "volunteer_nominated"}
    )
    system.merge(old, new)
    system.deliver()
    with pytest.raises(AlreadyNominated):
        award.nominate(volunteer_id=new)
    award.cases.apply(nomination["_id"], "refresh", by=award.chair)
    system.deliver()
    key = award.award(nomination)
    system.deliver()
    [honour] = system.call("hours", "GET /honours/me", new)["items"]
    assert (honour["title"], honour["level"], honour["status"]) == ("三八红旗手", "town", "stands")
    assert award.cases.get(key, by=Identity(new, ""))["status"] == "awarded"

    system.call("hours", f"POST /honours/{key}/revoke", reason="材料不实")
    system.deliver()
    assert award.cases.get(key, by=SYSTEM)["status"] == "revoked"

    database = system.db.registers
    download = str(collect("registers", database, INVENTORY, [new, old]))
    assert DEEDS in download
    assert EVIDENCE not in download
    erase(ServiceData("registers", database, INVENTORY, OUTBOXES, ""), Redactor([new, old], []))
    stored = b"".join(bson.encode(row) for row in find_everywhere(database) if key in str(row))
    assert not any(text.encode() in stored for text in (DEEDS, EVIDENCE, nomination["name"]))


@pytest.mark.slow
def test_revocation_delivered_before_its_award_stays_in_force(system):
    [person] = system.register(1)
    award = Round(system)
    key = award.award(award.nominate(volunteer_id=person))
    late, system.queue = system.publish(), []
    award.cases.apply(key, "revoke", {"reason": "材料不实"}, by=award.chair)
    system.deliver()
    system.queue += late * 2
    system.deliver()
    [honour] = system.call("hours", "GET /honours/me", person)["items"]
    assert honour["revoked"]["reason"] == "材料不实"
    assert not system.db.registers.lines.find_one({"_id": {"$regex": key}, "what": {"$ne": None}})


def test_reasons_for_revoking_the_duplicates_records_go_to_her_inbox_after_an_undo(system):
    old, new = system.register(2)
    system.serve((old, 0, 1))
    system.deliver()
    system.end_notices()
    certificate = system.certify(old)
    honour = system.call(
        "hours", "POST /honours", volunteer_id=old, title="标兵", date="2026-05-03"
    )
    system.merge(old, new)
    system.deliver()
    for path in (f"honours/{honour['honour_id']}", f"certificates/{certificate['number']}"):
        system.call("hours", f"POST /{path}/revoke", reason="材料不实")
    system.deliver()

    def recipients():
        query = {"kind": {"$in": ["honour_revoked", "certificate_revoked"]}}
        query["volunteer_id"] = {"$in": [old, new]}
        return [row["volunteer_id"] for row in system.db.notifications["messages"].find(query)]

    assert recipients() == [new, new]
    system.undo(old)
    system.deliver()
    assert recipients() == [old, old]


@pytest.mark.slow
def test_a_volunteers_award_is_one_honour_of_the_rounds_year(system):
    [winner] = system.register(1)
    award = Round(system, for_year=2025)
    award.award(award.nominate(volunteer_id=winner))
    system.deliver()

    assert system.db.hours.honours.find_one({"volunteer_id": winner})["for_year"] == 2025
    rows = system.db.registers.lines.find({"what": {"$in": ["award", "honour"]}})
    assert [row["day"] for row in rows] == ["2025", "2025"]

    rounds = CaseRepository(ROUNDS, system.contexts["registers"])
    rounds.edit(award.id, {"for_year": 2024}, by=award.chair)
    system.deliver()

    assert system.db.hours.honours.find_one({"volunteer_id": winner})["for_year"] == 2024
    rows = system.db.registers.lines.find({"what": {"$in": ["award", "honour"]}})
    assert [row["day"] for row in rows] == ["2024", "2024"]
    told = {"kind": "honour_awarded", "volunteer_id": winner}
    assert system.db.notifications["messages"].count_documents(told) == 1


@pytest.mark.slow
def test_a_winner_counts_where_she_was_nominated_if_she_moves_before_the_award(system):
    [winner] = system.register(1)
    award = Round(system, for_year=2025)
    nomination = award.nominate(volunteer_id=winner)
    other = system.db.hours.organisations.find_one({"name": "西一镇"})
    moved = {"organisation_id": other["_id"], "organisation_path": other["path"]}
    system.db.hours.people.update_one({"_id": winner}, {"$set": moved})
    key = award.award(nomination)
    system.deliver()
    home = {name: nomination[name] for name in moved}
    system.db.hours.people.update_one({"_id": winner}, {"$set": home})  # for the final verify

    rows = system.db.registers.lines.find({"_id": {"$in": [key, f"{key}-award"]}})
    assert [row["path"] for row in rows] == [nomination["organisation_path"]] * 2
