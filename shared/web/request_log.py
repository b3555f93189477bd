"""The security baseline's request log: who used which route, when and from where.

A line holds the route's pattern and never the URL, so no link, code or case id can reach it.
"/help" is the page for confidential help requests, whose visitors must leave no trace.
"""

import re
from datetime import date
from typing import NotRequired, TypedDict
from zoneinfo import ZoneInfo

import orjson
from flask import Flask, Response, g, request
from pymongo.errors import PyMongoError

from shared.baseline import Baseline
from shared.context import named_accounts, request_id
from shared.observability.daily_log import DailyLog
from shared.observability.logs import logger
from shared.storage.clock_guard import is_trusted

# /help and the pages below it, but not a path that starts with /help-.
HELP_PATH = re.compile(r"/+help\b(?!-)")
_INCIDENT_PATH = re.compile(r"/(desk|api/v1)/incidents\b")
_FILES_AND_PROBES = re.compile(r"(/[a-z]+)?/assets/|/[a-z]+/(healthz|readyz|metrics|key-status)$")


class Entry(TypedDict):
    """A line. ``named_accounts`` are those that a sign-in, renewal or download link was for."""

    time: str
    address: str | None
    account: str | None
    method: str
    route: str | None
    status: int
    request_id: str
    api_key: NotRequired[str]
    named_accounts: NotRequired[tuple[str, ...]]


class RequestLog:
    """The hook that records an application's requests."""

    def __init__(self, app: Flask, baseline: Baseline) -> None:
        self._kernel = app.extensions["kindhours"]
        self._zone = ZoneInfo(self._kernel.settings.timezone)
        self.files: DailyLog | None = None
        if folder := baseline.log_folder:
            self.files = DailyLog(folder / app.name, baseline.log_days, self._get_trusted_today)
        app.after_request(self._record)

    def _record(self, response: Response) -> Response:
        if self.files:
            self.files.start()
        if not _is_left_out(response):
            self._write(response.status_code)
        # Reset it, or the next request in this thread would be logged with these accounts.
        named_accounts.set(())
        return response

    def _write(self, status: int) -> None:
        now = self._kernel.clock().astimezone(self._zone)
        identity = g.get("identity")
        entry = Entry(
            time=now.isoformat(timespec="seconds"),
            address=request.remote_addr,
            account=identity.volunteer_id if identity else None,
            method=request.method,
            route=request.url_rule.rule if request.url_rule else None,
            status=status,
            request_id=request_id.get(),
        )
        if identity and identity.key:
            entry["api_key"] = identity.key.key_id
        if accounts := named_accounts.get():
            entry["named_accounts"] = accounts
        if self.files:
            self.files.add(now.date(), orjson.dumps(entry) + b"\n")
        else:
            logger().info("access", **entry)

    def _get_trusted_today(self) -> date | None:
        """Return the date by which old logs are deleted, or None if the clock may be wrong."""
        now = self._kernel.clock()
        try:
            is_sure = is_trusted(self._kernel.database, now)
        except PyMongoError:
            return None
        return now.astimezone(self._zone).date() if is_sure else None


def _is_left_out(response: Response) -> bool:
    """Return whether a line could show who asked for help or reported an incident.

    Static files are left out too: fetching them with no page logged before would reveal a visit
    to the help page.
    """
    path = request.path
    if HELP_PATH.match(path) or _FILES_AND_PROBES.match(path):
        return True
    if request.method == "GET" and path in ("/session/renew", "/sign-in"):
        return bool(HELP_PATH.match(request.args.get("next", "")))
    identity = g.get("identity")
    is_staff = identity and identity.rank != "volunteer"
    is_denied = response.status_code in (401, 403, 404)
    return bool(_INCIDENT_PATH.match(path)) and not (is_staff or is_denied)
