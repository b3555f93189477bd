"""A shift's staff check in person whether an account and a listed profile are one woman's.

Private: their word alone merges the two only if the account has proved the listed phone.
"""

from contextlib import nullcontext

from tests.simulation.feature import Feature
from tests.simulation.features.merge_trails import following_merge
from tests.simulation.features.programme import find_sign_ups, upcoming_shifts
from tests.simulation.features.sign_ups import sign_up
from tests.simulation.violations import Violation

feature = Feature(needs=["claims", "sign_ups"])


def _pick_pair(county, turn):
    county.wait_until(county.from_now(minutes=2))  # a job publishes the pairs
    county.bus.settle()
    rows = county.db.activities["people"].find({"claimant_ids.0": {"$exists": True}})
    pairs = [
        (county.person(row["_id"]), county.person(key))
        for row in rows
        for key in row["claimant_ids"]
    ]
    return turn.pick("pair", pairs, lambda pair: pair[1].label)


@feature.action(weight=3)
def sign_up_with_new_account(county, turn):
    _, account = _pick_pair(county, turn)
    sign_up(county, turn, account, turn.pick("shift", upcoming_shifts(county)))


@feature.action(weight=4)
def check_pair(county, turn):
    record, account = _pick_pair(county, turn)
    ids = {"$in": [record.id, account.id]}
    row = turn.pick("sign-up", find_sign_ups(county, "accepted", volunteer_id=ids))
    checker = turn.pick("checker", county.staff("organiser", row["organisation_id"]))
    answer = "different" if turn.chance("different", 0.2) else "same"
    turn.say(f"{checker} checks {account} against {record}, and answers {answer}")
    county.call(checker, f"POST shifts/{row['shift_id']}/pairs/{row['volunteer_id']}/check")
    county.bus.settle()
    own, listed = county.profile(account), county.profile(record)
    is_proved = own.get("phone_proved_at") and own["phone"] == listed["phone"]
    may_merge = is_proved and answer == "same"
    with following_merge(county, record, account) if may_merge else nullcontext():
        route = f"PUT volunteers/{row['volunteer_id']}/pair-check"
        county.call(checker, route, answer=answer, number_tail=account.number[-4:])
    if county.profile(record).get("merged_into") and not may_merge:
        county.report(Violation("Private", "a check on site merges without proof", str(record)))
    county.expire_tokens()
