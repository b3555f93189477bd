"""Long days and nights: the parent organisation decides extra hours, and anomalies are reviewed.

Checks that both are on the list of the most local person who may decide them.
"""

from operator import itemgetter

from services.hours.oversight.anomalies import cases
from tests.simulation.feature import Feature
from tests.simulation.features.duties import Lists, act, has_changed, pick_actor, responsible
from tests.simulation.features.hours import hold_shift
from tests.simulation.features.ledger import Labelled
from tests.simulation.features.workflows import Workflow

feature = Feature(needs=["hours"])


def _list_reviewers(county, finding, _transition):
    """Return the coordinators who neither got nor recorded the finding's hours."""
    involved = [*finding["people"], *finding["recorders"]]
    return responsible(county, "coordinator", finding["organisation_id"], *involved)


FINDINGS = Workflow(cases.FINDINGS, "findings", service="hours", actors=_list_reviewers)
FINDINGS.declare(feature, 1.5)

_LIST = "approvals?limit=200"


@feature.action(weight=3)
def serve_long_shift(county, turn):
    hold_shift(county, turn, ["10 hours", "13 hours", "a night"])


@feature.action(weight=0.3)
def scan_for_anomalies(county, turn):
    turn.say("The administrator requests a scan for anomalies")
    county.call(county.administrator, "POST findings/look")
    county.wait_until(county.from_now(minutes=1))


def _waiting_days(county):
    rows = county.db.hours["approvals"].find({"waiting": True}).sort(["date", "_id"])
    return [Labelled(f"the extra hours of {county.label_of(r['volunteer_id'])}", r) for r in rows]


def _approvers(county, day):
    """Return the uninvolved coordinators who are one or two levels above all of the day's hosts."""
    involved = [day["volunteer_id"], *day["recorded_by"], *(row["by"] for row in day["decisions"])]
    staff = responsible(county, "coordinator", "", *involved)
    for claim in day["claims"]:
        ids = county.current_organisation(claim["organisation_id"])["path"].strip("/").split("/")
        above = county.staff("coordinator", ids[max(0, len(ids) - 1 - day["stage"])])
        staff = [person for person in above if person in staff]
    return staff


def _lists(county):
    return Lists(county, itemgetter("volunteer_id", "date"))


@feature.action(weight=3)
def decide_extra_hours(county, turn):
    day = turn.pick("day", _waiting_days(county))
    staff, key = _approvers(county, day), (day["volunteer_id"], day["date"])
    actor, decision = pick_actor(county, turn, staff), "approve"
    if turn.chance("rejects", 0.2):
        decision = "decline"
    turn.say(f"{actor} {decision}s {day}")

    def is_entitled():
        return actor in staff or _lists(county).shows(actor, _LIST, key)

    route, body = f"POST approvals/{'/'.join(key)}", {"decision": decision, "reason": "已经核实"}
    act(county, actor, route, "extra hours", is_entitled, **body)


@feature.check
def extra_hours_are_listed(county):
    days = _waiting_days(county)
    if days and has_changed(county, "extra hours", days):
        lists, kind = _lists(county), "extra hours are not on their approver's list"
        for day in days:
            key = (day["volunteer_id"], day["date"])
            yield from lists.check(_approvers(county, day), _LIST, key, kind, day)
