"""The page that stands in for any other while records cannot be read or written.

Everybody learns that saved records are safe, and what to do. The cause is given only to staff and
to a browser on the server itself.
"""

import errno
from pathlib import Path

from flask import Response, current_app, g, request
from pymongo.errors import PyMongoError

from shared.context import request_id
from shared.pages import cookies
from shared.pages.rendering import template_helpers
from shared.pages.return_urls import safe_local_url
from shared.security.tokens import was_issued_to_staff
from shared.settings import Settings
from shared.storage import disk
from shared.storage.faults import is_data_error
from shared.web.origin import is_direct_loopback
from shared.web.problems import language

RETRY_SECONDS = 2


def is_outage(error: Exception) -> bool:
    """Return whether MongoDB is unavailable, or a file could not be written for lack of space."""
    if isinstance(error, PyMongoError):
        return not is_data_error(error)
    return isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)


def show_outage() -> Response:
    """Render the page without ``show``, whose layout and shared variables read the database."""
    # An application's hook may have failed before the page's own hook read the language.
    g.language_chosen = g.get("language_chosen") or cookies.get_preference(cookies.LANGUAGE)
    settings: Settings = current_app.extensions["kindhours"].settings
    token = cookies.get(cookies.SESSION) or ""
    is_insider = is_direct_loopback() or was_issued_to_staff(token, settings.token_public_key)
    is_disk_full = settings.data_folder and disk.is_full(Path(settings.data_folder))
    body = current_app.jinja_env.get_template("outage.html").render(
        **template_helpers(language()),
        large=cookies.get_preference(cookies.SIZE) == "large",
        is_form=request.method == "POST",
        retry_url=safe_local_url(request.full_path),
        retry_seconds=RETRY_SECONDS,
        is_insider=is_insider,
        is_disk_full=is_disk_full,
        reference=request_id.get(),
    )
    return Response(body, 503, {"Retry-After": str(RETRY_SECONDS)}, mimetype="text/html")
