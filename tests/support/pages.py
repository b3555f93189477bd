"""A test browser without JavaScript, which follows links, submits forms and keeps cookies.

WebTest parses a page again for each use of ``html`` and for each form. The classes here parse it
once, with lxml.
"""

from functools import cached_property
from typing import Any

from bs4 import BeautifulSoup, Tag
from flask import Flask
from webtest import Form, TestApp, TestRequest, TestResponse

from shared.pages import cookies


def parse_html(markup: str) -> BeautifulSoup:
    """Parse a page. A fragment is wrapped in ``html`` and ``body`` elements."""
    return BeautifulSoup(markup, "lxml")


class _Form(Form):
    """A form in a parsed page, whose fields are read when a test first uses them."""

    def __init__(self, response: TestResponse, element: Tag) -> None:
        self.response = response
        self.html = element
        self.id = element.get("id")
        self.action = element.get("action", "")
        self.method = element.get("method", "GET")
        self.enctype = element.get("enctype", "application/x-www-form-urlencoded")

    @property
    def text(self) -> str:
        return str(self.html)

    @cached_property
    def fields(self) -> Any:
        self._parse_fields()
        return vars(self)["fields"]

    @cached_property
    def field_order(self) -> Any:
        self._parse_fields()
        return vars(self)["field_order"]


class _Page(TestResponse):
    """A response with one parsed tree. A test that changes the tree changes it for later uses."""

    @cached_property
    def html(self) -> BeautifulSoup:
        if "html" not in self.content_type:
            raise AttributeError(f"the response is {self.content_type}, not HTML")
        return parse_html(self.testbody)

    @cached_property
    def forms(self) -> dict[int | str, Form]:
        """The forms by position, and also by id if they have one."""
        forms: dict[int | str, Form] = {}
        for position, element in enumerate(self.html.find_all("form")):
            form = _Form(self, element)
            forms[position] = form
            if form.id:
                forms[form.id] = form
        return forms


class _Request(TestRequest):
    ResponseClass = _Page


class PageClient(TestApp):
    """WebTest's client, with responses that are parsed once."""

    RequestClass = _Request


def open_browser(app: Flask, token: str | None = None, language: str | None = None) -> Any:
    """Return a browser for ``app``, signed in by ``token`` and set to ``language``."""
    browser = PageClient(
        app, extra_environ={"HTTP_HOST": "kindhours.test", "HTTP_ACCEPT": "text/html"}
    )
    if token:
        browser.set_cookie(cookies.SESSION, token)
    if language:
        browser.set_cookie(cookies.LANGUAGE, language)
    return browser


def fields_of(form):
    """Return the names and values that a browser submits for a parsed, untouched form."""
    return _Page(str(form)).forms[0].submit_fields()
