"""The error for an organisation that does not exist or is hidden from the caller."""

from shared.refusal import NotFound


class NoOrganisation(NotFound):
    """Raised when the organisation does not exist, or the caller has none."""

    zh = "找不到这个组织，请重新选择。"
    en = "This organisation could not be found. Choose another."
