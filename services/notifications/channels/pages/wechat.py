"""The URLs that WeChat opens: the domain's file, the return from authorising, and pushes.

After authorising, the browser returns with a one-time code and a ``state``, which must be the hash
of the secret in its cookie. The code is exchanged for a signed ticket, which the browser carries to
the volunteers service. ``said`` holds the channel's non-secret settings.
"""

import secrets

from flask import Response, abort, make_response, redirect, request

from services.notifications.channels.domain.channels import WECHAT
from services.notifications.channels.domain.wechat_pushes import (
    MAX_PUSH_BYTES,
    PUSH_PATH,
    PushRejected,
)
from services.notifications.channels.operations.receive_pushes import answer_handshake, receive_push
from services.notifications.channels.operations.wechat_calls import issue_ticket
from services.notifications.context import Context
from shared.observability.logs import logger
from shared.pages import Pages, cookies
from shared.security.wechat_tickets import CALLBACK_PATH, FINISH_PATH, state_of
from shared.web import allow

_TICKET_SECONDS = 60
_MAX_CODE_LENGTH = 512


def pages(context: Context) -> Pages:
    routes = Pages("wechat", __name__, anonymous=True)

    @routes.get("/MP_verify_<string:file_code>.txt")
    @allow("public")
    def verification_file(file_code: str) -> Response:
        """Serve the file with which WeChat checks that the office controls this domain."""
        config = context.store.sending.get_record(WECHAT).get("said", {})
        if config.get("file_name") != f"MP_verify_{file_code}.txt":
            abort(404)
        return Response(config["file_content"], mimetype="text/plain")

    @routes.get(CALLBACK_PATH)
    @allow("public")
    def exchange_code() -> Response:
        """Exchange the code, if this browser asked for it, and pass the ticket on."""
        response = make_response(redirect(FINISH_PATH, 303))
        secret = cookies.get(cookies.PENDING)
        code = request.args.get("code", "")
        state = request.args.get("state", "")
        is_own = secret and secrets.compare_digest(state_of(secret).encode(), state.encode())
        is_valid = is_own and 0 < len(code) <= _MAX_CODE_LENGTH
        if is_valid and (ticket := issue_ticket(code, state, context=context)):
            cookies.put(response, cookies.TICKET, ticket, seconds=_TICKET_SECONDS)
        return response

    @routes.route(PUSH_PATH, methods=["GET", "POST"])
    @allow("public")
    def receive_event() -> Response:
        """Serve WeChat's server address. Every rejection looks the same; the log has the reason."""
        try:
            if request.method != "POST":
                answer = answer_handshake(request.args, context=context)
                return Response(answer, mimetype="text/plain")
            if len(body := request.get_data()) > MAX_PUSH_BYTES:
                raise PushRejected("too large")
            receive_push(request.args, body, context=context)
        except PushRejected as error:
            logger().warning("wechat_push_rejected", reason=str(error))
            return Response("rejected", 403, mimetype="text/plain")
        return Response("success", mimetype="text/plain")

    return routes
