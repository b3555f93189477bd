"""Placeholder ID documents for volunteers imported without one.

Ministry of Civil Affairs Order 67, article 5, requires an ID document. Until it is supplied, the
document type is "unverified" and the number holds the source system and external ID, so a repeated
import matches the same volunteer. Self-registration cannot use a placeholder.
"""

from services.volunteers.domain.documents import IdentityDocument
from shared.refusal import Invalid

UNVERIFIED = "unverified"


class NobodyKnown(Invalid):
    """Raised when an imported row has neither an ID document nor an external ID."""

    zh = "请填写证件号码。从其他系统导入的名单，须有来源和该系统中的编号。"
    en = (
        "Enter an ID number. For a list from another system, provide its source and the IDs "
        "used in that system."
    )


def build_external_key(organisation_id: str, source: str | None, listed_as: str | None) -> str:
    """Build the key that identifies a volunteer in an external list. Raises NobodyKnown."""
    if not source or not listed_as:
        raise NobodyKnown(field="identity_number")
    return f"{organisation_id}|{source}|{listed_as}"


def placeholder_document(key: str) -> IdentityDocument:
    """Return a placeholder document for an external key."""
    return IdentityDocument(UNVERIFIED, "", key)
