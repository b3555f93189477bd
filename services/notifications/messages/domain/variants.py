"""Choose the variant of a notification: another wording, such as for an organiser's sign-up.

In event data, ``was`` is the status that a sign-up had before it ended.
"""

from collections.abc import Mapping
from typing import Any

from shared.language.stored_texts import NEVER_ACCEPTED

_HAD_PLACE = ("accepted", "waitlisted")
# Event fields that select the variant of the same name. The first one that is set wins.
_VARIANT_FLAGS = (
    "restored",
    "profiles_changed",
    "reopened_revision",
    "family",
    "handed_over",
    "is_about_child",
    "is_minor",
    "line_count",
    "has_only_moves",
    "is_undone",
    "is_at_door",
)
# By kind, the event field whose value names the variant.
_VARIANT_FIELDS = {
    "desk_changed": "change",
    "desk_vacated": "state",
    "stand_in_changed": "change",
    "cover_changed": "change",
    "organisation_reorganised": "change",
    "work_handover_changed": "change",
}


def template_variant(kind: str, data: Mapping[str, Any]) -> str:
    """Return the template variant for an event, or "" for the default template.

    It serves all kinds of notification, not only sign-ups. If the variant has no template, the
    caller uses the default.
    """
    for name in _VARIANT_FLAGS:
        if data.get(name):
            return name
    if kind == "sign_in_changed" and data.get("merged"):
        return "merged"
    if kind == "sign_up_eligibility_changed":
        return str(data["status"]) if data["unmet"] else "met"
    if kind == "course_passed" and data.get("revoked"):
        return "revoked"
    # A later revision corrects a result: the pass is withdrawn ("void") or valid ("again").
    if kind == "course_passed" and data["revision"] > 1:
        return "void" if data["void"] else "again"
    if kind == "earlier_hours_credited" and data["star"]:
        return "star"
    if kind in _VARIANT_FIELDS:
        return str(data[_VARIANT_FIELDS[kind]])
    if kind == "sign_up_declined":
        # Closing an activity declines those who still wait at its door. Nobody removed them.
        is_removed = data.get("was") in _HAD_PLACE and data.get("reason") != NEVER_ACCEPTED
        return "had_place" if is_removed else ""
    # ``done_by`` is the cause of a change, such as "organiser", "suspension" or "leaving".
    return str(data.get("done_by", ""))
