"""A change that would take a record past MongoDB's 16 MB is refused, on pages and in the API."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from flask import Flask, Response
from flask_smorest import Blueprint
from pymongo import UpdateOne

from shared.pages import Form, Pages, done, register_pages
from shared.settings import Settings
from shared.storage.mongo import connect
from shared.storage.transactions import transaction
from shared.web import allow, create_app
from tests.support.settable_clock import SettableClock

HALF = "x" * 9 * 2**20
ONE = {"_id": "full"}
GROW = {"$push": {"edits": HALF}}
WRITES: dict[str, Callable[[Any], object]] = {
    "update": lambda rows: rows.update_one(ONE, GROW),
    "bulk": lambda rows: rows.bulk_write([UpdateOne(ONE, GROW)]),
    "replacement": lambda rows: rows.replace_one(ONE, {"edits": [HALF, HALF]}),
    "transaction": lambda rows: transaction(
        rows.database, lambda session: rows.find_one_and_update(ONE, GROW, session=session)
    ),
}


@pytest.fixture
def rows(make_settings: Callable[..., Settings]) -> Any:
    collection = connect(make_settings("things"))["things"]
    collection.insert_one(ONE | {"edits": [HALF]})
    return collection


@pytest.fixture
def app(make_settings: Callable[..., Settings], clock: SettableClock, rows: Any) -> Flask:
    api = Blueprint("api", __name__, url_prefix="/api/v1")
    pages = Pages("things", __name__)

    @api.post("/grow/<how>")
    @allow("public")
    def grow(how: str) -> object:
        return WRITES[how](rows)

    @pages.post("/button")
    @allow("public")
    def press_button() -> object:
        return WRITES["update"](rows)

    @pages.post("/form")
    @allow("public")
    def send_form() -> Response:
        form = Form()
        if form.attempt(lambda: WRITES["update"](rows)):
            return done("/", "已保存。", "Saved.")
        return Response(f"The form again: {form.trouble}", form.status)

    settings = make_settings("things")
    app = create_app(settings, title="T", blueprints=[api], database=rows.database, clock=clock)
    register_pages(app, [pages], service="things", folder=Path("nowhere"))
    return app


def test_every_way_to_overfill_a_record_is_refused(app: Flask, rows: Any) -> None:
    client = app.test_client()
    for how in WRITES:
        reply = client.post(f"/api/v1/grow/{how}")
        assert (reply.status_code, reply.get_json()["type"]) == (409, "/problems/record-full"), how

    client.set_cookie("csrf", "token")
    for path, words in (("/button", "操作未完成"), ("/form", "The form again")):
        page = client.post(path, data={"csrf": "token"})
        assert page.status_code == 409
        assert words in page.text
        assert "16 MB" in page.text
    assert rows.count_documents({"edits": {"$size": 1}}) == 1
