"""Award rounds, nominations, their public notices and objections.

Checks that a winner meets the round's rules, and that only uninvolved coordinators read objections.
"""

import re
from datetime import date, datetime, timedelta

from services.registers.records.awards.cases import nominations, notices, rounds
from shared.time.births import age_range
from tests.simulation.feature import Feature, Turn
from tests.simulation.features import recognition
from tests.simulation.features.duties import accounts_of, has_role, responsible
from tests.simulation.features.field_values import today
from tests.simulation.features.ledger import account_of, people_with
from tests.simulation.features.workflows import Workflow

feature = Feature(needs=["earlier_hours"])

_TITLES = ("三八红旗手", "最美志愿者")
_NOTICE = timedelta(days=16)
_RULES = {
    "no further rule": {},
    "a minimum of 60 hours": {"min_hours": 60},
    "a minimum age of 30": {"min_age": 30},
    "another honour required": {"prerequisite": recognition.TITLES[0]},
}
_INACTIVE = r"(?i)has left|>left<|deceased|died|no longer|suspended"
_ROUND_EDITS = {"one place": {"places": 1}, "a minimum of 70 hours": {"min_hours": 70}}


def _nomination_actors(county, record, transition):
    if transition and transition.role == "volunteer":
        ids = record["service_ids"] or [record["by"]]
        return [county.holder(person) for person in county.people if person.id in ids]
    level_id = [*record["pending_levels"], record["host_id"]][0]
    return responsible(county, "coordinator", level_id, record["by"], *record["nominee_ids"])


def _objection_actors(county, record, _transition):
    (nomination,) = NOMINATIONS.records(county, _id=record["nomination_id"])
    involved = (nomination["by"], *nomination["nominee_ids"])
    staff = responsible(county, "coordinator", nomination["host_id"], *involved)
    return [person for person in staff if _is_coordinator(county, person)]


def _is_coordinator(county, person):
    return any(grant["role"] == "coordinator" for grant in county.profile(person)["grants"])


def _wait_for_notice(county, record, name):
    if name == "award":
        county.wait_until(datetime.fromisoformat(f"{record['notice_from']}T12:00+08:00") + _NOTICE)


def _round_values(_county, turn, _actor, _record, name):
    if name == "edit":
        return _ROUND_EDITS[turn.pick("change", _ROUND_EDITS)]
    return {"reject_pending": True} if name == "close" else {}


def _unmet(county, actor, record, name):
    if name != "award":
        return
    (award,) = ROUNDS.records(county, _id=record["award_id"])
    ids = accounts_of(county, *record["service_ids"])
    winners = NOMINATIONS.records(county, "awarded", award_id=award["_id"])
    faults = {
        "no place is free": len(winners) >= award["places"],
        "an objection is open": OBJECTIONS.records(county, "open", nomination_id=record["_id"]),
        "the decider is a nominee or the nominator": (
            actor.id in ids | accounts_of(county, record["by"])
        ),
        "the nominee has too few hours": (
            sum(account_of(county, key)["minutes"] for key in ids) < (award["min_hours"] or 0) * 60
        ),
    }
    if record["volunteer_id"]:
        faults |= _personal_faults(county, actor, record, award)
    yield from filter(faults.get, faults)


def _personal_faults(county, actor, record, award):
    nominee = county.holder(county.person(record["volunteer_id"]))
    profile = county.call(county.administrator, f"GET volunteers/{nominee.id}")
    honours = county.call(county.administrator, f"GET honours?volunteer_id={nominee.id}")["items"]
    held = {(row["title"], row["level"]) for row in honours if row["status"] == "stands"}
    age = age_range(profile["birth_date"], date.fromisoformat(award["nominate_by"]))
    is_inactive = profile["status"] != "active"
    page = county.read_page(actor, f"/desk/nominations/{record['_id']}") if is_inactive else ""
    return {
        "the nominee is too young": age.may_be_under(award["min_age"] or 0),
        "the nominee lacks the honour required": (
            award["prerequisite"] and award["prerequisite"] not in dict(held)
        ),
        "the nominee holds the title": (
            not award["allows_repeats"] and (award["title"], award["level"]) in held
        ),
        "the nominee is no longer active": is_inactive and not re.search(_INACTIVE, page),
    }


