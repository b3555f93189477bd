"""The ledger after "Same person", when hours are reversed or the two profiles are merged.

The listed record is ticked at 16:00, her account scans at 16:20, and both leave at 17:00.
"""

from dataclasses import replace

import pytest

from tests.integration.activities.back_entries.town import at
from tests.simulation.cast import Person
from tests.simulation.features.founding import register
from tests.simulation.features.programme import build_shift, publish


class Twice:
    """A woman who is credited for one shift under both of her profiles."""

    def __init__(self, town):
        self.town = town
        county = town.county
        host = county.organisation("East Town")
        self.record = Person("Listed", "孙玉兰", "1961-09-12", "Hill Village", phone="13800001111")
        home_id = county.organisation("Hill Village").id
        body = self.record.registration() | {"organisation_id": home_id, "consent_version": "1"}
        del body["password"]
        self.record.id = town.call("POST volunteers/enter", **body)["volunteer_id"]
        passport = {"kind": "passport", "number": "G00001111"}
        self.account = replace(self.record, label="Account", document=passport)
        register(county, self.account)
        county.people += [self.record, self.account]
        town.settle()
        [shift] = publish(county, town.cadre, host, shifts=[build_shift(at(31, 16), 1)])["shifts"]
        route = f"shifts/{shift['shift_id']}"
        county.wait_until(at(31, 16))
        people = [{"volunteer_id": self.record.id}]
        town.call(f"POST {route}/entries", people=people, word="接龙", here=True)
        county.wait_until(at(31, 16, 20))
        token = town.call(f"GET {route}/code")["url"]
        key = town.call("POST check-ins/join", self.account, token=token)["sign_up_id"]
        self.sign_up = f"sign-ups/{key}"
        county.wait_until(at(31, 17))
        rows = [{"volunteer_id": row.id, "action": "out"} for row in (self.record, self.account)]
        town.call(f"POST {route}/roll-call", rows=rows)

    def answer(self, same):
        self.town.call(f"POST {self.sign_up}/listed-match", same=same)

    def merge_and_undo(self):
        profile = f"volunteers/{self.record.id}"
        checked = {"reason": "当面核对过证件", "documents_checked": True, "phone_checked": True}
        self.town.call(f"POST {profile}/merge", into=self.account.id, **checked)
        assert self.minutes() == (0, 60)
        self.town.call(f"POST {profile}/unmerge", reason="不是同一个人")

    def minutes(self):
        return self.town.minutes(self.record), self.town.minutes(self.account)


@pytest.mark.parametrize("before", ["nothing", "a reversal", "not here", "an undone merge"])
def test_the_listed_minutes_move_once_and_come_back(town, before):
    woman = Twice(town)
    if before == "a reversal":
        journal = town.county.db.hours["journals"].find_one({"volunteer_id": woman.account.id})
        town.call(f"POST journals/{journal['_id']}/reverse", reason="重复登记")
    elif before == "not here":
        town.call(f"POST {woman.sign_up}/not-here")
        town.call(f"POST {woman.sign_up}/accept")
    elif before == "an undone merge":
        woman.merge_and_undo()
    apart = (60, 0 if before == "a reversal" else 40)
    assert woman.minutes() == apart

    woman.answer(True)
    assert woman.minutes() == (0, 60)

    woman.answer(None)
    assert woman.minutes() == apart
    town.verify()


def test_a_merge_and_its_undo_leave_the_answer_standing(town):
    woman = Twice(town)
    woman.answer(True)

    woman.merge_and_undo()

    assert woman.minutes() == (0, 60)
    woman.answer(None)
    assert woman.minutes() == (60, 40)
    town.verify()
