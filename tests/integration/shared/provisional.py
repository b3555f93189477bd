"""Find the commands open to a provisional session, signed in by an unconfirmed code."""

from flask import Flask
from werkzeug.routing import AnyConverter, IntegerConverter, Rule

from shared.security.auth import Grant, Identity, NotVouched
from shared.security.tokens import sign
from shared.web.access import policy_of
from tests.support.settable_clock import SettableClock

_COMMANDS = frozenset({"POST", "PUT", "PATCH", "DELETE"})


def make_provisional_header(private_key: str, clock: SettableClock) -> str:
    """Return an Authorization header for a provisional session with every role.

    No real token is like this; it shows that roles do not unlock a command.
    """
    roles = (Grant("administrator", "/"),)
    who = Identity("0" * 24, "V000000", roles, "en", provisional=True)
    return f"Bearer {sign(who, private_key, at=clock.now, minutes=60)}"


def open_commands(app: Flask, bearer: str) -> set[str]:
    """Send every API and page command, and return those that a provisional session may use.

    Each is named like "POST /volunteers/me/password".
    """
    commands = [
        (method, rule) for rule in app.url_map.iter_rules() for method in _methods(app, rule)
    ]
    return {
        f"{method} {rule.rule}"
        for method, rule in commands
        if _is_admitted(app, method, rule, bearer)
    }


def _methods(app: Flask, rule: Rule) -> set[str]:
    methods = (rule.methods or set()) & _COMMANDS
    return {
        method
        for method in methods
        if policy_of(app, rule.endpoint, method) not in (None, "public")
    }


def _is_admitted(app: Flask, method: str, rule: Rule, bearer: str) -> bool:
    with app.test_request_context():
        path = rule.build({name: filling(rule, name) for name in rule.arguments})
    assert path is not None
    client = app.test_client()
    client.set_cookie("csrf", "x" * 32)
    client.set_cookie("session", bearer.removeprefix("Bearer "))
    headers = {"Authorization": bearer, "X-CSRF": "x" * 32}
    answer = client.open(path[1], method=method, headers=headers)
    text = answer.get_data(as_text=True)
    return answer.status_code != 403 or NotVouched.en[:40] not in text


def filling(rule: Rule, name: str) -> object:
    """Return a value that the rule's converter accepts."""
    if rule.defaults and name in rule.defaults:
        return rule.defaults[name]
    taking = rule._converters[name]
    if isinstance(taking, AnyConverter):
        return min(taking.items)
    return 2026 if isinstance(taking, IntegerConverter) else "f" * 24
