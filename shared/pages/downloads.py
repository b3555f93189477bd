"""Hand a file to a browser: end the page's working notice, and give WeChat a link.

WeChat hands a file's URL to another browser without our cookies. So any page that answers a
signed-in WeChat user with a file is redirected to a short-lived link to that one file. The file is
generated, authorised and logged once, by the original request.
"""

import re
from urllib.parse import quote

from flask import Response, current_app, g, make_response, redirect, request

from shared.context import named_accounts
from shared.pages import cookies
from shared.pages.rendering import show
from shared.pages.words import t
from shared.refusal import NotFound
from shared.security.auth import Identity
from shared.storage import downloads

_TOKEN = "download_key"  # noqa: S105 - the name of a query parameter
_FILE_HEADERS = ("Content-Type", "Content-Disposition", "Content-Security-Policy")
_WAITING_COOKIE = re.compile(r"waiting-[0-9]{13}")  # with the time of the click, in milliseconds


class DownloadExpired(NotFound):
    """Raised when a link is unknown or too old, or its owner has signed out."""

    zh = "下载链接已失效（{minutes}分钟内有效）。请回到微信里的页面，重新点击下载。"
    en = (
        "This download link has expired; links last {minutes} minutes. "
        "Go back to the page in WeChat and download the file again."
    )


def end_working_notice(response: Response) -> Response:
    """Tell static/working.js that its file has arrived, by deleting the cookie that it set.

    The request's own cookie is the newest. Older ones belong to tabs that are still waiting.
    """
    if "Content-Disposition" in response.headers:
        names = filter(_WAITING_COOKIE.fullmatch, request.cookies)
        if newest := max(names, default=None):
            cookies.drop(response, newest)
    return response


def redirect_to_link(response: Response) -> Response:
    """Replace a file that is going to WeChat with a redirect to a link to it."""
    if not _needs_link(response):
        return response
    kernel = current_app.extensions["kindhours"]
    content = response.get_data()
    headers = {name: response.headers[name] for name in _FILE_HEADERS if name in response.headers}
    download = downloads.Download(
        headers={**headers, "Content-Length": str(len(content))},
        owner=g.identity.volunteer_id,
        session_id=g.identity.session_id,
        token_issued_at=g.identity.since,
        expires_at=kernel.clock().timestamp() + downloads.LINK_MINUTES * 60,
    )
    response.close()
    token = downloads.save(kernel.database, download, content)
    return make_response(redirect(f"{quote(request.path)}?{_TOKEN}={token}", 303))


def serve_link() -> Response | None:
    """Answer a link with its file, or with instructions while the user is still in WeChat.

    Returns None for other requests. Raises DownloadExpired.
    """
    token = request.args.get(_TOKEN)
    if token is None:
        return None
    kernel = current_app.extensions["kindhours"]
    download = downloads.find(kernel.database, token)
    if download is None or download.expires_at <= kernel.clock().timestamp():
        raise DownloadExpired(minutes=downloads.LINK_MINUTES)
    named_accounts.set((download.owner,))
    owner = Identity(
        download.owner, "", session_id=download.session_id, since=download.token_issued_at
    )
    if kernel.revocations.is_revoked(owner):
        raise DownloadExpired(minutes=downloads.LINK_MINUTES)
    if is_wechat() and cookies.get(cookies.SESSION) and "direct" not in request.args:
        title = t("文件已准备好", "Your file is ready")
        return show("download.html", title=title, lifetime=downloads.LINK_MINUTES)
    return Response(downloads.read(kernel.database, token), headers=download.headers)


def is_wechat() -> bool:
    return "micromessenger" in request.user_agent.string.lower()


def _needs_link(response: Response) -> bool:
    if "Content-Disposition" not in response.headers or response.status_code != 200:
        return False
    if not is_wechat() or not g.get("identity") or _TOKEN in request.args:
        return False
    is_embedded = request.headers.get("Accept", "").startswith("image/")  # a proof in an <img>
    # WeChat opens such a picture itself, and saves it on a long press.
    is_inline = response.headers["Content-Disposition"].startswith("inline")
    is_shown = is_inline and str(response.mimetype).startswith("image/")
    return not (is_embedded or is_shown or request.method == "HEAD")
