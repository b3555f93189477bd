"""The Move in and Move out pages, which lead to the imports and exports of all services."""

from collections.abc import Callable
from typing import NamedTuple

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.operations.move_out import build_exporter
from shared.exports.routes import MoveOutPeopleArgs, download
from shared.exports.routes import pages as export_pages
from shared.pages import Both, Form, Pages, show, t
from shared.web import allow, current


class Step(NamedTuple):
    href: str
    title: Both
    about: Both


STEPS = (
    Step(
        "/office/organisations/import",
        Both("组织机构", "Organisations"),
        Both(
            "镇街和村社区，上级在前。须由系统管理员导入。",
            "Towns and villages, each after its parent. This needs an administrator.",
        ),
    ),
    Step(
        "/office/people/import",
        Both("志愿者", "Volunteers"),
        Both(
            "没有手机的也可导入。名单中有服务队一列的，请先导入服务队名称。",
            "A phone is optional. If the list has a team column, import the team names first.",
        ),
    ),
    Step(
        "/office/teams/import",
        Both("服务队", "Teams"),
        Both(
            "名称、队长和队员。再次导入只会补充人员。",
            "Names, leaders and members. Importing again only adds people.",
        ),
    ),
    Step(
        "/office/people/import-hours",
        Both("历史时长", "Earlier hours"),
        Both(
            "经另一位管理员审核后，计入时长、星级和服务证明。",
            "They count for stars and certificates once a second coordinator approves them.",
        ),
    ),
    Step(
        "/office/people/import-qualifications",
        Both("资格", "Qualifications"),
        Both("急救员等资格及其有效期。", "First aid and others, with their expiry dates."),
    ),
    Step(
        "/office/records/import-trainings",
        Both("培训记录", "Training records"),
        Both("每人每次培训一行。", "One row per person and training."),
    ),
    Step(
        "/office/records/import-honours",
        Both("荣誉", "Honours"),
        Both("每人每项荣誉一行。", "One row per person and honour."),
    ),
    Step(
        "/desk/places/import",
        Both("阵地", "Venues"),
        Both(
            "妇女之家、儿童之家、志愿服务站和家长学校。",
            "Women's and children's homes, service stations and parenting schools.",
        ),
    ),
    Step(
        "/office/activities/import",
        Both("历年活动", "Past activities"),
        Both(
            "含志愿者人数、受益人数和款物。“已结束的活动”请填“归档”。",
            "With volunteers, people reached, goods and money. Set “Past activities” to “archive”.",
        ),
    ),
)


def pages(context: Context, organisations: Callable[[], list[tuple[str, str]]]) -> list[Pages]:
    """Build /office/move-in and /office/move-out."""
    routes, exporter = Pages("moving", __name__, url_prefix="/office"), build_exporter(context)

    @routes.get("/move-in")
    @allow("coordinator")
    def move_in() -> Response:
        return show("volunteers/move_in.html", title=t("数据迁入", "Move in"), steps=STEPS)

    @routes.route("/move-out", methods=["GET", "POST"])
    @allow("coordinator")
    def move_out() -> Response:
        options = dict(organisations())
        chosen = request.values.get("organisation_id", "")
        chosen = chosen if chosen in options else next(iter(options), "")
        form = Form({"organisation_id": chosen})
        if form.sent and form.attempt(lambda: download(exporter, form.load(MoveOutPeopleArgs()))):
            archive: Response = form.result
            return archive
        return show(
            "volunteers/move_out.html",
            title=t("数据迁出", "Move out"),
            status=form.status,
            form=form,
            options=options,
            chosen=chosen,
            is_administrator=current().has("administrator"),
        )

    return [routes, export_pages(exporter)]
