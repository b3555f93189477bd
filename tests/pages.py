"""A test browser without JavaScript, which follows links, submits forms and keeps cookies."""

from typing import Any

from flask import Flask
from webtest import TestApp, TestResponse

from shared.pages import cookies


def open_browser(app: Flask, token: str | None = None, language: str | None = None) -> Any:
    """Return a browser for ``app``, signed in by ``token`` and set to ``language``."""
    browser = TestApp(
        app, extra_environ={"HTTP_HOST": "kindhours.test", "HTTP_ACCEPT": "text/html"}
    )
    if token:
        browser.set_cookie(cookies.SESSION, token)
    if language:
        browser.set_cookie(cookies.LANGUAGE, language)
    return browser


def fields_of(form):
    """Return the names and values that a browser submits for a parsed, untouched form."""
    return TestResponse(str(form)).forms[0].submit_fields()
