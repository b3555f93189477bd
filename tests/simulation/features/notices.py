"""Members object to hours on public notice, and coordinators decide.

Checks that members and coordinators see each notice and objection, and nobody who objected.
"""

from operator import itemgetter

from services.hours.oversight.public_notices import cases
from tests.simulation.feature import Feature
from tests.simulation.features import rules
from tests.simulation.features.duties import (
    Lists,
    accounts_of,
    act,
    has_changed,
    has_role,
    members,
    responsible,
)
from tests.simulation.features.hours import hold_shift
from tests.simulation.features.ledger import active_credits
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature(needs=["hours"])


def _deciders(county, record, _transition):
    journal = county.db.hours["journals"].find_one({"_id": record["journal_id"]})
    involved = [record["by"], record["volunteer_id"], journal["recorded_by"]]
    involved.append(journal.get("evidence", {}).get("approved_by"))
    return responsible(county, "coordinator", record["organisation_id"], *involved)


OBJECTIONS = Workflow(cases.OBJECTIONS, "objections", service="hours", actors=_deciders)
OBJECTIONS.declare(feature, 2)


def _on_notice(county):
    ids = set(county.db.hours["notices"].distinct("lines.journal_id"))
    return [credit for credit in active_credits(county) if credit["_id"] in ids] if ids else []


@feature.action(weight=2)
def serve_shift(county, turn):
    hold_shift(county, turn, ["2 hours"])


@feature.action(weight=0.5)
def change_notice_period(county, turn):
    rules.change_rule(county, turn, rules.NOTICE_RULES)


@feature.action(weight=4)
def object_to_hours(county, turn):
    credit = turn.pick("credit", _on_notice(county))
    organisation_id, subject = credit["organisation_id"], county.person(credit["volunteer_id"])
    entitled = [row for row in members(county, organisation_id) if row is not subject]
    objector = turn.pick("objector", county.people if turn.chance("anybody", 0.1) else entitled)
    turn.say(f"{objector} objects to {credit}")
    parties = accounts_of(county, objector.id, subject.id)

    def may_read(county, person):
        is_party = person.id in accounts_of(county, *parties)
        return is_party or has_role(county, person, "coordinator", organisation_id)

    body = {"journal_id": credit["_id"]}
    body["reason"] = county.private_text("an objection to hours", objector, may_read)
    item, route = "hours on public notice", "POST objections"
    created = act(county, objector, route, item, lambda: objector in entitled, **body)
    if created["objection_id"] not in county.memory.labels:
        county.add(OBJECTIONS.name, created["objection_id"])


@feature.action(weight=2)
def uphold_in_part(county, turn):
    record = OBJECTIONS.pick(county, turn, OBJECTIONS.records(county, "open"))
    actor = turn.pick("actor", _deciders(county, record, None))
    credit = county.db.hours["journals"].find_one({"_id": record["journal_id"]})
    departure = credit["check_in_at"] + (credit["check_out_at"] - credit["check_in_at"]) / 2
    departure = departure.replace(second=0, microsecond=0)
    county.bus.settle()
    OBJECTIONS.apply(county, turn, actor, record, "uphold", check_out_at=departure.isoformat())
    county.bus.settle()
    kept = {"shift_id": credit["shift_id"], "intervals.check_out_at": departure}
    if not county.db.activities["sign_ups"].find_one(kept):
        kind = "the roster lacks the time that an upheld objection left"
        county.report(Violation("Round trip", kind, OBJECTIONS.label(county, record)))


@feature.check
def notices_are_listed(county):
    entries = _on_notice(county)
    if not (entries and has_changed(county, "notices", entries)):
        return
    lists = Lists(county, itemgetter("journal_id"))
    for credit in entries:
        current_id = county.current_organisation(credit["organisation_id"])["_id"]
        readers = {
            "members": members(county, current_id),
            "coordinator": county.staff("coordinator", current_id),
        }
        for name, people in readers.items():
            kind = f"hours on public notice are hidden from their organisation's {name}"
            route = f"notices?organisation_id={current_id}&limit=200"
            yield from lists.check(people, route, credit["_id"], kind, credit)


@feature.check
def objectors_are_not_named(county):
    records = OBJECTIONS.records(county)
    if not (records and has_changed(county, "objectors", records)):
        return
    for record in records[-3:]:
        objector, subject = county.person(record["by"]), county.person(record["volunteer_id"])
        readers = [county.holder(subject), *_deciders(county, record, None)[:1]]
        for reader in [row for row in readers if row.id not in accounts_of(county, objector.id)]:
            text = str(county.send(reader, f"GET objections/{record['_id']}").data)
            if objector.id not in accounts_of(county, subject.id) and (
                objector.id in text or objector.number in text
            ):
                detail = f"{reader} learns that {objector} objected."
                yield Violation("Private", "an objection to hours names the objector", detail)
