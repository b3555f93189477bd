"""The input that both the pages and the API accept."""

from typing import Any

from marshmallow import post_load

from services.volunteers.imports.earlier_hours.operations.columns import MAX_SOURCE_LENGTH
from shared.impacts.schemas import ConsentInput
from shared.parsing.identity_numbers import redact
from shared.web.schemas import Input, Prose, YesNo


class HoursSource(Input):
    """The system or register that the hours come from, as statements and certificates name it."""

    source = Prose(required=True, min=1, max=MAX_SOURCE_LENGTH)

    @post_load
    def _clean_source(self, values: dict[str, Any], **_: Any) -> dict[str, Any]:
        return values | {"source": " ".join(redact(values["source"]).split())}


class HoursImportTerms(Input):
    """With ``time_credits``, each approved minute except honorary ones earns a time credit.

    The rows of a time bank earn none: their balances open the wallets, unless ``without_balances``.
    """

    time_credits = YesNo(load_default=False)
    without_balances = YesNo(load_default=False)


class HoursImportReason(Input):
    """The reason for a rejection or reversal. Volunteers see that of a reversal."""

    reason = Prose(required=True, min=2, max=500)


class HoursImportReversal(HoursImportReason, ConsentInput):
    """The reason, which volunteers see, and optionally the ``fingerprint`` of the preview."""
