"""Coordinators change the hour rules, for the future or the past, and the working days."""

from tests.simulation.feature import Feature
from tests.simulation.features.duties import act, responsible
from tests.simulation.features.field_values import today
from tests.simulation.features.ledger import labelled, next_time

feature = Feature(needs=["hours"])

NOTICE_RULES = {"no public notice": {"notice_days": 0}, "a long notice": {"notice_days": 10}}
STAR_RULES = {
    "stars on application": {"stars_on_application": True},
    "automatic stars": {"stars_on_application": False},
    "low star thresholds": {"stars": [120, 600, 6000, 12000, 18000]},
    "high star thresholds": {"stars": [12000, 24000, 36000, 60000, 90000]},
}
CREDIT_RULES = {
    "a small wallet": {"cap_minutes": 600},
    "credits that expire": {"expire_months": 1},
    "redeeming from 100 hours": {"redeem_from": 6000},
    "double credits": {"weights": {"助老": 200}},
}
_COUNTING_RULES = {
    "a daily limit of 4 hours": {"day_limit": 240},
    "rounding to the nearest hour": {"step": 60, "rounding": "nearest"},
    "travel time": {"travel_minutes": 30},
    "a break": {"break_after": 180, "break_minutes": 30},
}
_RULES = NOTICE_RULES | STAR_RULES | CREDIT_RULES | _COUNTING_RULES
_RULES["no back-entries"] = {"back_entry_allowed": False}


def _propose(county, author, organisation, values, days=1):
    body = {"organisation_id": organisation.id, "from": today(county, days), "values": values}
    return county.call(author, "POST rules", **body)["row_id"]


def set_rule(county, organisation, values):
    """Have a change proposed and confirmed, which is in force from tomorrow."""
    first, second = county.staff("coordinator", organisation.id)[:2]
    county.call(second, f"POST rules/{_propose(county, first, organisation, values)}/confirm")


def wait_for_first_rules(county):
    """Wait, if need be, until the rules of the starting county are in force."""
    first_day = min(county.db.hours["rules"].distinct("from", {"to": None}))
    if today(county) < first_day:
        county.wait_until(next_time(county, 0))


def change_rule(county, turn, rules):
    """Change one of these rules somewhere, and wait until that is in force."""
    places = [row for row in county.organisations if county.staff("coordinator", row.id)[1:]]
    organisation, rule = turn.pick("organisation", places), turn.pick("rule", rules)
    turn.say(f"From the next day, {organisation} has {rule}")
    set_rule(county, organisation, rules[rule])
    county.wait_until(next_time(county, 0))


@feature.action(weight=3)
def change(county, turn):
    change_rule(county, turn, _RULES)


@feature.action()
def propose(county, turn):
    organisation, rule = turn.pick("organisation", county.organisations), turn.pick("rule", _RULES)
    author = turn.pick("author", county.staff("coordinator", organisation.id))
    turn.say(f"{author} proposes {rule} for {organisation} from next week")
    county.add("rule change", _propose(county, author, organisation, _RULES[rule], 7))


@feature.action(weight=2)
def decide_proposal(county, turn):
    row = turn.pick("change", labelled(county, "rules", confirmed=None, taken_back=None, to=None))
    staff = responsible(county, "coordinator", row["organisation_id"], row["by"])
    actor, is_withdrawn = turn.pick("actor", staff), turn.chance("withdraws", 0.3)
    turn.say(f"{actor} {'withdraws' if is_withdrawn else 'confirms'} {row}")
    route = f"DELETE rules/{row['_id']}" if is_withdrawn else f"POST rules/{row['_id']}/confirm"
    act(county, actor, route, "a rule change", lambda: True)


@feature.action()
def simulate_past(county, turn):
    organisation = turn.pick("organisation", county.organisations)
    author = turn.pick("author", county.staff("coordinator", organisation.id))
    rule = turn.pick("rule", _COUNTING_RULES)
    turn.say(f"{author} simulates {rule} for the last months of {organisation}")
    body = {"from": today(county, -90), "to": today(county, -1), "values": _COUNTING_RULES[rule]}
    trial = county.call(author, "POST rules/trials", organisation_id=organisation.id, **body)
    county.add("simulation", trial["trial_id"])


@feature.action(weight=2)
def apply_simulation(county, turn):
    trial = turn.pick("simulation", labelled(county, "trials", state="counted"))
    staff = responsible(county, "coordinator", trial["organisation_id"], trial["by"])
    actor = turn.pick("actor", staff)
    turn.say(f"{actor} applies {trial}")
    route = f"POST rules/trials/{trial['_id']}/apply"
    act(county, actor, route, "a simulation", lambda: True, reason="统一口径")
    county.wait_until(county.from_now(minutes=1))


@feature.action()
def change_calendar(county, turn):
    days = turn.pick("days ahead", (1, 2, 5))
    kind = turn.pick("kind", ("a holiday", "a working day", "an ordinary day"))
    turn.say(f"The date {days} days ahead is declared {kind}")
    actor, day = county.administrator, today(county, days)
    if kind == "an ordinary day":
        county.call(actor, f"DELETE calendar/days?day={day}")
    else:
        body = {"day": day, "working": kind == "a working day", "reason": "政府通知"}
        county.call(actor, "PUT calendar/days", **body)


@feature.action(weight=0.5)
def confirm_time(county, turn):
    turn.say("The administrator confirms the server's time")

    county.call(county.administrator, "POST clock/confirmations", time=county.now.isoformat())
