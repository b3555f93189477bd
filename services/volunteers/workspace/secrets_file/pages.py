"""The checklist's step that saves the secrets."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.workspace.secrets_file.operations import download_secrets, require_file
from services.volunteers.workspace.secrets_file.schemas import SecretsFileInput
from shared.office.checklist import SECRETS_URL, STEPS, URL
from shared.pages import Form, Pages, show, t
from shared.pages.downloads import is_wechat
from shared.pages.tour import is_example_session
from shared.refusal import Conflict
from shared.web import allow, current
from shared.web.caller import client_network
from shared.web.files import FileName, serve_file
from shared.web.problems import language


def pages(context: Context) -> Pages:
    routes = Pages("secrets_file_pages", __name__)

    @routes.route(SECRETS_URL, methods=["GET", "POST"])
    @allow("administrator", secret=True)
    def save_secrets() -> Response:
        form = Form()
        actor = current()
        obstacle = _find_obstacle(context)

        def download() -> str:
            body = form.load(SecretsFileInput())
            return download_secrets(
                **body,
                address=client_network(),
                is_example=is_example_session(),
                actor=actor,
                context=context,
            )

        if request.method == "POST" and not obstacle and form.attempt(download):
            name = FileName(f"密钥文件-{context.today}", f"kindhours-secrets-{context.today}.txt")
            return serve_file(form.result.encode(), "text/plain; charset=utf-8", name)
        return show(
            "secrets_file/page.html",
            title=str(STEPS["secrets"].title),
            status=409 if obstacle and request.method == "POST" else form.status,
            back=(URL, t("初始设置", "Getting started")),
            form=form,
            obstacle=obstacle,
            needs_code=bool(context.store.people.get(actor.volunteer_id).get("second_factor")),
        )

    return routes


def _find_obstacle(context: Context) -> str | None:
    try:
        require_file(current(), context, is_example=is_example_session())
    except Conflict as refusal:
        return refusal.text(language())
    if is_wechat():  # its downloads are links that need no sign-in
        return t("请在电脑浏览器中打开本页下载。", "Open this page in a computer's browser.")
    return None
