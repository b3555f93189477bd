"""The error for an organisation that does not exist or is hidden from the caller."""

from shared.refusal import NotFound


class NoOrganisation(NotFound):
    """Raised when the organisation does not exist, or the caller has none."""

    zh = "未找到该组织。"
    en = "This organisation could not be found."
