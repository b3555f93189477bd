"""A loopback server that imitates Tencent Cloud SMS and WeCom group robots."""

import json
import re
import secrets
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from typing import Any
from zoneinfo import ZoneInfo

ROBOT_KEY = "693a91f6-7xxx-4bc4-97a0-0ec2sifa5aaa"
_PULL = "PullSmsSendStatusByPhoneNumber"
_SIGNED = re.compile(r"TC3-HMAC-SHA256 Credential=our-id/\S+/sms/tc3_request, .*Signature=\w{64}")


@dataclass
class Vendors:
    """``answers`` maps a phone, a template or "group" to the error returned for it;
    ``failing``: the HTTP status of everything. With a ``clock``, each number gets one SMS in 30
    seconds, five in an hour and ``daily_limit`` in a day, and ``sent`` lists (time, number).

    ``carrier`` maps a phone to the report on its messages: "SUCCESS" (the default), "FAIL", or
    None for none yet. ``answers["reports"]`` is the error for a request for reports; those
    requests are listed in ``pulls`` and not counted in ``asked``.
    """

    port: int
    texts: list[dict[str, Any]] = field(default_factory=list)
    posts: list[str] = field(default_factory=list)
    other_groups: dict[str, list[str]] = field(default_factory=dict)  # posts by further bots' keys
    answers: dict[str, Any] = field(default_factory=dict)
    failing: int = 0
    asked: int = 0
    location: str = ""
    clock: Callable[[], datetime] | None = None
    daily_limit: int = 10
    sent: list[tuple[datetime, str]] = field(default_factory=list)
    carrier: dict[str, str | None] = field(default_factory=dict)
    """A key may also be a serial number, which takes precedence."""
    serials: list[tuple[str, str, datetime | None]] = field(default_factory=list)
    """The serial number, phone and time of each accepted message."""
    pulls: list[dict[str, Any]] = field(default_factory=list)

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def text(self, body: dict[str, Any], headers: Any) -> dict[str, Any]:
        """https://cloud.tencent.com/document/api/382/55981"""
        if not _SIGNED.match(headers["Authorization"]):
            return _error("AuthFailure.SignatureFailure")
        if headers["X-TC-Action"] != "SendSms":
            return (
                self._reports(body) if headers["X-TC-Action"] == _PULL else _error("InvalidAction")
            )
        (phone,) = body["PhoneNumberSet"]
        code = self.answers.get(body["TemplateId"]) or self.answers.get(phone, "Ok")
        if code.startswith("AuthFailure"):
            return _error(code)
        if code == "Ok" and self.clock:
            code = self._apply_limits(phone, self.clock().astimezone(ZoneInfo("Asia/Shanghai")))
        serial = f"5000:{secrets.randbits(90)}" if code == "Ok" else ""
        if serial:
            self.texts.append(body)
            self.serials.append((serial, phone, self.clock() if self.clock else None))
        status = {
            "SerialNo": serial,
            "PhoneNumber": phone,
            "Fee": 1,
            "Code": code,
            "Message": phone,
        }
        return {"Response": {"SendStatusSet": [status], "RequestId": "r1"}}

    def _reports(self, body: dict[str, Any]) -> dict[str, Any]:
        """https://cloud.tencent.com/document/api/382/55976; SessionContext is empty by default."""
        self.pulls.append(body)
        if code := self.answers.get("reports"):
            return _error(code)
        if body["Offset"] != 0 or not 0 < body["Limit"] <= 100 or not body["SmsSdkAppId"]:
            return _error("InvalidParameterValue.LimitVerifyFail")
        reports = [
            {
                "SerialNo": serial,
                "PhoneNumber": phone,
                "ReportStatus": status,
                "Description": "DELIVRD" if status == "SUCCESS" else "UNDELIV",
                "SessionContext": "",
            }
            for serial, phone, at in self.serials
            if phone == body["PhoneNumber"]
            and (at is None or at.timestamp() >= body["BeginTime"])
            and (status := self.carrier.get(serial, self.carrier.get(phone, "SUCCESS")))
        ]
        return {"Response": {"PullSmsSendStatusSet": reports[: body["Limit"]], "RequestId": "r1"}}

    def _apply_limits(self, phone: str, now: datetime) -> str:
        times = [at for at, number in self.sent if number == phone]
        if sum(at.date() == now.date() for at in times) >= self.daily_limit:
            return "LimitExceeded.PhoneNumberDailyLimit"
        if sum(now - at < timedelta(hours=1) for at in times) >= 5:
            return "LimitExceeded.PhoneNumberOneHourLimit"
        if any(now - at < timedelta(seconds=30) for at in times):
            return "LimitExceeded.PhoneNumberThirtySecondLimit"
        self.sent.append((now, phone))
        return "Ok"

    def post(self, body: dict[str, Any], path: str) -> dict[str, Any]:
        """https://developer.work.weixin.qq.com/document/path/91770"""
        groups = {ROBOT_KEY: self.posts, **self.other_groups}
        if (posts := groups.get(path.removeprefix("/cgi-bin/webhook/send?key="))) is None:
            return {"errcode": 93000, "errmsg": "invalid webhook url"}
        if code := self.answers.get("group"):
            return {"errcode": code, "errmsg": "no"}
        content = body["text"]["content"]
        if body["msgtype"] != "text" or len(content.encode()) > 2048:
            return {"errcode": 45002, "errmsg": "content size out of limit"}
        if len(posts) >= 20:
            return {"errcode": 45009, "errmsg": "api freq out of limit"}
        posts.append(content)
        return {"errcode": 0, "errmsg": "ok"}


def _error(code: str) -> dict[str, Any]:
    return {"Response": {"Error": {"Code": code, "Message": "no"}, "RequestId": "r1"}}


@contextmanager
def vendors() -> Iterator[Vendors]:
    """Run the server on a free port."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            state.asked += self.headers["X-TC-Action"] != _PULL
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            robot_reply = state.post(body, self.path) if "key=" in self.path else None
            response = json.dumps(robot_reply or state.text(body, self.headers)).encode()
            self.send_response(state.failing or 200)
            if state.location:
                self.send_header("Location", state.location)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(response)))
            self.end_headers()
            self.wfile.write(response)

        def log_message(self, *_: Any) -> None:
            """Suppress the request log."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    state = Vendors(server.server_port)
    Thread(target=server.serve_forever, kwargs={"poll_interval": 0.02}, daemon=True).start()
    try:
        yield state
    finally:
        server.shutdown()
        server.server_close()
