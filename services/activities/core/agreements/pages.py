"""The pages on which an organiser writes a service agreement and volunteers accept it."""

from typing import Any

from flask import Response, request
from marshmallow import ValidationError

from services.activities.context import Context
from services.activities.core.agreements.operations import acceptance
from services.activities.core.agreements.operations.requests import find_other_pending_date
from services.activities.core.agreements.schemas import AcceptanceInput, AgreementInput
from services.activities.core.programme.pages import show_activity_tab
from services.activities.core.programme.views import get_managed_activity, get_visible_activity
from services.activities.core.sign_ups.domain import agreements
from services.activities.core.sign_ups.views import list_own_signers, list_signers
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.edit_forms import EditForm
from shared.web import allow, current, current_or_none
from shared.web.revisions import lock_for_edit

_STARTER_TEXT = Bilingual(
    "根据《志愿服务条例》第十四条，主办单位与志愿者约定如下：\n"
    "一、服务的内容、方式、时间和地点以本活动的招募信息为准。志愿者自愿参加，不领取报酬。\n"
    "二、主办单位如实告知可能发生的风险，提供必要的培训、工作条件和安全保障；"
    "安排可能发生人身危险的服务前，为志愿者购买人身意外伤害保险。\n"
    "三、主办单位如实记录服务时长，无偿出具记录证明；未经本人同意，不公开其个人信息。\n"
    "四、志愿者服从管理，遵守安全要求；不能按时参加的，及时告知负责人。\n"
    "五、志愿者尊重服务对象的人格尊严和隐私，不向其收取或变相收取报酬。\n"
    "六、未成年人参加服务，须经监护人同意。\n"
    "七、任何一方均可提前告知对方解除本协议。发生争议的，双方协商解决。",
    "Under article 14 of the Regulations on Voluntary Service, the host and the volunteer agree:\n"
    "1. The work, time and place are those in this activity's listing. The volunteer takes part "
    "freely and is not paid.\n"
    "2. The host states the risks and provides the necessary training, working conditions and "
    "protection. Before work with a risk of injury, it buys accident insurance.\n"
    "3. The host records the hours truthfully, certifies them free of charge, and does not "
    "publish personal data without consent.\n"
    "4. The volunteer follows instructions and safety rules, and gives notice if unable to come.\n"
    "5. The volunteer respects the dignity and privacy of those served, and takes no payment.\n"
    "6. A volunteer under 18 needs a guardian's consent.\n"
    "7. Either side may end this agreement by giving notice. Disputes are settled by discussion.",
)


def pages(context: Context) -> Pages:
    routes = Pages("agreement_pages", __name__)

    def render_own(activity_id: str, form: Form) -> Response:
        caller = current_or_none()
        activity = get_visible_activity(activity_id, caller, context)
        signers = list_own_signers(activity, caller, context) if caller else []
        own_id = caller.volunteer_id if caller else None
        return show(
            "agreements/agreement.html",
            title=t("志愿服务协议", "Service agreement"),
            status=form.status,
            back=(f"/activities/{activity_id}", activity["title"]),
            form=form,
            activity=activity,
            agreement=agreements.get_agreement(activity),
            versions=agreements.list_versions(activity),
            signers=signers,
            pending=[signer for signer in signers if signer.is_pending],
            other_date_id=find_other_pending_date(activity, caller, context) if caller else None,
            is_minor=any(signer.is_minor and signer.volunteer_id == own_id for signer in signers),
        )

    @routes.get("/activities/<string:activity_id>/agreement")
    @allow("public")
    def show_agreement(activity_id: str) -> Response:
        return render_own(activity_id, Form())

    @routes.post("/activities/<string:activity_id>/agreement")
    @allow("volunteer")
    def accept_agreement(activity_id: str) -> Any:
        form = Form()
        if form.attempt(
            lambda: acceptance.accept_agreement(
                activity_id, *_load_acceptance(form), current(), context=context
            )
        ):
            return done(request.path, "您已同意协议。", "You have accepted the agreement.")
        return render_own(activity_id, form)

    @routes.route("/organise/<string:activity_id>/agreement", methods=["GET", "POST"])
    @allow("volunteer")
    def manage_agreement(activity_id: str) -> Any:
        lock_for_edit(activity_id)
        caller = current()
        activity = get_managed_activity(activity_id, caller, store=context.store)
        form = EditForm({"text": agreements.get_text(activity)}, name="text", record=activity)
        papers = Form(name="papers")

        def save() -> None:
            text = AgreementInput().load({"text": form.submitted.get("text")})["text"]
            acceptance.save_agreement(activity_id, text, caller, context=context)

        if form.sent and form.attempt(save):
            return done(request.path, "协议已保存。", "The agreement has been saved.")
        if papers.sent and papers.attempt(
            lambda: acceptance.record_papers(
                activity_id, *_load_acceptance(papers), caller, context=context
            )
        ):
            return done(
                request.path,
                "已登记签署纸质协议的人员。",
                "The signed paper agreement has been recorded.",
            )
        return show_activity_tab(
            "agreements/manage_agreement.html",
            activity,
            "agreement",
            context,
            status=max(form.status, papers.status),
            form=form,
            papers=papers,
            is_editable=activity["status"] in ("draft", "published"),
            starter_text=str(_STARTER_TEXT),
            is_started="template" in request.args and not form.sent,
            agreement=agreements.get_agreement(activity),
            versions=agreements.list_versions(activity),
            signers=list_signers(activity, context),
        )

    @routes.post("/organise/<string:activity_id>/agreement/remove-paper")
    @allow("volunteer")
    def remove_paper(activity_id: str) -> Any:
        acceptance_id = request.form.get("acceptance_id", "")
        acceptance.remove_paper(activity_id, acceptance_id, current(), context=context)
        url = f"/organise/{activity_id}/agreement"
        return done(
            url, "已撤销纸质协议的签署登记。", "The record of the paper agreement has been removed."
        )

    return routes


def _load_acceptance(form: Form) -> tuple[int, list[str]]:
    if not form.submitted.get("volunteer_ids"):
        raise ValidationError({"volunteer_ids": [t("请至少勾选一人。", "Tick at least one name.")]})
    body = form.load(AcceptanceInput())
    return body["agreement_version"], body["volunteer_ids"]
