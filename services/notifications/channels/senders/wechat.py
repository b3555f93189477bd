"""The client of a WeChat service account: its token, template messages and sign-in codes.

URLs contain the secret or the token, so no error quotes one.
https://developers.weixin.qq.com/doc/service/api/
"""

import json
import re
from collections.abc import Mapping
from datetime import datetime, timedelta

from services.notifications.channels.domain.wechat_errors import BUSY, STALE_TOKEN, WeChatError
from services.notifications.settings import WeChat
from shared.json_types import JsonDict
from shared.outgoing.faults import find_fault

_TOKEN_MARGIN = timedelta(minutes=4)  # WeChat issues the next token in the last five minutes


class WeChatClient:
    """The client. Each process keeps its own copy of the token, as ``stable_token`` allows."""

    def __init__(self, account: WeChat) -> None:
        self._account = account
        self._token: tuple[str, datetime] | None = None

    def get_token(self, now: datetime) -> str:
        """Return a valid token. Raises WeChatError."""
        if self._token is None or now >= self._token[1]:
            credentials = {"appid": self._account.app_id, "secret": self._account.secret}
            body = {"grant_type": "client_credential", **credentials}
            reply = self._call("/cgi-bin/stable_token", {}, body, ("access_token", "expires_in"))
            lifetime = timedelta(seconds=reply["expires_in"]) - _TOKEN_MARGIN
            self._token = reply["access_token"], now + lifetime
        return self._token[0]

    def send(
        self,
        open_id: str,
        template: str,
        values: Mapping[str, str],
        *,
        url: str,
        message_id: str,
        now: datetime,
    ) -> str:
        """Submit a template message and return WeChat's id for it. Raises WeChatError."""
        body = {
            "touser": open_id,
            "template_id": template,
            "url": url,
            "client_msg_id": message_id,
            "data": {name: {"value": value} for name, value in values.items()},
        }
        path = "/cgi-bin/message/template/send"
        query = {"access_token": self.get_token(now)}
        try:
            reply = self._call(path, query, body, ("errcode",))
        except WeChatError as error:
            if error.code not in STALE_TOKEN:
                raise
            self._token = None
            reply = self._call(path, {"access_token": self.get_token(now)}, body, ("errcode",))
        return str(reply.get("msgid", ""))

    def identify(self, code: str) -> str | None:
        """Exchange a sign-in code for the user's openid. Raises WeChatError.

        Returns None if WeChat showed the page as a preview ("snapshot") with a virtual user.
        """
        query = {
            "appid": self._account.app_id,
            "secret": self._account.secret,
            "code": code,
            "grant_type": "authorization_code",
        }
        reply = self._call("/sns/oauth2/access_token", query, None, ("openid",))
        return None if reply.get("is_snapshotuser") else str(reply["openid"]) or None

    def _call(
        self, path: str, query: dict[str, str], body: JsonDict | None, expected: tuple[str, ...]
    ) -> JsonDict:
        from shared.outgoing import http  # imported on first use: it takes 5 MB

        try:
            with http.session() as client:
                response = client.request(
                    "GET" if body is None else "POST",
                    self._account.address.rstrip("/") + path,
                    params=query,
                    # WeChat shows \u escapes as they are.
                    data=body and json.dumps(body, ensure_ascii=False).encode(),
                    headers={"Content-Type": "application/json"},
                    timeout=self._account.timeout_seconds,
                    allow_redirects=False,
                )
            reply = json.loads(response.content) if response.status_code == 200 else None
        except (OSError, ValueError) as error:
            fault = find_fault(error)
            raise WeChatError(BUSY, cause=(fault.zh, fault.en) if fault else None) from None
        if not isinstance(reply, dict):
            raise WeChatError(BUSY)
        if code := reply.get("errcode"):
            address = re.search(r"invalid ip ([0-9a-f.:]+)", str(reply.get("errmsg")))
            raise WeChatError(code, address[1] if address else "")
        if not all(name in reply for name in expected):
            raise WeChatError(BUSY)
        return reply
