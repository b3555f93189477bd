"""Case kinds (submit-and-decide workflows) of the hours service, by URL path."""

from services.hours.cases.evaluations import EVALUATIONS
from services.hours.cases.freezes import FREEZES
from services.hours.cases.objections import OBJECTIONS
from services.hours.cases.records import HONOURS, TRAININGS
from services.hours.cases.stars import STARS
from services.hours.cases.transfers import SUCCESSIONS, TRANSFERS

ROUTES = {"stars/applications": STARS}
"""Case kinds by path under /api/v1/."""
PAGES = {
    "objections": OBJECTIONS,
    "hours/stars": STARS,
    "transfers": TRANSFERS,
    "transfers/successions": SUCCESSIONS,
    "hours/freezes": FREEZES,
}
"""Case kinds by path under /office/."""
RECORDS = {"honours": HONOURS, "trainings": TRAININGS, "evaluations": EVALUATIONS}
"""Volunteer records other than hours, by path."""
