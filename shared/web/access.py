"""Authentication and role checks. A route without an access policy prevents start-up."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import wraps
from typing import Any, TypeVar, cast

from flask import Flask, current_app, g, request

from shared.security.api_keys import PREFIX
from shared.security.auth import ALONE_REASON, ROLES, Identity, NotVouched, RoleMissing
from shared.security.tokens import NotSignedIn, verify
from shared.web import idempotency
from shared.web.key_requests import serve_with_key
from shared.web.staff_limits import apply_limits

View = TypeVar("View", bound=Callable[..., Any])
_WRITE_METHODS = {"POST", "PUT", "PATCH", "DELETE"}
_POLICY = "__policy__"
_MAX_DECISION_BYTES = 100_000
KEY = "HTTP_IDEMPOTENCY_KEY"


def allow(role: str, *, secret: bool = False, provisional: bool = False) -> Callable[[View], View]:
    """Require ``role`` in some organisation ("public": anyone, "volunteer": anyone signed in).

    The operation must check the organisation scope itself. Apply this directly below the route
    decorator, so that unauthorised requests are not parsed.

    For a ``secret`` route, neither the response nor a fingerprint of the body is stored under an
    Idempotency-Key. Users whose password was set with an unconfirmed code can only run commands
    marked ``provisional``, which must offer nothing to an impersonator.

    A request with an API key is refused, unless shared/security/api_keys.py lists the route.
    """
    if role != "public" and role not in ROLES:
        raise ValueError(f"no such role: {role}")

    def decorate(view: View) -> View:
        @wraps(view)
        def guarded(*args: Any, **kwargs: Any) -> Any:
            environ = request.environ  # once: each use of the proxy is a look-up
            if (token := _bearer_token(environ)).startswith(PREFIX):
                return serve_with_key(token, lambda: run_view(environ, *args, **kwargs))
            return run_view(environ, *args, **kwargs)

        def run_view(environ: Mapping[str, Any], /, *args: Any, **kwargs: Any) -> Any:
            is_write = environ["REQUEST_METHOD"].upper() in _WRITE_METHODS
            if role != "public":
                _authorise(role, provisional, is_write)
            if is_write and (key := environ.get(KEY)):
                run = idempotency.run_with_command_id if secret else idempotency.run_once
                return run(key, lambda: view(*args, **kwargs))
            return view(*args, **kwargs)

        setattr(guarded, _POLICY, role)
        return cast(View, guarded)

    return decorate


def _authorise(role: str, provisional: bool, is_write: bool) -> None:
    identity = current()
    if not identity.has(role):
        # The session may be what withholds the role, as after a sign-in without a password.
        # Raise the error that says so. A provisional account gets RoleMissing instead.
        if identity.limited or not identity.provisional:
            identity.require_powers()
        raise RoleMissing(role=role)
    if is_write:
        if identity.provisional and not provisional:
            raise NotVouched
        _read_alone_reason()


def _read_alone_reason() -> None:
    """Read from a JSON body the caller's reason for deciding without a second person.

    Large bodies are not read here: they are imports, which set their own size limits.
    """
    is_small_json = request.is_json and (request.content_length or 0) <= _MAX_DECISION_BYTES
    if is_small_json and ALONE_REASON.encode() in request.get_data():
        body = request.get_json(silent=True)
        if isinstance(body, dict):
            set_alone_reason(body.get(ALONE_REASON))


def set_alone_reason(reason: object) -> None:
    """Add the request's reason for deciding without a second person to the caller's identity."""
    if reason is not None and g.identity:
        g.identity = replace(g.identity, alone_reason=reason if isinstance(reason, str) else "")


def current() -> Identity:
    """Return the caller's identity. Raises NotSignedIn."""
    if identity := current_or_none():
        return identity
    raise NotSignedIn


def current_or_none() -> Identity | None:
    """Return the caller's identity, or None if there is no valid token."""
    if "identity" not in g:
        g.identity = _identify()
    return cast("Identity | None", g.identity)


def _bearer_token(environ: Mapping[str, Any]) -> str:
    scheme, _, token = environ.get("HTTP_AUTHORIZATION", "").partition(" ")
    return str(token.strip()) if scheme.lower() == "bearer" else ""


def _identify() -> Identity | None:
    """Return the identity in the request's bearer token, if it is valid."""
    environ = request.environ
    if not (token := _bearer_token(environ)):
        return None
    try:
        return authenticate_token(token, current_app.extensions["kindhours"], environ)
    except NotSignedIn:
        return None


def authenticate_token(token: str, kernel: Any, environ: Mapping[str, Any]) -> Identity:
    """Return the token's identity. Raises NotSignedIn if it is invalid, expired or revoked."""
    identity = verify(token, kernel.settings.token_public_key, kernel.clock())
    # A revoked token may only retry the API command that revoked it: never a read or a page.
    path = environ.get("PATH_INFO", "")
    is_api_command = environ.get("REQUEST_METHOD") in _WRITE_METHODS and path.startswith("/api/")
    command = ""
    if is_api_command and (key := environ.get(KEY)):
        command = idempotency.derive_command_id(identity.volunteer_id, path, key)
    if kernel.revocations.is_revoked(identity, command):
        raise NotSignedIn
    if baseline := kernel.settings.baseline:
        return apply_limits(identity, baseline, environ, kernel.clock())
    return identity


def policy_of(app: Flask, endpoint: str, method: str) -> str | None:
    """Return the role that a route requires, or None if it declares none."""
    view: Any = app.view_functions[endpoint]
    owner = getattr(view, "view_class", None)
    handler = getattr(owner, method.lower(), None) if owner else view
    return cast("str | None", getattr(handler, _POLICY, None))


def require_access_policies(app: Flask) -> None:
    """Raise RuntimeError if an API route has no access policy."""
    for rule in app.url_map.iter_rules():
        if not rule.rule.startswith("/api/v1/"):
            continue
        for method in rule.methods or ():
            if method not in ("HEAD", "OPTIONS") and not policy_of(app, rule.endpoint, method):
                raise RuntimeError(f"{method} {rule.rule} has no access policy")
