"""Venue types and shelters. Private: nothing that is linked to a shelter holds a location."""

from services.registers.records.venues.cases.types import VENUE_TYPES
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from tests.simulation.feature import Feature
from tests.simulation.features.picking import pick_office
from tests.simulation.features.plans import VENUES
from tests.simulation.features.programme import publish
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature()
TYPES = Workflow(
    VENUE_TYPES,
    "venue-types",
    waiting=(),
    values=lambda county, _turn, _actor, _record, name: (
        {"title": f"类型{county.step_number}"} if name == "edit" else {}
    ),
)
TYPES.declare(feature, weight=0.5, edit=0.5)


@feature.action()
def define_type(county, turn):
    coordinator, organisation = pick_office(county, turn)
    body = {"title": f"类型{county.step_number}", "organisation_id": organisation.id}
    TYPES.create(county, turn, coordinator, f"for {organisation}", **body)


def _pick_type(county, turn):
    return turn.pick(
        "type", ["rights", "shelter", *(row["title"] for row in TYPES.records(county))]
    )


def _pick_venue(county, turn):
    venue = VENUES.pick(county, turn, VENUES.records(county, "open"))
    return venue, turn.pick("actor", county.staff("organiser", venue["organisation_id"]))


@feature.action(weight=2)
def open_venue_of_type(county, turn):
    (coordinator, organisation), kind = pick_office(county, turn), _pick_type(county, turn)
    body = {"title": f"阵地{county.step_number}", "organisation_id": organisation.id, "type": kind}
    VENUES.create(county, turn, coordinator, f"as {kind}", point="29.45, 119.89", **body)


@feature.action(weight=2)
def change_type(county, turn):
    (venue, actor), kind = _pick_venue(county, turn), _pick_type(county, turn)
    turn.say(f"{actor} changes {VENUES.label(county, venue)} to {kind}")
    address = "东街1号" if kind == "rights" else "保密"
    county.call(
        actor, f"PUT places/{venue['_id']}", title=venue["title"], type=kind, address=address
    )


@feature.action(weight=2)
def publish_at_venue(county, turn):
    venue, actor = _pick_venue(county, turn)
    turn.say(f"{actor} publishes activity {county.step_number} at {VENUES.label(county, venue)}")
    publish(county, actor, county.organisation(venue["organisation_id"]), place_id=venue["_id"])


@feature.action()
def give_venue_afterwards(county, turn):
    venue, actor = _pick_venue(county, turn)
    activity = turn.pick("activity", county.things("activity"))
    turn.say(f"{actor} says that {activity} is at {VENUES.label(county, venue)}")
    county.call(actor, f"PUT activities/{activity.id}/venue", place_id=venue["_id"])


@feature.check
def shelters_have_no_location(county):
    types = ["shelter", *(row["title"] for row in TYPES.records(county, is_shelter=True))]
    for venue in VENUES.records(county, type={"$in": types}) if county.bus.is_settled else ():
        activities = [*county.db.activities["activities"].find({"place_id": venue["_id"]})]
        ids = {"$in": [row["_id"] for row in activities]}
        copies = [
            *county.db.activities["sign_ups"].find({"activity_id": ids}),
            *county.db.hours["activities"].find({"_id": ids}),
        ]
        rows = (venue, *activities, *copies)
        if any(row["address"] != WITHHELD_ADDRESS or row.get("point") for row in rows):
            yield Violation(
                "Private", "a shelter's location is stored", VENUES.label(county, venue)
            )
