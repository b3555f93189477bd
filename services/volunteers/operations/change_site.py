"""Update the site's name, logo, colour and texts."""

import base64
import hashlib
from typing import Any

from services.volunteers.context import Context
from services.volunteers.store.records import retry_on_conflict
from shared.auth import Identity
from shared.pictures import resize_logo


def change_site(
    fields: dict[str, Any],
    *,
    actor: Identity,
    context: Context,
    logo: bytes = b"",
    without_logo: bool = False,
) -> None:
    """Save the site settings idempotently.

    ``logo`` is the uploaded file. If it is empty, the current logo is kept unless ``without_logo``
    is set. Raises OutOfScope, PhotoTooLarge, NotAPhoto.
    """
    actor.must_reach("administrator", context.store.organisations.root()["path"])
    changes = dict(fields)
    if logo:
        picture = resize_logo(logo)
        version = hashlib.sha256(picture).hexdigest()[:12]
        changes |= {"logo": base64.b64encode(picture).decode(), "logo_version": version}
    elif without_logo:
        changes |= {"logo": None, "logo_version": ""}

    def write() -> None:
        before = context.store.site.get()
        if any(before[name] != value for name, value in changes.items()):
            context.store.site.change(before, changes, context.clock())

    retry_on_conflict(write)
