"""Staff read Today, the search, the schedule and the overview. Private is checked in each."""

from urllib.parse import quote

from services.activities.core.programme.store.search_index import COLLECTION, LISTED, build_entry
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.violations import Violation

feature = Feature()

_SERVICES = ("volunteers", "activities", "hours", "registers")


def _pick_reader(county, turn):
    return turn.pick("reader", [person for person in county.people if person.role])


@feature.action(weight=2)
def read_today(county, turn):
    reader = _pick_reader(county, turn)
    turn.say(f"{reader} opens Today")
    for service in _SERVICES:
        county.call(reader, f"GET today/{service}")


@feature.action()
def search(county, turn):
    reader, subject = _pick_reader(county, turn), turn.pick("subject", county.volunteers)
    words = {"name": subject.name, "number": subject.number, "case": "1"}
    kind = turn.pick("by", words)
    turn.say(f"{reader} searches for {'the first cases' if kind == 'case' else subject}")
    for service in _SERVICES:
        county.call(reader, f"GET search/{service}?word={quote(words[kind])}")


@feature.check
def search_entries_are_true(county):
    """Require the search index to equal one that is built afresh from the activities."""
    database = county.db.activities
    expected = {row["_id"]: build_entry(row) for row in database["activities"].find(LISTED)}
    if expected != {entry["_id"]: entry for entry in database[COLLECTION].find()}:
        yield Violation("Exact", "the search index differs from the activities", "")


@feature.action()
def read_schedule_and_overview(county, turn):
    reader = _pick_reader(county, turn)
    turn.say(f"{reader} opens the schedule and the overview")
    county.read_page(reader, f"/office/schedule/month?date={today(county, 10)}")
    for part in ("volunteering", "turnout"):
        county.call(reader, f"GET overview/{part}")
    days = f"from={today(county, -40)}&to={today(county)}"
    county.call(reader, f"GET overview/work?{days}")
    county.read_page(reader, f"/office/overview?{days}")
