"""Case kinds for star applications and records, and the events of awards."""

from services.hours.benefits.recognition.cases.evaluations import EVALUATIONS
from services.hours.benefits.recognition.cases.honours import HONOURS
from services.hours.benefits.recognition.cases.trainings import TRAININGS

RECORDS = {"honours": HONOURS, "trainings": TRAININGS, "evaluations": EVALUATIONS}
"""Volunteer records other than hours, by path."""
