"""The first-day checklist, which joins what the volunteers and hours services know.

The volunteers service contributes a ``Checklist``, and the hours service the keys of its steps that
are done. A step is done only by real records; otherwise it may be skipped.
"""

from typing import NamedTuple, TypedDict

from flask import Response
from markupsafe import Markup

from shared.pages import Bilingual, Pages, fragment
from shared.pages.gathering import gather, gathered
from shared.pages.rendering import empty_fragment
from shared.web import allow

URL = "/office/settings/first-day"
SECRETS_URL = f"{URL}/secrets"
_SOURCES = ("volunteers", "hours")


class Step(NamedTuple):
    title: Bilingual
    detail: Bilingual
    href: str
    """The page of the action; ``{root_id}`` stands for the top organisation."""
    source: str = "volunteers"


STEPS = {
    "site": Step(
        Bilingual("填写联系方式", "Add your contact details"),
        Bilingual(
            "填写联系电话，供志愿者忘记密码时咨询。还可以设置名称和标志。",
            "Give a number to ring about a forgotten password. You can also set a name and logo.",
        ),
        "/office/settings?then=/office",
    ),
    "organisations": Step(
        Bilingual("添加下级组织", "Add your sub-organisations"),
        Bilingual(
            "添加下辖的镇街和村（社区）。没有下级组织的请跳过。",
            "Add the towns and villages under your office. Skip this if you have none.",
        ),
        "/office/organisations/{root_id}/list?then=/office",
    ),
    "colleagues": Step(
        Bilingual("邀请同事", "Invite colleagues"),
        Bilingual(
            "把邀请链接或二维码发给同事。一人办公的请跳过。",
            "Send colleagues a link or QR code. Skip this if you work alone.",
        ),
        "/office/grants/invitations",
    ),
    "people": Step(
        Bilingual("导入志愿者名单", "Import your volunteers"),
        Bilingual(
            "上传现有的志愿者名单表格即可。", "Upload the list of volunteers that you already have."
        ),
        "/office/people/import",
    ),
    "earlier_hours": Step(
        Bilingual("导入历史时长", "Import earlier hours"),
        Bilingual(
            "导入的历史时长经审核后，计入星级和服务证明。",
            "Once approved, imported hours count towards stars and certificates.",
        ),
        "/office/people/import-hours",
    ),
    "signatories": Step(
        Bilingual("设置服务证明签发人", "Set certificate signatories"),
        Bilingual(
            "填写签发人后，志愿者才能开具服务证明。",
            "Certificates cannot be issued until you name who signs them.",
        ),
        "/office/hours/certificates?then=/office#signatories",
        "hours",
    ),
    "activity": Step(
        Bilingual("发布第一个活动", "Publish your first activity"),
        Bilingual(
            "发布活动后，志愿者就可以报名和签到。",
            "Once an activity is published, volunteers can sign up and check in.",
        ),
        "/organise/new?then=/office",
        "hours",
    ),
    "secrets": Step(
        Bilingual("保存密钥文件", "Save the secrets file"),
        Bilingual(
            "请下载密钥文件，存入 U 盘。没有这个文件，备份无法恢复。",
            "Download the secrets file to a USB stick. No backup can be restored without it.",
        ),
        SECRETS_URL,
        "hours",
    ),
}


class Checklist(TypedDict):
    is_open: bool  # shown on Today while a step is left
    skipped: list[str]
    done: list[str]  # of the volunteers service's steps
    root_id: str
    pending_import_id: str | None  # earlier hours that await approval


class StepRow(NamedTuple):
    key: str
    title: Bilingual
    detail: Bilingual
    href: str
    state: str  # "done", "skipped", "open", or "unknown" while its service is not responding


def include_checklist(*, on_today: bool) -> Markup:
    """Return the directives that insert the checklist. Today shows it only while it is needed."""
    return gather("first-day", _SOURCES, then="/office" if on_today else URL)


def pages() -> Pages:
    routes = Pages("checklist", __name__)

    @routes.get("/parts/gathered/first-day")
    @allow("administrator")
    def show_gathered_checklist() -> Response:
        contributions, missing, query = gathered()
        checklist: Checklist | None = contributions.get("volunteers")
        if checklist is None:
            return empty_fragment()
        rows = _build_rows(checklist, contributions.get("hours") or [], missing)
        remaining = [row for row in rows if row.state == "open"]
        is_on_today = query["then"] != URL
        if is_on_today and not (checklist["is_open"] and remaining):
            return empty_fragment()
        return fragment(
            "today/checklist.html",
            rows=rows,
            next_key=remaining[0].key if remaining else "",
            settled=sum(row.state in ("done", "skipped") for row in rows),
            action=f"{URL}?then={query['then']}",
            is_open=checklist["is_open"],
            is_on_today=is_on_today,
        )

    return routes


def _build_rows(
    checklist: Checklist, done_in_hours: list[str], missing: list[str]
) -> list[StepRow]:
    rows = []
    for key, step in STEPS.items():
        state = "unknown" if step.source in missing else "open"
        if key in (*checklist["done"], *done_in_hours):
            state = "done"
        elif key in checklist["skipped"]:
            state = "skipped"
        href = step.href.format(root_id=checklist["root_id"])
        detail = step.detail
        if key == "earlier_hours" and state != "done" and checklist["pending_import_id"]:
            href += f"/records/{checklist['pending_import_id']}"
            detail = Bilingual("历史时长已上传，等待审核。", "Uploaded, and awaiting approval.")
        rows.append(StepRow(key, step.title, detail, href, state))
    return rows
