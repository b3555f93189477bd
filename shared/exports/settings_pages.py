"""The page of Move in that takes a service's file of settings."""

from typing import Any

from flask import Response, request

from shared.context import Context
from shared.exports.settings import SettingsFile
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current

_MOVE_IN = "/office/move-in"


def settings_pages(service: str, settings: SettingsFile, context: Context[Any, Any]) -> Pages:
    routes = Pages("moved_settings", __name__, url_prefix=f"/{service}")

    @routes.route("/move-in", methods=["GET", "POST"])
    @allow("coordinator")
    def move_in() -> Response:
        organisations = context.store.replicas.choices(current().paths("coordinator"))
        form = Form({"organisation_id": next(iter(dict(organisations)), "")})

        def load() -> None:
            content = upload.read() if (upload := request.files.get("file")) else b""
            settings.load(content, form.value("organisation_id"), current(), context)

        if form.sent and form.attempt(load):
            return done(_MOVE_IN, settings.outcome.zh, settings.outcome.en)
        return show(
            "exports/settings.html",
            title=str(settings.title),
            status=form.status,
            back=(_MOVE_IN, t("数据迁入", "Move in")),
            form=form,
            organisations=organisations,
            file_name=settings.name,
        )

    return routes
