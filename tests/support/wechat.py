"""A loopback imitation of a WeChat service account, written from WeChat's public documentation.

The authorise page knows its user by the ``user=NAME`` at the end of the User-Agent header, where
WeChat knows her from the app. The documentation does not confirm
that a repeated ``client_msg_id`` is answered as a success.
"""

import base64
import hashlib
import json
import re
import secrets
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Event, Thread
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

APP_ID, SECRET = "wx0123456789abcdef", "5ec2e75ec2e75ec2e75ec2e75ec2e7aa"
PUSH_TOKEN, PUSH_KEY = "t0kent0kent0kent0ken", "k3y" * 14 + "A"
TEMPLATES = {"shift": ("thing1", "time2", "thing3"), "hours": ("thing1", "time2", "number3")}
SETTINGS = {
    "app_id": APP_ID,
    "secret": SECRET,
    **{
        f"{topic}_{name}": value
        for topic in ("reminder", "waitlist", "change", "cancellation")
        for name, value in zip(
            ("template", "activity", "time", "place"), ("shift", *TEMPLATES["shift"]), strict=True
        )
    },
    "hours_template": "hours",
    "hours_activity": "thing1",
    "hours_time": "time2",
    "hours_hours": "number3",
}
"""What an office would enter on the settings page for this account."""

_ORDER = ["appid", "redirect_uri", "response_type", "scope", "state"]
_VALUES = {
    "thing": r"[^\x00-\x1f]{1,20}",
    "character_string": r"[!-~]{1,32}",
    "number": r"\d{1,32}(\.\d+)?",
    "time": r"(\d{4}[-/.年]\d\d?[-/.月]\d\d?日? )?\d\d:\d\d(:\d\d)?",
}
Reply = dict[str, Any]


def user_agent(user: str) -> str:
    return (
        "Mozilla/5.0 (Linux; Android 13; V2148A) AppleWebKit/537.36 Chrome/116.0.0.0 Mobile "
        f"Safari/537.36 MicroMessenger/8.0.47.2560 NetType/4G Language/zh_CN user={user}"
    )


def open_id(user: str) -> str:
    return "o" + hashlib.sha256(f"{APP_ID}{user}".encode()).hexdigest()[:27]


def to_xml(**fields: object) -> str:
    elements = (f"<{name}><![CDATA[{value}]]></{name}>" for name, value in fields.items())
    return f"<xml>{''.join(elements)}</xml>"


def result_xml(user: str, message_id: int, status: str) -> str:
    """Build the result of a template message: "success", "failed:user block" and so on."""
    event = {"MsgType": "event", "Event": "TEMPLATESENDJOBFINISH"}
    return to_xml(
        ToUserName="gh_0123", FromUserName=open_id(user), **event, MsgID=message_id, Status=status
    )


def sign_push(
    xml: str, *, key: str = "", token: str = PUSH_TOKEN, app_id: str = APP_ID, age: int = 0
) -> tuple[dict[str, str], str]:
    """Return a push's query and body, signed ``age`` seconds ago; with a ``key``, in safe mode."""
    query = {"timestamp": str(int(time.time()) - age), "nonce": str(secrets.randbits(31))}
    signed = [token, *query.values()]
    query["signature"] = _sha1(signed)
    if not key:
        return query, xml
    content = secrets.token_bytes(16) + len(xml.encode()).to_bytes(4) + (xml + app_id).encode()
    padding, secret = 32 - len(content) % 32, base64.b64decode(key + "=")
    encryptor = Cipher(algorithms.AES(secret), modes.CBC(secret[:16])).encryptor()
    encrypted = base64.b64encode(encryptor.update(content + bytes([padding]) * padding)).decode()
    query |= {"encrypt_type": "aes", "msg_signature": _sha1([*signed, encrypted])}
    return query, to_xml(ToUserName="gh_0123", Encrypt=encrypted)


def _sha1(parts: list[str]) -> str:
    return hashlib.sha1("".join(sorted(parts)).encode(), usedforsecurity=False).hexdigest()


