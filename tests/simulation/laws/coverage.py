"""Which inverses, previews and exports the laws cover, and why they leave out the others."""

import re
from collections.abc import Iterable

from tests.simulation.laws import (
    certificate_preview,
    counted_preview,
    named,
    one_answer,
    order,
    preview,
    round_trip,
    undo,
)

_LOOKS_COVERED = re.compile(
    r"/(undo|reopen|restore|reinstate|return|resume|lift|unmerge|unfreeze|take[-_]back|reverse"
    r"|discard|preview|effects|export)$|^GET exports/|^POST successions/.*/revoke$"
    r"|^GET activities/impacts/"
)
_IMPORT_UNDO = re.compile(r"\w+ imports/.+/undo")  # checked by features/import_undo.py
_NEW_ROUND = "Reopening starts a new round of the case, and keeps the earlier one on record."
_NO_IMPORT = "A list for reading; no import takes it."
_MOVE_OUT = "Moving out and in is checked by features/moving_in.py and moving_hours.py."

EXEMPT = {
    "POST volunteers/{volunteer_id}/unmerge": "Checked by features/merge_trails.py.",
    "POST volunteers/claims/{claim_id}/undo": "It undoes a merge; see features/claims.py.",
    "DELETE volunteers/{volunteer_id}/invitation": (
        "What was done in the account meanwhile stays; see features/account_invitations.py."
    ),
    "POST successions/{key}/revoke": "Played by features/organisations.py, under No orphan.",
    "POST activities/{activity_id}/end/preview": "Checked by features/endings.py.",
    "POST plans/{year}/text/restore": "Checked by features/plan_texts.py.",
    "POST webhooks/{endpoint_id}/resume": "Copies agree checks that a pause loses no event.",
    "POST visit-pauses/{key}/lift": "A pause that is lifted stays on record as a period.",
    "POST journals/{journal_id}/reverse": "A reversal is a further entry, which Exact checks.",
    "POST back-entries/batches/{batch_id}/reverse": "Checked by features/batches.py.",
    "POST attendances/corrections/preview": "Checked by features/past_corrections.py.",
    "POST attendances/corrections/{batch_id}/undo": "Checked by features/past_corrections.py.",
    "POST schedule/duties/{duty_id}/months/{month}/rotas/undo": (
        "Checked by features/standing_duties.py."
    ),
    "POST records/handovers/{handover_id}/undo": "Checked by features/handovers.py.",
    "POST records/templates/{template_id}/corrections/reopen": "Checked by features/handovers.py.",
    "POST applications/{key}/reopen": _NEW_ROUND,
    "POST families/{key}/reopen": _NEW_ROUND,
    "POST help-requests/{key}/reopen": _NEW_ROUND,
    "POST incidents/{key}/reopen": _NEW_ROUND,
    "POST nominations/{key}/reopen": (
        "The rejection stays on record, and a public notice must be published again."
    ),
    "GET exports/activities": _MOVE_OUT,
    "GET exports/hours": _MOVE_OUT,
    "GET exports/registers": _MOVE_OUT,
    "GET exports/volunteers": _MOVE_OUT,
    "GET activities/{activity_id}/rota/export": _NO_IMPORT,
    "GET hours/by-person/export": _NO_IMPORT,
    "GET rosters/export": _NO_IMPORT,
    "POST registers/{name}/export": _NO_IMPORT,
}


def list_declared() -> set[str]:
    """Return every operation that a law names."""
    names = [*undo.INVERSES, *preview.PREVIEWS, *named.SCOPES, *one_answer.ANNOUNCED]
    names += [*round_trip.EXPORTS, *round_trip.TYPED]
    names += [inverse.route.partition("?")[0] for inverse in undo.INVERSES.values()]
    for operation, suffix in preview.PREVIEWS.items():
        names.append(f"POST {operation.partition(' ')[2]}/{suffix}")
    names += order.APPROVALS
    names += counted_preview.ROUTES
    names += certificate_preview.ROUTES
    return set(names)


def list_undeclared(operations: Iterable[str]) -> list[str]:
    """Return the apparent inverses, previews and exports that have neither a law nor a reason."""
    known = list_declared() | EXEMPT.keys()
    apparent = (name for name in operations if _LOOKS_COVERED.search(name))
    return sorted(name for name in apparent if not (name in known or _IMPORT_UNDO.match(name)))
