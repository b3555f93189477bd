"""The figures of an office's work, defined once for every report and table that states them.

Activities, duty days and courses are three counts that do not overlap. A support visit (慰问) is
one of the activities, and its people are among those reached as well as those visited.
"""

from services.registers.core.figures.domain.figures import ACTIVITIES, DUTY_DAYS, Figure
from services.registers.core.figures.domain.indicators import INDICATORS

WORK_FIGURES = {
    "activities": Figure("rows", {"what": "session", "only": ACTIVITIES}),
    "reached": Figure("sum:people", {"what": "session", "only": ACTIVITIES}),
    "courses": Figure("rows", {"what": "course"}),
    "learners": Figure("sum:people", {"what": "learner"}),
    "consoled": INDICATORS["consoled"].figure,
    "consolation_money": INDICATORS["consolation_money"].figure,
    "duty_days": Figure("rows", {"what": "session", "only": DUTY_DAYS}),
}


def work_figure(name: str, **filters: str) -> Figure:
    """Return one of WORK_FIGURES. The filter ``ids`` narrows it to a plan item or project."""
    figure = WORK_FIGURES[name]
    return Figure(figure.aggregate, {**figure.filters, **filters})
