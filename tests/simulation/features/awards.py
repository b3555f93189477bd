"""Award rounds, nominations, their public notices and objections.

Checks that a winner meets the round's rules, and that only uninvolved coordinators read objections.
"""

from datetime import datetime, timedelta

from services.registers.awards.cases import nominations, notices, rounds
from tests.simulation.feature import Feature, Turn
from tests.simulation.features.field_values import today
from tests.simulation.features.workflows import Workflow

feature = Feature()

_TITLES = ("三八红旗手", "最美志愿者")
_RULES = {
    "no further rule": {},
    "a minimum of 20 hours": {"min_hours": 20},
    "a minimum age of 50": {"min_age": 50},
    "another honour required": {"prerequisite": "优秀志愿者"},
}


def _involved(county, nomination):
    """Return the ids of the nominator and the nominees, with those of their present accounts."""
    ids = {nomination["by"], *nomination["service_ids"]}
    return ids | {county.holder(person).id for person in county.people if person.id in ids}


def _nomination_actors(county, record, transition):
    if transition and transition.role == "volunteer":
        ids = record["service_ids"] or [record["by"]]
        return [county.holder(person) for person in county.people if person.id in ids]
    level_id, involved = (
        [*record["pending_levels"], record["host_id"]][0],
        _involved(county, record),
    )
    return [person for person in county.staff("coordinator", level_id) if person.id not in involved]


def _objection_actors(county, record, _transition):
    (nomination,) = NOMINATIONS.records(county, _id=record["nomination_id"])
    staff = county.staff("coordinator", nomination["host_id"])
    excluded = _involved(county, nomination)
    return [row for row in staff if row.id not in excluded and _is_coordinator(county, row)]


def _is_coordinator(county, person):
    return any(grant["role"] == "coordinator" for grant in county.profile(person)["grants"])


def _wait_for_notice(county, record, name):
    if name == "award":
        county.wait_until(datetime.fromisoformat(f"{record['notice_from']}T12:00+08:00") + _NOTICE)


def _round_values(_county, turn, _actor, _record, name):
    if name == "edit":
        return turn.pick("change", [{"places": 1}, {"places": 3}, *_RULES.values()][:-1], str)
    return {"reject_pending": True} if name == "close" else {}


_NOTICE = timedelta(days=16)
ROUNDS = Workflow(rounds.ROUNDS, "awards", values=_round_values, weights={"close": 1, "reopen": 3})
NOMINATIONS = Workflow(
    nominations.NOMINATIONS,
    "nominations",
    actors=_nomination_actors,
    prepare=_wait_for_notice,
    weights={
        "review": 16,
        "consent": 12,
        "record_consent": 6,
        "vet": 16,
        "publish": 12,
        "award": 9,
    },
    waiting=("nominated", "reviewed", "vetted", "on_notice"),
)
OBJECTIONS = Workflow(notices.OBJECTIONS, "award-objections", actors=_objection_actors)
ROUNDS.declare(feature, 0.5, edit=0.7, consult=0.3)
NOMINATIONS.declare(feature, 14, consult=0.7)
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
        nominee_type=turn.pick("open to", ("person", "person", "person", "family")),
        starts=today(county),
        nominate_by=today(county, 300),
        prerequisite_level=None,
        **_RULES[rule],
    )


@feature.setup
def open_first_round(county):
    host = county.organisation("East Town")
    _open_round(county, Turn({}), county.administrator, host, "no further rule")


@feature.action(weight=1.5)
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
    nominee = turn.pick("nominee", [row for row in county.people[::-1] if homes[row.id] in inside])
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
        return person in _objection_actors(county, {"nomination_id": nomination_id}, None)

    text = county.private_text("an objection to a nomination", objector, may_read)
    county.call(None, f"POST awards/notices/{nomination_id}/objections", text=text, name=text)
    county.add(OBJECTIONS.name, OBJECTIONS.records(county)[-1]["_id"])
