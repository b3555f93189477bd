"""The settings pages that list, create and revoke API keys."""

import re
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.organisations.pages import picker
from services.volunteers.staff.api_keys import operations, views
from services.volunteers.staff.api_keys.schemas import ApiKeyInput
from services.volunteers.staff.api_keys.store import COLLECTION
from services.volunteers.staff.api_keys.views import URL
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.security.api_keys import PERMISSIONS, READ_ONLY
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import CursorArgs

_TITLE = Bilingual("API 密钥", "API keys")
_PROPOSED_VALIDITY = timedelta(days=180)
_LABELS = {
    "permissions": {name: Bilingual(row.zh, row.en) for name, row in PERMISSIONS.items()},
    "statuses": {
        "active": (Bilingual("有效", "Active"), "success"),
        "expired": (Bilingual("已过期", "Expired"), "secondary"),
        "revoked": (Bilingual("已撤销", "Revoked"), "secondary"),
    },
    "causes": {
        "administrator": Bilingual("由系统管理员撤销", "Revoked by an administrator"),
        "creator": Bilingual(
            "创建人已不再管理该组织", "Its creator no longer administers the organisation"
        ),
        "organisation": Bilingual("组织已停用或合并", "Its organisation was closed or merged"),
        "restore": Bilingual("系统已从备份恢复", "The system was restored from a backup"),
    },
}
_ID = re.compile("[0-9a-f]{24}")
USE_LABELS = {
    "GET /activities": Bilingual("查询了活动列表", "Listed activities"),
    "GET /activities/{id}": Bilingual("查看了活动", "Read an activity"),
    "GET /schedule": Bilingual("查看了排班", "Read the schedule"),
    "GET /rosters": Bilingual("查看了花名册", "Read a roster"),
    "GET /sign-ups/{id}": Bilingual("查看了报名", "Read a sign-up"),
    "GET /hours/volunteers/{id}": Bilingual("查看了志愿者的时长", "Read a volunteer's hours"),
    "GET /organisations": Bilingual("查询了组织列表", "Listed organisations"),
    "GET /organisations/{id}": Bilingual("查看了组织", "Read an organisation"),
    "GET /teams": Bilingual("查询了服务队列表", "Listed teams"),
    "GET /teams/{id}": Bilingual("查看了服务队", "Read a team"),
    "GET /hours/totals": Bilingual("查看了时长统计", "Read totals of hours"),
    "GET /records/year": Bilingual("查看了年度统计", "Read a year's statistics"),
    "POST /activities": Bilingual("新建了活动草稿", "Created a draft activity"),
    "PATCH /activities/{id}": Bilingual("修改了活动", "Edited an activity"),
    "POST /activities/{id}/publish": Bilingual("发布了活动", "Published an activity"),
    "POST /activities/{id}/cancel": Bilingual("取消了活动", "Cancelled an activity"),
    "POST /shifts/{id}/entries": Bilingual("为场次添加了人员", "Added people to a shift"),
    "POST /sign-ups/{id}/accept": Bilingual("通过了报名", "Accepted a sign-up"),
    "POST /sign-ups/{id}/decline": Bilingual("拒绝或移出了报名", "Declined or removed a sign-up"),
    "POST /shifts/{id}/roll-call": Bilingual("登记了签到或签退", "Checked people in or out"),
}
_NOT_SAVED = {
    ("POST /shifts/{id}/entries", "preview"): Bilingual(
        "预览了添加人员，未保存", "Previewed adding people; nothing was saved"
    ),
    ("POST /shifts/{id}/entries", "unchanged"): Bilingual(
        "尝试添加人员，没有变动", "Tried to add people to a shift; nothing changed"
    ),
    ("POST /shifts/{id}/roll-call", "unchanged"): Bilingual(
        "尝试登记签到或签退，没有变动", "Tried to check people in or out; nothing changed"
    ),
}
_RECORD_PAGES = {"activities": "/organise/{}", "shifts": "/office/rosters?shift_id={}"}


class UseLine(NamedTuple):
    """A request in words, with the page of its activity or shift, if it names one."""

    text: str
    href: str
    at: datetime
    is_change: bool


def _describe_use(use: Document) -> UseLine:
    path = use["path"].removeprefix("/api/v1")
    route = f"{use['method']} {_ID.sub('{id}', path)}"
    not_saved = _NOT_SAVED.get((route, use.get("effect", "")))
    record_id = _ID.search(path)
    page = _RECORD_PAGES.get(path.split("/")[1])
    return UseLine(
        text=str(not_saved or USE_LABELS.get(route) or route),
        href=page.format(record_id[0]) if page and record_id else "",
        at=use["at"],
        is_change=use["method"] != "GET" and not not_saved,
    )


def pages(context: Context) -> Pages:
    """Build the list, the form and a key's page."""
    routes = Pages("api_key_pages", __name__, url_prefix=URL)

    def show_key(key: views.KeyRow, **values: Any) -> Response:
        back = (URL, str(_TITLE))
        return show(
            "api_keys/key.html", title=key["name"], back=back, key=key, labels=_LABELS, **values
        )

    @routes.get("")
    @allow("administrator")
    def list_keys() -> Response:
        rows = views.list_keys(current(), context=context)
        return show("api_keys/list.html", title=str(_TITLE), rows=rows, labels=_LABELS)

    @routes.route("/new", methods=["GET", "POST"])
    @allow("administrator", secret=True)
    def create_key() -> Response:
        by = current()
        expires_on = context.today + _PROPOSED_VALIDITY
        form = Form({"permissions": list(READ_ONLY), "expires_on": expires_on.isoformat()})

        def create() -> operations.IssuedKey:
            lock_for_edit(COLLECTION)
            return operations.create_key(**form.load(ApiKeyInput()), actor=by, context=context)

        if form.sent and form.attempt(create):
            key, text = form.result
            return show_key(views.serialise_keys([key], context)[0], is_new=True, text=text)
        return show(
            "api_keys/new.html",
            title=t("新建密钥", "New key"),
            back=(URL, str(_TITLE)),
            status=form.status,
            form=form,
            labels=_LABELS,
            organisations=picker.list_options(context.store, by.paths("administrator")),
        )

    @routes.get("/<string:api_key_id>")
    @allow("administrator")
    def show_uses(api_key_id: str) -> Response:
        key = operations.get_managed_key(api_key_id, current(), context)
        cursor = request.args.get("cursor")
        args = CursorArgs().load({"cursor": cursor} if cursor else {})
        uses = views.list_uses(key, args["cursor"], args["limit"], context)
        return show_key(
            views.serialise_keys([key], context)[0],
            is_new=False,
            uses=[_describe_use(use) for use in uses["items"]],
            next_cursor=uses["next_cursor"],
        )

    @routes.post("/<string:api_key_id>/revoke")
    @allow("administrator")
    def revoke_key(api_key_id: str) -> Response:
        operations.revoke_key(api_key_id, actor=current(), context=context)
        return done(URL, "密钥已撤销。", "Key revoked.")

    return routes
