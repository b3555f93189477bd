"""Parse the ids of accounts in the hours ledger."""

OPTIONAL_COUNTERS = ("back_minutes", "imported_minutes")
"""Counters that most account documents omit."""


def parse_account_id(key: str) -> dict[str, str]:
    """Return the organisation and month encoded in an "issued:" account id, otherwise {}."""
    if not key.startswith("issued:"):
        return {}
    organisation_id, _, month = key.removeprefix("issued:").rpartition(":")
    return {"organisation_id": organisation_id, "month": month}
