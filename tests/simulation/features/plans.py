"""Plan items, venues and the settings of their forms. No orphan: open ones stay listed."""

from services.registers.planning.plans.cases.items import TASKS
from services.registers.records.venues.cases.venues import VENUES
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import organisations_where, pick_office
from tests.simulation.features.uploads import Upload, upload_again, upload_first
from tests.simulation.features.workflows import Workflow

feature = Feature()


def _edits(key):
    """Return a ``Workflow.values`` that edits the title or the person in charge."""

    def values(county, turn, _actor, _record, name):
        if name != "edit":
            return None
        if turn.chance("another person"):
            return {key: turn.pick("person", county.people).id}
        return {"title": f"名称{county.step_number}"}

    return values


ITEMS = Workflow(TASKS, "tasks", values=_edits("owner_id"))
VENUES = Workflow(VENUES, "places", values=_edits("keeper_id"))
ITEMS.declare(feature, weight=2)
VENUES.declare(feature, weight=1.5)


@feature.action(weight=3)
def plan_item(county, turn):
    coordinator, organisation = pick_office(county, turn)
    year = int(today(county)[:4]) - turn.chance("last year", 0.3)
    body = {"title": f"工作{county.step_number}", "organisation_id": organisation.id, "year": year}
    body |= {"first_month": 1, "last_month": 12, "sessions": 6}
    ITEMS.create(county, turn, coordinator, f"for {organisation} in {year}", **body)


@feature.action(weight=3)
def assign_item(county, turn):
    parents = county.db.volunteers["organisations"].distinct("parent_id")
    item = ITEMS.pick(county, turn, ITEMS.records(county, "open", organisation_id={"$in": parents}))
    lower = turn.pick("to", organisations_where(county, {"parent_id": item["organisation_id"]}))
    coordinator = turn.pick("coordinator", county.staff("coordinator", item["organisation_id"]))
    turn.say(f"{coordinator} assigns {ITEMS.label(county, item)} to {lower}")
    county.call(coordinator, f"POST tasks/{item['_id']}/hand-down", organisation_ids=[lower.id])


@feature.action()
def copy_plan(county, turn):
    item = ITEMS.pick(county, turn, ITEMS.records(county))
    home, year = county.organisation(item["organisation_id"]), item["year"]
    coordinator = turn.pick("coordinator", county.staff("coordinator", home.id))
    turn.say(f"{coordinator} copies the {year} plan of {home} to the next year")
    county.call(coordinator, "POST tasks/copies", organisation_id=home.id, year=year + 1)


@feature.action()
def read_plan(county, turn):
    coordinator, organisation = pick_office(county, turn)
    turn.say(f"{coordinator} reads the plan of {organisation}")
    county.call(coordinator, f"GET plans/{today(county)[:4]}?organisation_id={organisation.id}")


@feature.action(weight=1.5)
def open_venue(county, turn):
    coordinator, organisation = pick_office(county, turn)
    body = {"title": f"妇女之家{county.step_number}", "organisation_id": organisation.id}
    VENUES.create(county, turn, coordinator, f"in {organisation}", level=None, map=None, **body)


@feature.action(weight=1.5)
def import_venue(county, turn):
    coordinator, organisation = pick_office(county, turn)
    row = {"Name": f"儿童之家{county.step_number}", "Type": "儿童之家", "Address": "村委会二楼"}
    upload = Upload("places", organisation, [row])
    for record_id in upload_first(county, turn, coordinator, upload, "a venue")[1]:
        county.add(VENUES.name, record_id)


@feature.action(weight=1.5)
def upload_venues_again(county, turn):
    upload_again(county, turn, "places")


@feature.action(weight=0.7)
def customise_form(county, turn):
    coordinator, organisation = pick_office(county, turn)
    form = turn.pick("form", ("places", "tasks", "projects"))
    fields = [{"name": "面积", "kind": "measure"}] if turn.chance("with a field", 0.7) else []
    turn.say(f"{coordinator} gives the form for {form} of {organisation} {len(fields)} own fields")
    county.call(coordinator, f"PATCH forms/{form}?organisation_id={organisation.id}", own=fields)
