"""Case kinds for star applications and records, and the events of awards."""

from services.hours.recognition.cases.evaluations import EVALUATIONS
from services.hours.recognition.cases.records import HONOURS, TRAININGS

RECORDS = {"honours": HONOURS, "trainings": TRAININGS, "evaluations": EVALUATIONS}
"""Volunteer records other than hours, by path."""
