"""Call every API and page route of a service as users who must be refused.

A suspended user signs in again without roles, and so counts as a plain volunteer. A user dismissed
a second ago still holds a token with every role, but it is revoked.
"""

from collections.abc import Iterator
from datetime import timedelta

from flask import Flask
from werkzeug.routing import Rule

from shared.contracts.envelope import format_instant
from shared.security.auth import ROLES, Grant, Identity
from shared.security.tokens import sign
from shared.storage import revocations
from shared.web.access import policy_of
from tests.integration.shared.provisional import filling
from tests.support.settable_clock import SettableClock

Route = tuple[str, Rule, str]


def wrongly_admitted(app: Flask, private_key: str, clock: SettableClock) -> list[str]:
    """Return the routes that admit somebody they should not, as "suspended GET /office".

    The last line gives the number of routes tried.
    """
    routes = list(_guarded(app))
    admitted = []
    for role in ROLES[:-1]:
        token = _token(role, private_key, clock)
        above = [item for item in routes if ROLES.index(item[2]) > ROLES.index(role)]
        admitted += [
            f"{role} {_name(item)}" for item in above if not _refused(app, item, token, 403)
        ]
    token = _token("administrator", private_key, clock)
    clock.advance(seconds=1)
    _dismiss(app, clock)
    admitted += [
        f"dismissed {_name(item)}" for item in routes if not _refused(app, item, token, 401)
    ]
    return [*admitted, f"{len(routes)} routes"]


def _guarded(app: Flask) -> Iterator[Route]:
    for rule in app.url_map.iter_rules():
        for method in (rule.methods or set()) - {"HEAD", "OPTIONS"}:
            policy = policy_of(app, rule.endpoint, method)
            if policy not in (None, "public"):
                yield method, rule, str(policy)


def _token(role: str, private_key: str, clock: SettableClock) -> str:
    grants = () if role == "volunteer" else (Grant(role, "/"),)
    return sign(Identity("e" * 24, "1", grants), private_key, at=clock.now, minutes=15)


def _dismiss(app: Flask, clock: SettableClock) -> None:
    event = {
        "volunteer_id": "e" * 24,
        "session_id": None,
        "before": format_instant(clock.now),
        "until": format_instant(clock.now + timedelta(minutes=15)),
    }
    revocations.save_revocations(app.extensions["kindhours"].database, [event])


def _refused(app: Flask, route: Route, token: str, status: int) -> bool:
    """Return whether the route refused. A page fragment refuses by being empty."""
    method, rule, _ = route
    with app.test_request_context():
        built = rule.build({name: filling(rule, name) for name in rule.arguments})
    assert built is not None
    client = app.test_client()
    client.set_cookie("csrf", "x" * 32)
    client.set_cookie("session", token)
    headers = {
        "Authorization": f"Bearer {token}", "X-CSRF": "x" * 32, "Accept": "application/json"
    }  # fmt: skip
    answer = client.open(built[1], method=method, headers=headers)
    empty = "/parts/" in rule.rule and not answer.get_data()
    return empty or answer.status_code == status


def _name(route: Route) -> str:
    return f"{route[0]} {route[1].rule}"
