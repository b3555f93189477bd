"""Cookies are Secure whenever the site is reached over HTTPS, whichever proxy terminates it."""

from dataclasses import replace
from typing import Any

import pytest

from tests.integration.volunteers.conftest import VolunteersService
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD


def sign_in(service: VolunteersService, **environ: str) -> Any:
    browser = open_browser(service.app)
    browser.extra_environ.update(environ)
    form = browser.get("/sign-in").forms[0]
    form["phone"], form["password"] = service.person("volunteer")["phone"], PASSWORD
    return browser, form.submit()


def secure_cookie_names(response: Any) -> set[str]:
    """Assert that every cookie set is Secure, and return their names."""
    cookies = [
        cookie for cookie in response.headers.getall("Set-Cookie") if "Max-Age=0" not in cookie
    ]
    assert all("Secure" in cookie for cookie in cookies)
    return {cookie.partition("=")[0] for cookie in cookies}


@pytest.fixture
def https_service(service: VolunteersService, monkeypatch: pytest.MonkeyPatch) -> VolunteersService:
    """A service whose PUBLIC_URL is HTTPS, with no trusted proxy configured."""
    kernel = service.app.extensions["kindhours"]
    settings = replace(kernel.settings, public_url="https://kindhours.test")
    monkeypatch.setitem(service.app.extensions, "kindhours", replace(kernel, settings=settings))
    return service


SECURE = {"__Host-session", "__Host-signed", "__Secure-renewal"}


def test_https_public_url_makes_cookies_secure(https_service: VolunteersService) -> None:
    response = open_browser(https_service.app).get("/sign-in")
    assert secure_cookie_names(response) == {"__Host-csrf"}
    assert "max-age=31536000" in response.headers["Strict-Transport-Security"]


def test_trusted_https_proxy_makes_cookies_secure(service: VolunteersService) -> None:
    https = {"HTTP_X_FORWARDED_PROTO": "https", "wsgi.url_scheme": "https"}
    _, response = sign_in(service, **https)
    assert secure_cookie_names(response) == {*SECURE, "language"}


def test_unprefixed_cookies_sign_nobody_in_under_https(
    https_service: VolunteersService,
) -> None:
    body = {"phone": https_service.person("volunteer")["phone"], "password": PASSWORD}
    tokens = https_service.call("POST", "/sessions", json=body).get_json()
    browser = open_browser(https_service.app)
    browser.extra_environ["wsgi.url_scheme"] = "https"
    for name, value in (
        ("session", tokens["access_token"]),
        ("renewal", tokens["refresh_token"]),
        ("signed", "1"),
    ):
        browser.set_cookie(name, value)
    assert browser.get("/me", status=303).location.endswith("/sign-in?next=/me")
