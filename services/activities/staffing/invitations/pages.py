"""Pages for inviting volunteers to a shift, and for replying to an invitation.

The *directory* is the office's volunteer search, in another service. It posts the chosen
``volunteer_ids`` to the invitation page, which previews them. Only a POST of the form named
"invite" makes ``form.sent`` true and sends invitations.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from flask import Response, request

from services.activities.context import Context
from services.activities.core.browsing.pages.my_shifts import InvitationList
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.staffing.invitations import operations as invitations_operations
from services.activities.staffing.invitations import views as invitations_views
from services.activities.staffing.invitations.domain import INVITATIONS_PER_WEEK
from services.activities.staffing.invitations.operations import (
    InvitationResult,
    Skipped,
    Vacancy,
    decline_invitation,
    get_vacancy,
    invite_people,
)
from services.activities.staffing.invitations.schemas import InvitationsInput
from shared.pages import Bilingual, Form, Pages, done, fragment, show, t
from shared.web import allow, current

REASONS = {
    "qualified": Bilingual("具备所需资格", "Has the required qualifications"),
    "team_member": Bilingual("指定服务队队员", "In a selected team"),
    "available": Bilingual("该时段通常有空", "Usually available at this time"),
    "similar_activity": Bilingual("近一年参加过同类活动", "Similar activity in the past year"),
    "recently_active": Bilingual("近一年参加过活动", "Active in the past year"),
    "same_organisation": Bilingual("属于主办单位", "Belongs to the host organisation"),
    "no_clash": Bilingual("无时间冲突", "No other shift at this time"),
}
_OBSTACLES = {
    "unknown": Bilingual(
        "不在您的管理范围内，或资料尚未同步", "Outside your organisations, or not synchronised yet"
    ),
    "signed_up": Bilingual("已报名", "Signed up"),
    "sign_up_ended": Bilingual("报名已取消、未通过或缺席", "Sign-up cancelled, declined or missed"),
    "not_active": Bilingual("已停用或退出", "Suspended or left"),
    "no_account": Bilingual("现场登记，待妇联干部确认", "Entered on site, not confirmed yet"),
    "already_invited": Bilingual("已邀请过", "Already invited"),
    "opted_out": Bilingual("本人不接收邀请", "Opted out of invitations"),
    "unavailable": Bilingual("该时段没有空", "Not available at this time"),
    "limit_reached": Bilingual(
        f"7天内已收到{INVITATIONS_PER_WEEK}次邀请",
        f"Invited {INVITATIONS_PER_WEEK} times in the past 7 days",
    ),
    "not_in_team": Bilingual("不是指定服务队队员", "Not in a selected team"),
    "too_young": Bilingual("未达到年龄要求", "Below the minimum age"),
    "age_unknown": Bilingual("出生日期不全，无法确认年龄", "Date of birth needed to check the age"),
    "too_old": Bilingual("超过年龄上限", "Above the maximum age"),
    "qualification_missing": Bilingual("活动当天不具备所需资格", "Not qualified on the day"),
    "busy": Bilingual("同一时间已有其他场次", "Has another shift at this time"),
}
REPLIES = {
    "pending": Bilingual("未答复", "No reply yet"),
    "declined": Bilingual("已谢绝", "Declined"),
    **{status: _OBSTACLES[status] for status in ("signed_up", "sign_up_ended")},
}


def pages(context: Context) -> Pages:
    routes = Pages("invitations", __name__)

    @routes.route("/organise/shifts/<string:shift_id>/invite", methods=["GET", "POST"])
    @allow("organiser")
    def invite(shift_id: str) -> Response:
        """Suggest people, preview a result posted by the directory, or send the invitations."""
        activity = get_managed_activity_by_shift(shift_id, current(), context.store)
        first_role = find_shift(activity, shift_id)["roles"][0]
        role_id = request.args.get("role_id") or first_role["role_id"]
        vacancy = get_vacancy(shift_id, role_id, current(), context)
        form = Form(name="invite")

        def submit() -> InvitationResult:
            body = form.load(InvitationsInput())
            return invite_people(vacancy, body["volunteer_ids"], body["note"], context=context)

        if form.sent and not form.list("volunteer_ids"):
            form.wrong("volunteer_ids", t("请至少勾选一人。", "Select at least one person."))
        elif form.sent and form.attempt(submit):
            return done(f"{request.path}?role_id={role_id}", *_confirmation(form.result))
        return _render_invite_page(vacancy, form, context)

    @routes.get("/activities/parts/open-shifts")
    @allow("organiser")
    def show_open_shifts() -> Response:
        """Render the buttons of the directory's invitation form."""
        roles, has_more = invitations_views.list_roles_to_fill(current(), context)
        return fragment("invitations/open_shifts.html", roles=roles, has_more=has_more)

    @routes.get("/activities/parts/invitations/<string:shift_id>")
    @allow("volunteer")
    def show_invitation(shift_id: str) -> Response:
        """Render the reply buttons inside the invitation's message."""
        rows = invitations_views.list_own_invitations(current().volunteer_id, context)
        matching = [row for row in rows if row["shift_id"] == shift_id]
        return fragment("invitations/invitations.html", invitations=matching)

    @routes.post("/my/shifts/invitations/<string:shift_id>/decline")
    @allow("volunteer")
    def decline(shift_id: str) -> Response:
        decline_invitation(shift_id, current().volunteer_id, context=context)
        return done(
            "/my/shifts",
            "已谢绝邀请。如改变主意，仍可在活动页面报名。",
            "Invitation declined. You can still sign up on the activity's page.",
        )

    return routes


