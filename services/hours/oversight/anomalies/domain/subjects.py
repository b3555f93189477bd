"""The subjects of an anomaly: the people whom it casts doubt on, and who therefore never see it.

If Mei is credited in two places at once, Mei is the subject, and the cadre who recorded both may
look into it. If a roll call puts people at work at 3 a.m., its recorder is a subject too.

Self-approved hours have no subject: they are on hold, and their volunteer is told so. Nor has an
import that may repeat recorded service.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from services.hours.oversight.anomalies.domain.explanations import (
    KINDS_THAT_DECIDE_HOURS,
    UNDETECTED_KINDS,
)

KINDS_ABOUT_RECORDERS = ("at_night", "friends", *UNDETECTED_KINDS)


def list_subject_ids(kind: str, people: Iterable[str], recorders: Iterable[str]) -> set[str]:
    """Return the subjects among an anomaly's credited ``people`` and its ``recorders``.

    >>> list_subject_ids("too_far_apart", ["mei"], ["cadre"])
    {'mei'}
    >>> sorted(list_subject_ids("at_night", ["mei"], ["cadre"]))
    ['cadre', 'mei']
    """
    if kind in KINDS_THAT_DECIDE_HOURS:
        return set()
    if kind in KINDS_ABOUT_RECORDERS:
        return {*people, *recorders}
    return {*people}


def is_subject(finding: Mapping[str, Any], profile_ids: Iterable[str]) -> bool:
    """Return whether the finding is about any of one person's profiles."""
    subject_ids = list_subject_ids(finding["kind"], finding["people"], finding["recorders"])
    return not subject_ids.isdisjoint(profile_ids)
