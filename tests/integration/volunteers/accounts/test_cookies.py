"""Cookies are Secure where people come by https, whatever proxy stands between."""

from dataclasses import replace
from typing import Any

import pytest

from tests.integration.volunteers.conftest import House
from tests.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD


def sign_in(house: House, **environ: str) -> Any:
    browser = open_browser(house.app)
    browser.extra_environ.update(environ)
    form = browser.get("/sign-in").forms[0]
    form["phone"], form["password"] = house.who("volunteer")["phone"], PASSWORD
    return browser, form.submit()


def names(answer: Any) -> set[str]:
    """Of the cookies that are set, each Secure."""
    told = [one for one in answer.headers.getall("Set-Cookie") if "Max-Age=0" not in one]
    assert all("Secure" in one for one in told)
    return {one.partition("=")[0] for one in told}


@pytest.fixture
def by_https(house: House, monkeypatch: pytest.MonkeyPatch) -> House:
    """PUBLIC_URL is https; the proxy with the certificate is named in no setting."""
    kernel = house.app.extensions["kindhours"]
    settings = replace(kernel.settings, public_url="https://kindhours.test")
    monkeypatch.setitem(house.app.extensions, "kindhours", replace(kernel, settings=settings))
    return house


SECURE = {"__Host-session", "__Host-signed", "__Secure-renewal"}


def test_the_public_address_decides(by_https: House) -> None:
    answer = open_browser(by_https.app).get("/sign-in")
    assert names(answer) == {"__Host-csrf"}
    assert "max-age=31536000" in answer.headers["Strict-Transport-Security"]


def test_a_proxy_that_is_believed_does_too(house: House) -> None:
    https = {"HTTP_X_FORWARDED_PROTO": "https", "wsgi.url_scheme": "https"}
    _, answer = sign_in(house, **https)
    assert names(answer) == {*SECURE, "language"}


def test_a_session_from_before_goes_on_and_gets_the_new_names(by_https: House) -> None:
    sent = {"phone": by_https.who("volunteer")["phone"], "password": PASSWORD}
    signed = by_https.call("POST", "/sessions", json=sent).get_json()
    browser = open_browser(by_https.app)
    browser.extra_environ["wsgi.url_scheme"] = "https"
    for name, value in (
        ("session", signed["access_token"]),
        ("renewal", signed["refresh_token"]),
        ("signed", "1"),
    ):
        browser.set_cookie(name, value)
    assert browser.get("/me").status_int == 200
    by_https.clock.advance(minutes=16)
    renewed = browser.get("/me").follow()
    assert names(renewed) == SECURE
    assert "王小芳" in renewed.follow().text
    assert not {"session", "signed"} & set(browser.cookies)
