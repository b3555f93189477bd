"""Staff record, import and revoke honours, training and evaluations.

Checks that uploading a file or commending again adds nothing, that no record precedes a birth, and
who reads an evaluation.
"""

from services.hours.benefits.recognition.cases import evaluations, honours, trainings
from tests.simulation.feature import Feature
from tests.simulation.features.duties import accounts_of, has_role, responsible
from tests.simulation.features.field_values import today
from tests.simulation.features.ledger import active_credits, as_csv, is_outside_lifetime, run_import
from tests.simulation.features.picking import pick_coordinator
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature(needs=["hours"])

HONOURS = Workflow(honours.HONOURS, "honours", service="hours")
TRAININGS = Workflow(trainings.TRAININGS, "trainings", service="hours", waiting=())
EVALUATIONS = Workflow(evaluations.EVALUATIONS, "evaluations", service="hours")
for workflow in (HONOURS, TRAININGS, EVALUATIONS):
    workflow.declare(feature, 1, check=False)

TITLES = ("优秀志愿者", "三八红旗手")
# An empty cell takes the date.
_FILES = {
    "honours": {"荣誉名称": TITLES[0], "授予日期": "", "授予单位": "区妇联"},
    "trainings": {
        "培训名称": "急救",
        "培训日期": "",
        "培训时长": 2,
        "举办单位": "红十字会",
    },
}


@feature.action(weight=2)
def record_honour(county, turn):
    person, title = turn.pick("person", county.volunteers), turn.pick("title", TITLES)
    actor, level = pick_coordinator(county, turn, person), turn.pick("level", ("town", "county"))
    values = {"volunteer_id": person.id, "title": title, "level": level}
    HONOURS.create(county, turn, actor, f"for {person}", **values)


@feature.action(weight=1.5)
def commend(county, turn):
    people = [turn.pick(name, county.volunteers) for name in ("person", "second person")]
    actor = pick_coordinator(county, turn, people[0])
    year = int(today(county)[:4]) - turn.pick("years ago", (1, 0))
    turn.say(f"{actor} commends {people[0]} and {people[1]} for {year}")
    body = {"volunteer_ids": [person.id for person in people], "title": TITLES[0], "for_year": year}
    first = county.call(actor, "POST honours/commendations", **body)
    county.add("commendation", first["commendation_id"], giver=actor.id)
    count = county.db.hours["honours"].count_documents({})
    county.call(actor, "POST honours/commendations", **body)
    if county.db.hours["honours"].count_documents({}) != count:
        county.report(Violation("Reversible", "commending again adds an honour", str(people[0])))


@feature.action(weight=0.5)
def revoke_commendation(county, turn):
    commendation = turn.pick("commendation", county.things("commendation"))
    actor = county.person(commendation.facts["giver"])
    turn.say(f"{actor} revokes {commendation}")
    route = f"POST honours/commendations/{commendation.id}/revoke"
    recipients = county.call(actor, route, reason="名单有误")["recipients"]
    if not all(recipient["is_revoked"] for recipient in recipients):
        fault = "a revoked commendation leaves an honour"
        county.report(Violation("Reversible", fault, str(commendation)))


@feature.action(weight=1.5)
def record_training(county, turn):
    person = turn.pick("person", county.volunteers)
    actor = pick_coordinator(county, turn, person)
    turn.say(f"{actor} records a training for {person}")
    body = {"title": "急救", "content": "心肺复苏", "minutes": 90, "date": today(county)}
    body |= {"organisation_id": county.profile(person)["organisation_id"]}
    county.call(actor, "POST trainings", volunteer_ids=[person.id], **body)


@feature.action(weight=3)
def evaluate(county, turn):
    credit = turn.pick("credit", active_credits(county))
    host_id, subject_id = credit["organisation_id"], credit["volunteer_id"]
    actor = turn.pick("actor", responsible(county, "organiser", host_id, subject_id))
    subjects = accounts_of(county, subject_id)

    def may_read(county, reader):
        ids = accounts_of(county, *subjects)
        homes = county.db.volunteers["people"].distinct("organisation_id", {"_id": {"$in": [*ids]}})
        return (
            reader.id in ids
            or has_role(county, reader, "organiser", host_id)
            or any(has_role(county, reader, "coordinator", home) for home in homes)
        )

    kind = turn.pick("kind", ("organiser", "served"))
    values = {"volunteer_id": subject_id, "activity_id": credit["activity_id"], "kind": kind}
    values |= {"said_by": "李奶奶" if kind == "served" else None}
    values["text"] = county.private_text("an evaluation", actor, may_read)
    EVALUATIONS.create(county, turn, actor, f"of {credit}", **values)


@feature.action()
def import_records(county, turn):
    kind, person = turn.pick("kind", _FILES), turn.pick("person", county.volunteers)
    actor, has_preview = pick_coordinator(county, turn, person), turn.chance("preview")
    day = turn.pick("day", ("2023-03-08", "2023-03-08", "2015-03-08"))
    turn.say(f"{actor} imports {kind} of {day} for {person}")
    cells = {"志愿者编号": person.number} | {
        name: cell or day for name, cell in _FILES[kind].items()
    }
    form = {"organisation_id": county.profile(person)["organisation_id"]}
    county.bus.settle()
    ids = [*accounts_of(county, person.id)]
    same = {"volunteer_id": {"$in": ids}, "date": day, "revoked": None}
    before = county.db.hours[kind].count_documents(same)
    content = as_csv([cells, cells.values()])
    run_import(county, actor, kind, f"{kind}.csv", content, has_preview=has_preview, **form)
    after = county.db.hours[kind].count_documents(same)
    if after > before and is_outside_lifetime(county, county.holder(person).id, day):
        fault = f"{kind} from before a volunteer's birth are imported"
        county.report(Violation("Still true", fault, str(person)))
    if after > max(1, before):
        county.report(Violation("Reversible", f"uploading {kind} again adds a record", str(person)))
