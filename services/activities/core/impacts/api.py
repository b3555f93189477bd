"""The response of a preview."""

from collections.abc import Callable

from services.activities.context import Context
from services.activities.core.impacts.operations import log_names_read
from shared.impacts.domain import Consent, preview
from shared.impacts.schemas import serialise_impact
from shared.json_types import JsonDict
from shared.web import current


def respond_with_preview(action: Callable[[Consent], object], context: Context) -> JsonDict:
    """Preview the action, log who is named, and serialise the impact as ImpactResponse."""
    impact = preview(action)
    log_names_read(impact, current(), context)
    return serialise_impact(impact)