def _confirmation(result: InvitationResult) -> tuple[str, str]:
    sent = len(result["invited"])
    skipped = len(result["skipped"])
    zh = f"已邀请{sent}人。"
    en = f"Invitations sent: {sent}."
    if skipped:
        reasons = dict.fromkeys(_OBSTACLES[row["reason"]] for row in result["skipped"])
        zh += f"另有{skipped}人未邀请：{'；'.join(reason.zh for reason in reasons)}。"
        en += f" Not invited: {skipped} ({'; '.join(reason.en for reason in reasons)})."
    return zh, en


class _Choice(NamedTuple):
    """A person who can be invited."""

    volunteer_id: str
    name: str
    number: str
    reasons: str
    is_ticked: bool


class _Group(NamedTuple):
    """People who share a reply or an obstacle. ``names`` leaves out those the user may not see."""

    label: Bilingual
    size: int
    names: str


def _render_invite_page(vacancy: Vacancy, form: Form, context: Context) -> Response:
    # This form only holds the list of people, or the error that prevented it, such as a full role.
    listing = Form()
    is_preview = "volunteer_ids" in request.form

    def list_people() -> tuple[list[invitations_operations.Suggestion], list[Skipped]]:
        if not is_preview:
            return invitations_operations.suggest_people(vacancy, context), []
        ids = listing.load(InvitationsInput(only=("volunteer_ids",)))["volunteer_ids"]
        return invitations_operations.preview_invitations(vacancy, ids, context)

    people, skipped = listing.result if listing.attempt(list_people) else ([], [])
    # The number of people, from the top of the list, whose box is ticked in advance.
    if is_preview:
        ticked = len(people)
    elif form.sent:
        ticked = 0
    else:
        ticked = vacancy.free
    sent = invitations_operations.list_sent_invitations(
        vacancy.shift["shift_id"], current(), context
    )
    return show(
        "invitations/invite.html",
        title=t("邀请志愿者", "Invite volunteers"),
        # A GET succeeds even if nobody can be invited: the page then explains why.
        status=max(form.status, listing.status) if listing.sent else 200,
        back=(f"/organise/{vacancy.activity['_id']}", vacancy.activity["title"]),
        vacancy=vacancy,
        form=form,
        listing=listing,
        heading_text=t(f"可以邀请：{len(people)}人", f"Can be invited: {len(people)}")
        if is_preview
        else t("推荐人选", "Suggested volunteers"),
        roles=[] if is_preview or len(vacancy.shift["roles"]) == 1 else vacancy.shift["roles"],
        people=[
            _Choice(
                row["volunteer_id"],
                row["name"],
                row["number"],
                " · ".join(str(REASONS[reason]) for reason in row["reasons"]),
                index < ticked,
            )
            for index, row in enumerate(people)
        ],
        skipped=_group_names(((row["reason"], row["name"]) for row in skipped), _OBSTACLES),
        sent=_group_names(((row["status"], row["name"]) for row in sent), REPLIES),
        has_unknown_ages=any(row["reason"] == "age_unknown" for row in skipped),
        has_directory=current().has("coordinator"),
    )


def _group_names(
    people: Iterable[tuple[str, str | None]], labels: Mapping[str, Bilingual]
) -> list[_Group]:
    """Group (key, name) pairs under the key's label."""
    by_key: dict[str, list[str | None]] = {}
    for key, name in people:
        by_key.setdefault(key, []).append(name)
    return [
        _Group(labels[key], len(names), t("、", ", ").join(filter(None, names)))
        for key, names in sorted(by_key.items())
    ]


def load_own_invitations(volunteer_id: str, *, context: Context) -> InvitationList | None:
    """Return the invitations for the volunteer's page of her shifts, if she has any."""
    rows = invitations_views.list_own_invitations(volunteer_id, context)
    return InvitationList("invitations/invitations.html", rows) if rows else None
