"""Administrators create and revoke API keys, and programs publish and read with them.

Private: a key that is revoked, or whose creator no longer administers it, opens nothing; a key
reads no roster outside its organisation, and no phone number.
"""

from shared.security.api_keys import PERMISSIONS
from tests.simulation.county import Refused
from tests.simulation.feature import Feature
from tests.simulation.features.programme import build_shift, find_activities, label_activity
from tests.simulation.violations import Violation

feature = Feature()


def send_with_key(county, text, route, **body):
    """Send a request as the program that holds the key, and return even a refusal."""
    options = {"json": body} if body else {}
    return county.send(None, route, headers={"Authorization": f"Bearer {text}"}, **options)


def _call(county, key, route, **body):
    if not (reply := send_with_key(county, key.facts["text"], route, **body)).ok:
        raise Refused(route, reply)
    return reply.data


@feature.action()
def create(county, turn):
    organisation = turn.pick("organisation", county.organisations)
    actor = turn.pick("actor", county.staff("administrator", organisation.id))
    turn.say(f"{actor} creates an API key for {organisation}")
    key = county.call(
        actor,
        "POST grants/keys",
        name=f"网站 {len(county.things('key')) + 1}",
        organisation_id=organisation.id,
        permissions=list(PERMISSIONS),
        expires_on=county.from_now(days=200).date().isoformat(),
    )
    county.add("key", key["key_id"], text=key["key"], by=actor.id, organisation_id=organisation.id)


@feature.action(weight=0.5)
def revoke(county, turn):
    key = turn.pick("key", county.things("key"))
    turn.say(f"{county.administrator} revokes {key}")
    county.call(county.administrator, f"DELETE grants/keys/{key.id}")
    key.facts["is_revoked"] = True


@feature.action()
def publish_activity(county, turn):
    key = turn.pick("key", county.things("key"))
    person = turn.pick("person in charge", county.staff("organiser"))
    turn.say(f"a program with {key} publishes an activity that {person} is in charge of")
    draft = _call(
        county,
        key,
        "POST activities",
        title="社区清洁",
        kind="助老",
        description="清扫街道。",
        risks="无特殊风险",
        address="文化礼堂",
        organisation_id=key.facts["organisation_id"],
        person_in_charge_id=person.id,
        shifts=[build_shift(county.from_now(days=2))],
    )
    label_activity(county, draft["activity_id"])
    _call(county, key, f"POST activities/{draft['activity_id']}/publish")


@feature.action()
def read_roster(county, turn):
    key = turn.pick("key", county.things("key"))
    activity = turn.pick("activity", find_activities(county, "published", "closed"))
    turn.say(f"a program with {key} reads the roster of {activity}")
    county.bus.settle()
    rows = _call(county, key, f"GET rosters?activity_id={activity.id}")["items"]
    unit_id = key.facts["organisation_id"]
    host = county.db.volunteers["organisations"].find_one({"_id": activity["organisation_id"]})
    creators = [person.id for person in county.staff("administrator", unit_id)]
    if key.facts.get("is_revoked") or key.facts["by"] not in creators:
        county.report(Violation("Private", "a key works after it has ended", str(key)))
    if f"/{unit_id}/" not in host["path"] or any(row["phone"] for row in rows):
        county.report(Violation("Private", "a key reads more of a roster than it may", str(key)))
