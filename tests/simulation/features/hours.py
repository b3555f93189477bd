"""Volunteers earn hours, coordinators reverse them, and people look at each other's records.

Checks that a merge which is undone leaves each balance as it was.
"""

from tests.simulation.feature import Feature
from tests.simulation.features.attendance import serve
from tests.simulation.features.duties import act, pick_actor, responsible
from tests.simulation.features.ledger import active_credits, next_time, people_with
from tests.simulation.features.picking import people_where, pick_coordinator
from tests.simulation.features.programme import pick_host
from tests.simulation.violations import Violation

feature = Feature()

_SHIFTS = {
    "2 hours": (None, 2),
    "5 hours": (None, 5),
    "10 hours": (7, 10),
    "13 hours": (7, 13),
    "a night": (23, 3),
}
_LISTS = ("corrections", "corrections/me", "back-entries", "objections", "objections/mine")
_OTHER_LISTS = ("evaluations/me", "notices", "messages", "findings", "hours/me/statement")


def hold_shift(county, turn, shifts):
    """Let one or two people serve a shift of one of these lengths."""
    organiser, organisation = pick_host(county, turn)
    active = [row for row in people_where(county, {"status": "active"}) if not row.role]
    people = [turn.pick("person", active)]
    if turn.chance("two people", 0.4):
        people.append(turn.pick("second", [row for row in active if row not in people]))
    length = turn.pick("length", shifts)
    names, (hour, hours) = " and ".join(map(str, people)), _SHIFTS[length]
    turn.say(f"{organiser} records {length} for {names} in {organisation}")
    if hour:
        county.wait_until(next_time(county, hour))
    serve(county, organiser, organisation, people, hours)


@feature.action(weight=5)
def serve_shift(county, turn):
    hold_shift(county, turn, ["2 hours", "2 hours", "5 hours", "10 hours"])


@feature.action()
def reverse_credit(county, turn):
    credit = turn.pick("credit", active_credits(county))
    staff = responsible(county, "coordinator", credit["organisation_id"], credit["volunteer_id"])
    actor = pick_actor(county, turn, staff)
    turn.say(f"{actor} reverses {credit}")
    route = f"POST journals/{credit['_id']}/reverse"
    act(county, actor, route, "a wrong credit", lambda: actor in staff, reason="记录有误")


@feature.action(weight=2)
def browse(county, turn):
    """Read whatever the service offers. Private is checked in every response."""
    reader, subject = turn.pick("reader", county.people), turn.pick("subject", county.volunteers)
    turn.say(f"{reader} browses her lists and the records of {subject}")
    routes = [*_LISTS, *_OTHER_LISTS, f"hours/volunteers/{subject.id}/statement"]
    routes.append(f"evaluations?volunteer_id={subject.id}")
    for collection in ("corrections", "objections"):
        ids = county.db.hours[collection].distinct("_id", {"volunteer_id": subject.id})
        routes += [f"{collection}/{key}" for key in ids]
    for route in routes:
        county.send(reader, f"GET {route}")


def _balance(county, person):
    hours = county.call(county.administrator, f"GET hours/volunteers/{person.id}")
    wallet = county.call(county.administrator, f"GET currency/volunteers/{person.id}")
    names = ("minutes", "imported_minutes", "attendances", "star")
    return {name: hours.get(name) or 0 for name in names} | {"time credits": wallet["minutes"]}


@feature.action(weight=1.5)
def merge_and_undo(county, turn):
    unmerged = people_where(county, {"status": "active"})
    people = [row for row in people_with(county, "accounts") if row in unmerged and not row.role]
    duplicate = turn.pick("duplicate", people)
    survivor = turn.pick("survivor", [row for row in people if row is not duplicate])
    coordinator, pair = pick_coordinator(county, turn, duplicate, survivor), (duplicate, survivor)
    turn.say(f"{coordinator} merges {duplicate} into {survivor}, and undoes that at once")
    county.wait_until(county.from_now(minutes=1))
    before = [_balance(county, person) for person in pair]
    body = {
        "into": survivor.id,
        "reason": "当面核对过证件",
        "documents_checked": True,
        "phone_checked": True,
    }
    county.call(coordinator, f"POST volunteers/{duplicate.id}/merge", **body)
    county.bus.settle()
    # Entries whose minutes change go on public notice again, and earn their credits later.
    is_sum = _balance(county, survivor)["minutes"] == sum(row["minutes"] for row in before)
    county.call(coordinator, f"POST volunteers/{duplicate.id}/unmerge", reason="不是同一个人")
    county.bus.settle()
    for person, old in zip(pair, before, strict=True):
        new = _balance(county, person)
        for name in [name for name in old if old[name] != new[name]][:1]:
            if is_sum or name != "time credits":
                kind = f"merging and undoing changes a balance's {name}"
                detail = f"{person} had {old[name]} and has {new[name]}."
                county.report(Violation("Reversible", kind, detail))