@dataclass
class WeChat:
    """The account's state. ``messages`` are those accepted, whose ids count from 1, and ``calls``
    the paths requested.
    """

    clock: Callable[[], datetime]
    address: str = ""
    domain: str = "kindhours.test"
    followers: set[str] = field(default_factory=set)
    snapshot_users: set[str] = field(default_factory=set)
    allowed_addresses: set[str] = field(default_factory=lambda: {"127.0.0.1"})
    daily_quota: int = 100_000
    is_slow: bool = False
    """Carry out calls, but answer only when the server closes."""
    messages: list[Reply] = field(default_factory=list)
    calls: list[str] = field(default_factory=list)
    tokens: dict[str, datetime] = field(default_factory=dict)
    _codes: dict[str, tuple[str, datetime]] = field(default_factory=dict)
    _used_codes: set[str] = field(default_factory=set)
    _sent_at: dict[tuple[str, str], datetime] = field(default_factory=dict)
    _message_ids: dict[tuple[str, str], int] = field(default_factory=dict)

    @property
    def authorize_address(self) -> str:
        return f"{self.address}/connect/oauth2/authorize"

    def authorize(self, url: str, agent: str) -> str:
        """Return the URL to which the page redirects. Raises PermissionError with its error."""
        pairs = parse_qsl(urlsplit(url).query)
        query = dict(pairs)
        if "MicroMessenger" not in agent:
            raise PermissionError("请在微信客户端打开链接")
        if [name for name, _ in pairs] != _ORDER or query["response_type"] != "code":
            raise PermissionError("该链接无法访问")
        if query["appid"] != APP_ID or not re.fullmatch("[A-Za-z0-9]{1,128}", query["state"]):
            raise PermissionError("参数错误")
        if urlsplit(query["redirect_uri"]).hostname != self.domain:
            raise PermissionError("10003")
        if query["scope"] not in ("snsapi_base", "snsapi_userinfo"):
            raise PermissionError("10005")
        code = secrets.token_hex(16)
        self._codes[code] = agent.rpartition("user=")[2], self.clock()
        return f"{query['redirect_uri']}?{urlencode({'code': code, 'state': query['state']})}"

    def exchange(self, query: dict[str, str]) -> Reply:
        if error := _check_credentials(query, "authorization_code"):
            return error
        if (code := query.get("code", "")) not in self._codes:
            return _error(40029, "invalid code")
        if code in self._used_codes:
            return _error(40163, "code been used")
        user, issued_at = self._codes[code]
        if self.clock() > issued_at + timedelta(minutes=5):
            return _error(42003, "code expired")
        self._used_codes.add(code)
        reply = {"access_token": "unused", "expires_in": 7200, "scope": "snsapi_base"}
        if user in self.snapshot_users:
            return reply | {"openid": open_id("snapshot"), "is_snapshotuser": 1}
        return reply | {"openid": open_id(user)}

    def stable_token(self, body: Reply, caller: str) -> Reply:
        if error := _check_credentials(body, "client_credential"):
            return error
        if caller not in self.allowed_addresses:
            return _error(40164, f"invalid ip {caller} ipv6 ::ffff:{caller}, not in whitelist")
        now = self.clock()
        if not self.tokens or max(self.tokens.values()) <= now + timedelta(minutes=5):
            self.tokens[secrets.token_hex(256)] = now + timedelta(hours=2)
        token, until = max(self.tokens.items(), key=lambda item: item[1])
        return {"access_token": token, "expires_in": int((until - now).total_seconds())}

    def send(self, token: str, body: Reply) -> Reply:
        now, key = self.clock(), (body["touser"], body.get("client_msg_id") or secrets.token_hex())
        if token not in self.tokens:
            return _error(40001, "invalid credential")
        if self.tokens[token] <= now:
            return _error(42001, "access_token expired")
        if sum(at.date() == now.date() for at in self._sent_at.values()) >= self.daily_quota:
            return _error(45009, "reach max api daily quota limit")
        if not re.fullmatch("o[0-9a-f]{27}", body["touser"]):
            return _error(40003, "invalid openid")
        if body["template_id"] not in TEMPLATES:
            return _error(40037, "invalid template_id")
        if body["touser"] not in map(open_id, self.followers):
            return _error(43004, "require subscribe")
        for name in TEMPLATES[body["template_id"]]:
            value = body["data"].get(name, {}).get("value", "")
            if not re.fullmatch(_VALUES[name.rstrip("0123456789")], value):
                return _error(47003, f"argument invalid! data.{name}.value invalid")
        if key not in self._sent_at or now > self._sent_at[key] + timedelta(minutes=10):
            self._sent_at[key] = now
            self.messages.append(body)
            self._message_ids[key] = len(self.messages)
        return {"errcode": 0, "errmsg": "ok", "msgid": self._message_ids[key]}


def _check_credentials(values: Reply, grant_type: str) -> Reply | None:
    if values.get("grant_type") != grant_type:
        return _error(40002, "invalid grant_type")
    if values.get("appid") != APP_ID:
        return _error(40013, "invalid appid")
    return None if values.get("secret") == SECRET else _error(40125, "invalid appsecret")


def _error(code: int, message: str) -> Reply:
    return {"errcode": code, "errmsg": message}


class _Handler(BaseHTTPRequestHandler):
    wechat: WeChat
    closing: Event

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        if url.path == "/sns/oauth2/access_token":
            self._reply(self.wechat.exchange(dict(parse_qsl(url.query))))
        elif url.path != "/connect/oauth2/authorize":
            self._write(404, "")
        else:
            try:
                self._write(302, "", self.wechat.authorize(self.path, self.headers["User-Agent"]))
            except PermissionError as error:
                self._write(200, str(error))

    def do_POST(self) -> None:
        url = urlsplit(self.path)
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if url.path == "/cgi-bin/stable_token":
            self._reply(self.wechat.stable_token(body, self.client_address[0]))
        elif url.path == "/cgi-bin/message/template/send":
            self._reply(self.wechat.send(dict(parse_qsl(url.query)).get("access_token", ""), body))
        else:
            self._write(404, "")

    def _reply(self, reply: Reply) -> None:
        self.wechat.calls.append(urlsplit(self.path).path)
        if self.wechat.is_slow:
            self.closing.wait()
        self._write(200, json.dumps(reply))

    def _write(self, status: int, text: str, location: str = "") -> None:
        with suppress(ConnectionError):
            self.send_response(status)
            self.send_header("Content-Type", "text/plain; charset=utf-8")
            if location:
                self.send_header("Location", location)
            self.end_headers()
            self.wfile.write(text.encode())

    def log_message(self, *_: Any) -> None:
        """Print nothing."""


@contextmanager
def wechat_server(clock: Callable[[], datetime]) -> Iterator[WeChat]:
    """Run the imitation on a free port."""
    wechat, closing = WeChat(clock), Event()

    handler = type("Handler", (_Handler,), {"wechat": wechat, "closing": closing})
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        wechat.address = f"http://127.0.0.1:{server.server_port}"
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield wechat
        finally:
            closing.set()
            server.shutdown()
