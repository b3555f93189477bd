"""Volunteers apply for star ratings, and coordinators decide.

Checks that no star is awarded beyond the applicant's present hours, unless the decider sees that.
"""

import re

from services.hours.benefits.recognition.cases import stars
from tests.simulation.feature import Feature
from tests.simulation.features import earlier_hours, rules
from tests.simulation.features.ledger import account_of, people_with, rule_of
from tests.simulation.features.workflows import Workflow

feature = Feature(needs=["earlier_hours"])


def _page_text(county, application_id):
    """Return the text of the application's page, as the administrator sees it."""
    page = county.read_page(county.administrator, f"/office/hours/stars/{application_id}")
    return re.sub(r"<[^>]*>|\s", "", page.partition("<main")[2].partition("</main")[0])


def _unmet(county, _actor, record, name):
    if name != "grant":
        return
    person = county.holder(county.person(record["volunteer_id"]))
    minutes = account_of(county, person.id)["minutes"]
    reached = sum(minutes >= threshold for threshold in rule_of(county, person, "stars"))
    pages = [row.facts.get("page") for row in county.things(STARS.name) if row.id == record["_id"]]
    if reached < record["star"] and _page_text(county, record["_id"]) in pages:
        yield "the applicant's hours do not reach that star"


STARS = Workflow(
    stars.STARS, "stars/applications", service="hours", unmet=_unmet, weights={"grant": 4}
)
STARS.declare(feature, 1.5)


@feature.setup
def require_applications(county):
    rules.set_rule(county, county.organisations[0], {"stars_on_application": True})


def _seems_to_qualify(county, person):
    """Return whether the default thresholds give a star that is neither held nor applied for."""
    account = county.db.hours["accounts"].find_one({"_id": f"volunteer:{person.id}"})
    applications = STARS.records(county, "open", "granted", volunteer_id=person.id)
    held = max([account.get("star", 0), *(row["star"] for row in applications)])
    return sum(account["minutes"] >= hours * 60 for hours in (100, 300, 600)) > held


@feature.action(weight=2)
def import_hours(county, turn):
    earlier_hours.import_hours(county, turn, rules.wait_for_first_rules)


@feature.action(weight=6)
def apply_for_star(county, turn):
    people = [row for row in people_with(county, "accounts") if _seems_to_qualify(county, row)]
    person = turn.pick("person", people)
    rules.wait_for_first_rules(county)
    application = STARS.create(county, turn, person)
    application.facts["page"] = _page_text(county, application.id)


@feature.action(weight=0.3)
def change_star_rule(county, turn):
    rules.change_rule(county, turn, rules.STAR_RULES)
