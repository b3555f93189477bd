"""Pages for downloading one's data, deleting an account and recording a death."""

import json

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.phone_owners import FreshCodeNeeded, require_owner
from services.volunteers.core.accounts.pages import cookies
from services.volunteers.core.people.operations import view_volunteer
from services.volunteers.membership.privacy import views as privacy_views
from services.volunteers.membership.privacy.operations.deaths import record_death, undo_death
from services.volunteers.membership.privacy.operations.deletion import (
    delete_on_request,
    delete_own_account,
)
from services.volunteers.membership.privacy.operations.downloads import (
    RETENTION,
    own_sections,
    request_download,
)
from services.volunteers.membership.privacy.schemas import (
    RECEIVED,
    DeathInput,
    ErasureInput,
    OwnErasureInput,
)
from shared.contracts.catalogue import SERVICES
from shared.imports.sheets import XLSX
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.replicas.volunteers import number_variants
from shared.web import allow, current
from shared.web.files import FileName, serve_file
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    """Build the blueprint for /me/data, /me/delete and their counterparts in the office."""
    routes = Pages("privacy", __name__)
    store = context.store

    @routes.route("/me/data", methods=["GET", "POST"])
    @allow("volunteer")
    def my_data() -> Response:
        """Request a copy of the caller's data, show its progress or send it as a file."""
        return _serve_own_data(context)

    @routes.route("/me/delete", methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def delete_my_account() -> Response:
        """Explain what is erased and what stays, and delete the caller's account."""
        return _delete_own_account(context)

    @routes.route("/office/people/<string:volunteer_id>/delete", methods=["GET", "POST"])
    @allow("coordinator")
    def delete_account(volunteer_id: str) -> Response:
        """Delete an account on request, or show the record of its deletion."""
        form = Form()

        def submit() -> object:
            fields = form.load(ErasureInput())
            return delete_on_request(volunteer_id, **fields, actor=current(), context=context)

        if form.sent and form.attempt(submit):
            return done(request.path, "账号已注销。", "The account has been deleted.")
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        erasure = store.data_requests.find(volunteer_id, "erasure")
        owner = privacy_views.archived_identity(person, store)
        return show(
            "privacy/delete_account.html",
            title=t("注销记录", "Deletion record") if erasure else t("注销账号", "Delete account"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}", person["name"]),
            form=form,
            person=person,
            erasure=erasure,
            deleted_by=erasure and store.people.get(erasure["by"])["name"],
            progress=privacy_views.progress(erasure),
            steps=len(SERVICES),
            archived_name=owner and owner.name,
            has_archived_number=bool(owner and owner.identity_number),
            received={key: t(*label) for key, label in RECEIVED.items()},
        )

    @routes.post("/office/people/<string:volunteer_id>/delete/check")
    @allow("coordinator", secret=True)
    def check_archived_number(volunteer_id: str) -> Response:
        """Compare an ID number with the archived one, which is never displayed."""
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        store.throttles.count("archived number", volunteer_id, at=context.clock())
        owner = privacy_views.archived_identity(person, store)
        url = f"/office/people/{volunteer_id}/delete"
        if owner and owner.identity_number in number_variants(
            request.form.get("identity_number", "")
        ):
            return done(url, "证件号码与该服务记录一致。", "The ID number matches this record.")
        return done(
            url, "证件号码与该服务记录不一致。", "The ID number does not match this record."
        )

    @routes.route("/office/people/<string:volunteer_id>/death", methods=["GET", "POST"])
    @allow("coordinator")
    def death(volunteer_id: str) -> Response:
        """Record a death or correct its date."""
        return _record_death(volunteer_id, context)

    @routes.post("/office/people/<string:volunteer_id>/death/undo")
    @allow("coordinator")
    def undo(volunteer_id: str) -> Response:
        """Undo a death that was recorded by mistake."""
        undo_death(volunteer_id, actor=current(), context=context)
        return done(
            f"/office/people/{volunteer_id}", "去世登记已撤销。", "The record has been undone."
        )

    return routes


def _ask_for_fresh_code(context: Context) -> Response | None:
    """Return a redirect to sign-in if the caller needs a new code. Raises PasswordSignInNeeded."""
    try:
        require_owner(current(), context)
    except FreshCodeNeeded as refusal:
        return done(f"/sign-in?by=sms&next={request.path}", refusal.zh, refusal.en, is_refusal=True)
    return None


def _file(file_format: str, context: Context) -> Response:
    sections = own_sections(current(), context)
    name = FileName("我的个人信息", f"my-data.{file_format}")
    if file_format == "xlsx":
        return serve_file(
            privacy_views.to_workbook(sections, t("zh", "en"), context.zone), XLSX, name
        )
    content = json.dumps({"sections": sections}, ensure_ascii=False, indent=1)
    return serve_file(content.encode(), "application/json", name)


def _serve_own_data(context: Context) -> Response:
    form = Form()
    actor = current()
    if detour := _ask_for_fresh_code(context):
        return detour
    if form.sent and form.attempt(lambda: request_download(actor=actor, context=context)):
        return done("/me/data", "已提交申请。", "Your copy has been requested.")
    if (file_format := request.args.get("format")) in ("json", "xlsx"):
        return _file(file_format, context)
    return show(
        "privacy/my_data.html",
        title=t("我的个人信息", "My data"),
        status=form.status,
        back=("/me", t("我的资料", "My profile")),
        form=form,
        progress=privacy_views.progress(
            context.store.data_requests.find(actor.volunteer_id, "download")
        ),
        steps=len(SERVICES),
        retention_days=RETENTION.days,
    )


def _delete_own_account(context: Context) -> Response:
    form = Form()
    actor = current()
    if detour := _ask_for_fresh_code(context):
        return detour

    def submit() -> object:
        return delete_own_account(**form.load(OwnErasureInput()), actor=actor, context=context)

    if form.sent and form.attempt(submit):
        zh = f"账号已注销，个人信息正在删除。日后查询请提供编号 {actor.number}。"
        en = f"Your account is deleted and your data is being erased. Reference: {actor.number}."
        return cookies.clear_session(done("/sign-in", zh, en))
    return show(
        "privacy/delete_my_account.html",
        title=t("注销账号", "Delete my account"),
        status=form.status,
        back=("/me/data", t("我的个人信息", "My data")),
        form=form,
    )


def _record_death(volunteer_id: str, context: Context) -> Response:
    lock_for_edit(volunteer_id)
    person = view_volunteer(volunteer_id, actor=current(), context=context)
    form = EditForm({"died_on": person.get("died_on")}, record=person)
    profile_url = f"/office/people/{volunteer_id}"

    def submit() -> object:
        died_on = form.load(DeathInput())["died_on"]
        return record_death(volunteer_id, died_on, actor=current(), context=context)

    if form.sent and form.attempt(submit):
        has_later_hours = privacy_views.minutes_after_death(form.result, context.store)
        url = request.path if has_later_hours else profile_url
        return done(url, "已登记，不再发送任何消息。", "Recorded. All messages have stopped.")
    return show(
        "privacy/death.html",
        title=t("去世登记", "Record a death"),
        status=form.status,
        back=(profile_url, person["name"]),
        form=form,
        person=person,
        later_minutes=privacy_views.minutes_after_death(person, context.store),
    )
