"""Bulletins about activities that have taken place, their numbers and their news items."""

from tests.simulation.feature import Feature
from tests.simulation.features.programme import find_activities

feature = Feature(needs=["closing"])
_PATH = "activities/bulletins"


def _pick_activity(county, turn):
    activity = turn.pick("activity", find_activities(county, "ended", "closed"))
    staff = county.staff("coordinator", activity["organisation_id"])
    return activity, turn.pick("coordinator", staff)


@feature.action(weight=0.3)
def name_co_hosts(county, turn):
    activity, coordinator = _pick_activity(county, turn)
    turn.say(f"{coordinator} names the co-hosts of {activity}")
    county.call(coordinator, f"PUT activities/{activity.id}/co-hosts", co_hosts=["司法所、卫生院"])


@feature.action(weight=0.5)
def issue_bulletin(county, turn):
    activity, coordinator = _pick_activity(county, turn)
    sequel = turn.pick("then", ("keeps it", "renumbers it", "publishes it", "deletes it"))
    turn.say(f"{coordinator} issues a bulletin about {activity} and {sequel}")
    key = county.call(coordinator, f"POST {_PATH}", activity_ids=[activity.id])["bulletin_id"]
    county.call(coordinator, f"POST {_PATH}/{key}/issue")
    county.call(coordinator, f"GET {_PATH}/{key}/bulletin.docx")
    if sequel == "renumbers it":
        county.call(coordinator, f"PATCH {_PATH}/{key}", number=2)
    elif sequel == "publishes it":
        county.call(coordinator, f"PUT {_PATH}/{key}/news", photo_id=None)
    elif sequel == "deletes it":
        county.call(coordinator, f"DELETE {_PATH}/{key}")