ROUNDS = Workflow(rounds.ROUNDS, "awards", values=_round_values, weights={"close": 1, "reopen": 3})
NOMINATIONS = Workflow(
    nominations.NOMINATIONS,
    "nominations",
    actors=_nomination_actors,
    prepare=_wait_for_notice,
    unmet=_unmet,
    weights={
        "review": 16,
        "consent": 12,
        "record_consent": 6,
        "vet": 16,
        "publish": 4,
        "award": 9,
    },
    waiting=("nominated", "reviewed", "vetted", "on_notice"),
)
OBJECTIONS = Workflow(notices.OBJECTIONS, "award-objections", actors=_objection_actors)
ROUNDS.declare(feature, 0.3, edit=0.5, consult=0.3)
NOMINATIONS.declare(feature, 6, edit=0.5, consult=0.4)
OBJECTIONS.declare(feature, 3, consult=2)


def _open_round(county, turn, actor, host, rule):
    ROUNDS.create(
        county,
        turn,
        actor,
        f"of {host} with {rule}",
        title=turn.pick("title", _TITLES),
        organisation_id=host.id,
        level=host.level,
        nominee_type="family" if "age" not in rule and turn.chance("families", 0.2) else "person",
        starts=today(county),
        nominate_by=today(county, 300),
        prerequisite_level=None,
        **_RULES[rule],
    )


@feature.setup
def open_first_round(county):
    host = county.organisation("East Town")
    _open_round(county, Turn({}), county.administrator, host, "a minimum of 60 hours")


@feature.action()
def open_round(county, turn):
    host = turn.pick("host", county.organisations)
    actor = turn.pick("actor", county.staff("coordinator", host.id))
    _open_round(county, turn, actor, host, turn.pick("rule", _RULES))


@feature.action(weight=3)
def nominate(county, turn):
    award = ROUNDS.pick(county, turn, ROUNDS.records(county, "open"))
    path = county.current_organisation(award["organisation_id"])["path"]
    homes = {row.id: county.profile(row)["organisation_id"] for row in county.people}
    inside = {key for key in {*homes.values()} if path in county.current_organisation(key)["path"]}
    people = [row for row in county.people[::-1] if homes[row.id] in inside]
    if award["min_hours"] and not turn.chance("anybody", 0.03):
        qualified = people_with(county, "accounts", award["min_hours"] * 60)
        people = [row for row in people if row in qualified]
    nominee = turn.pick("nominee", people)
    actor = turn.pick("actor", [nominee, *county.staff("organiser", homes[nominee.id])])
    values = {"volunteer_id": nominee.id}
    if award["nominee_type"] != "person":
        values = {"name": f"{nominee.name}家庭", "organisation_id": homes[nominee.id]}
        values["nominee_members"] = [{"member_id": nominee.id}]
    elif turn.chance("by name", 0.2):
        values = {"name": nominee.name, "organisation_id": homes[nominee.id]}
    about = f"for {nominee}{' by name' * ('name' in values)} in {ROUNDS.label(county, award)}"
    values |= {"award_id": award["_id"], "sex": None, "is_official": None}
    NOMINATIONS.create(county, turn, actor, about, **values)


@feature.action(weight=3)
def object_to_nomination(county, turn):
    record = NOMINATIONS.pick(county, turn, NOMINATIONS.records(county, "on_notice"))
    objector, nomination_id = turn.pick("objector", county.volunteers), record["_id"]
    turn.say(f"{objector} objects to {NOMINATIONS.label(county, record)}")

    def may_read(county, person):
        (row,) = NOMINATIONS.records(county, _id=nomination_id)
        return (
            person.id not in accounts_of(county, row["by"], *row["service_ids"])
            and has_role(county, person, "coordinator", row["host_id"])
            and _is_coordinator(county, person)
        )

    text = county.private_text("an objection to a nomination", objector, may_read)
    county.call(None, f"POST awards/notices/{nomination_id}/objections", text=text, name=text)
    county.add(OBJECTIONS.name, OBJECTIONS.records(county)[-1]["_id"])


@feature.action(weight=6)
def bring_to_notice(county, turn):
    """Take a nomination through all steps that remain before its public notice."""
    records = NOMINATIONS.records(county, "nominated", "reviewed")
    record = NOMINATIONS.pick(county, turn, records)
    involved = (record["by"], *record["nominee_ids"])
    actor = turn.pick("actor", responsible(county, "coordinator", record["host_id"], *involved))
    turn.say(f"{actor} endorses, vets and publishes {NOMINATIONS.label(county, record)}")
    for name in ("review", "vet", "record_consent", "publish"):
        (record,) = NOMINATIONS.records(county, _id=record["_id"])
        if NOMINATIONS.type.is_applicable(NOMINATIONS.type.transition(name), record):
            NOMINATIONS.apply(county, Turn({}), actor, record, name)
            county.bus.settle()


@feature.action(weight=0.7)
def record_honour(county, turn):
    recognition.record_honour(county, turn)


@feature.action(weight=0.4)
def revoke_honour(county, turn):
    recognition.HONOURS.advance(county, turn)
