"""The checklist's own page, which also takes its buttons, and this service's contribution."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.workspace.today.operations import change_checklist, read_checklist
from shared.office.checklist import STEPS, URL, include_checklist
from shared.pages import Pages, done, show, t
from shared.pages.gathering import contribute
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("first_day", __name__)

    @routes.get("/volunteers/parts/first-day")
    @allow("administrator")
    def contribute_checklist() -> Response:
        if request.args.get("then") == "/office" and not context.store.setup.get_checklist()[0]:
            return contribute(None)  # spare Today the queries
        return contribute(read_checklist(current(), context=context))

    @routes.get(URL)
    @allow("administrator")
    def show_checklist() -> Response:
        current().must_reach("administrator", context.store.organisations.root()["path"])
        return show(
            "today/checklist_page.html",
            title=t("初始设置", "Getting started"),
            checklist=include_checklist(on_today=False),
        )

    @routes.post(URL)
    @allow("administrator")
    def press_button() -> Response:
        is_open = {"true": True, "false": False}.get(request.form.get("is_open", ""))
        skip, restore = (
            [key for key in request.form.getlist(name) if key in STEPS]
            for name in ("skip", "restore")
        )
        change_checklist(current(), context=context, is_open=is_open, skip=skip, restore=restore)
        if is_open is False or skip:
            return done(
                URL,
                "已保存。以后需要时，可在“设置 › 初始设置”中找回。",
                "Saved. You can change this under Settings › Getting started.",
            )
        return done(URL, "已恢复。", "Restored.")

    return routes
