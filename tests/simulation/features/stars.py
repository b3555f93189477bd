"""Volunteers apply for star ratings, and coordinators decide.

Checks that no star is awarded beyond the applicant's present hours, unless the decider sees that.
"""

import re

from services.hours.recognition.cases import stars
from tests.simulation.feature import Feature
from tests.simulation.features import rules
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
STARS.declare(feature, 2)


@feature.setup
def require_applications(county):
    rules.set_rule(county, county.organisation("East Town"), {"stars_on_application": True})


@feature.action(weight=4)
def apply_for_star(county, turn):
    waiting = {row["volunteer_id"] for row in STARS.records(county, "open")}
    people = [row for row in people_with(county, "accounts", 6000) if row.id not in waiting]
    person = turn.pick("person", people)
    rules.wait_for_first_rules(county)
    application = STARS.create(county, turn, person)
    application.facts["page"] = _page_text(county, application.id)


@feature.action(weight=0.7)
def change_star_rule(county, turn):
    rules.change_rule(county, turn, rules.STAR_RULES)
