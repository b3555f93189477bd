"""Try PUBLIC_URL as a visitor would, and name what a proxy in front of Kindhours gets wrong.

Our nginx reports at /proxy-check how the request reached it, in three words such as
"kindhours passed https". The last is the scheme. The second says what became of X-Forwarded-For:
"direct" (no proxy), "passed" (correct), or a key of ``_ADDRESS_FAULTS``.
"""

from collections.abc import Iterator, Mapping
from http import HTTPStatus
from io import BytesIO
from typing import NamedTuple
from urllib.parse import urlsplit

from deploy.local.nginx import DEFAULTS
from shared.health.checks import TIMEOUT_SECONDS, Status
from shared.outgoing import http
from shared.outgoing.faults import find_fault
from shared.web.middleware import MAX_UPLOAD_BODY_BYTES

_PATH = "/proxy-check"
_MADE_UP_CLIENT = "192.0.2.1"
"""Sent as X-Forwarded-For. nginx knows it too, and so sees whether a proxy added the true one."""
_UPLOAD_SECONDS = 30
_MEGABYTES = MAX_UPLOAD_BODY_BYTES // 2**20
_ADDRESS = "Client address"
_SHARED_LIMIT = "so all visitors share one address in rate limits and logs"
_SET_ADDRESS = "In its nginx: proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;"
_ADDRESS_FAULTS = {
    "untrusted": "The proxy is not in TRUSTED_PROXIES, so its visitors are refused or share one "
    "address in rate limits and logs. Set that to its address.",
    "second": f"A second proxy is not in TRUSTED_PROXIES, {_SHARED_LIMIT}. Name a network that "
    "holds both, or have the inner one pass on only the visitor's address.",
    "missing": f"The proxy does not pass it on, {_SHARED_LIMIT}. {_SET_ADDRESS}",
    "unchanged": f"The proxy does not pass it on, {_SHARED_LIMIT}, and anyone can claim another. "
    + _SET_ADDRESS,
}


class Result(NamedTuple):
    """One line of ``doctor``."""

    title: str
    text: str
    status: Status = "warning"


def examine(values: Mapping[str, str]) -> list[Result]:
    """Return the faults, or one good result. Without a proxy in front, return nothing."""
    url = values.get("PUBLIC_URL", "").rstrip("/")
    if not url or values.get("HTTPS_MODE"):
        return []
    trusts_proxy = values.get("TRUSTED_PROXIES", "") not in ("", DEFAULTS["TRUSTED_PROXIES"])
    expects_proxy = trusts_proxy or urlsplit(url).scheme == "https"
    try:
        faults = [*_find_faults(url, expects_proxy=expects_proxy)]
    except OSError as error:
        cause = find_fault(error) or "Check that the proxy runs and that the name is known here."
        text = f"This server cannot open {url}, so the proxy was not checked. {cause}"
        return [Result("Public address", text)] if expects_proxy else []
    if values.get("ADMIN_NETWORKS"):  # which protects nobody without the true address
        faults = [
            item._replace(status="failing") if item.title == _ADDRESS else item for item in faults
        ]
    if faults or not expects_proxy:
        return faults
    text = f"The proxy passes on the client address, the scheme and uploads of {_MEGABYTES} MB."
    return [Result("Public address", text, "ok")]


def _find_faults(url: str, *, expects_proxy: bool) -> Iterator[Result]:
    with http.session() as client:
        reply = client.get(
            url + _PATH,
            headers={"X-Forwarded-For": _MADE_UP_CLIENT},
            timeout=TIMEOUT_SECONDS,
            allow_redirects=False,
        )
    scheme = urlsplit(url).scheme
    if scheme == "http" and reply.headers.get("Location", "").startswith("https:"):
        yield Result("Scheme", "The proxy redirects to HTTPS. Start PUBLIC_URL with https://.")
        return
    match reply.text.split():
        case ["kindhours", "direct", _] if not expects_proxy:
            return
        case ["kindhours", "direct" | "untrusted", _]:  # its other headers are ignored as well
            yield Result(_ADDRESS, _ADDRESS_FAULTS["untrusted"])
        case ["kindhours", address, reported]:
            if address in _ADDRESS_FAULTS:
                yield Result(_ADDRESS, _ADDRESS_FAULTS[address])
            if reported != scheme:
                yield Result(
                    "Scheme",
                    f"PUBLIC_URL uses {scheme}, but the proxy does not say so. "
                    f"In its nginx: proxy_set_header X-Forwarded-Proto {scheme};",
                )
        case _:
            yield Result(
                "Public address",
                f"The answer at {url}{_PATH} (HTTP {reply.status_code}) is not from Kindhours. "
                "Have the proxy forward every path to this server's HTTP_PORT, in plain HTTP.",
            )
            return
    if outcome := _failure_of_upload(url):
        yield Result(
            "Upload size",
            f"An upload of {_MEGABYTES} MB {outcome}, so photos and spreadsheets may fail. "
            f"In the proxy's nginx: client_max_body_size {_MEGABYTES}m;",
        )


def _failure_of_upload(url: str) -> str | None:
    body = BytesIO(bytes(MAX_UPLOAD_BODY_BYTES))
    try:
        with http.session() as client:
            reply = client.post(url + _PATH, body, timeout=_UPLOAD_SECONDS, allow_redirects=False)
    except OSError:
        return "broke off"
    has_arrived = reply.status_code == HTTPStatus.OK and reply.text.startswith("kindhours ")
    return None if has_arrived else f"was refused (HTTP {reply.status_code})"
