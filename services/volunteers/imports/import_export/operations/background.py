"""Compare a row's background with a known person's: an addition is taken, a change is asked."""

from collections.abc import Mapping

from services.volunteers.core.records.domain.types import Volunteer
from shared.contracts.volunteer_background import list_meanings, word_background
from shared.imports.questions import Words

BackgroundChanges = dict[str, list[str]]
"""By field, the profile's value as it was reviewed, or "", and the row's value."""


def compare_background(
    person: Volunteer, listed: Mapping[str, str]
) -> tuple[BackgroundChanges, BackgroundChanges]:
    """Return what the row adds to the profile, and where it contradicts it.

    群众 adds to a blank and to 非党员. 非党员 neither adds to 群众 nor contradicts it.
    """
    additions: BackgroundChanges = {}
    contradictions: BackgroundChanges = {}
    for name, value in listed.items():
        known = str(person.get(name) or "")
        if list_meanings(known) <= list_meanings(value):
            continue
        is_addition = not known or list_meanings(value) <= list_meanings(known)
        (additions if is_addition else contradictions)[name] = [known, value]
    return additions, contradictions


def word_changes(changes: BackgroundChanges) -> Words:
    """Word them as "共青团员 → 中共党员", or only by the new value where there was none."""

    def word(language: str) -> list[str]:
        return [
            " → ".join(word_background({name: value}, language)[name] for value in pair if value)
            for name, pair in changes.items()
        ]

    return "，".join(word("zh")), ", ".join(word("en"))
