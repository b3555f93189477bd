"""The pages that list templates, and upload, replace or delete one."""

from flask import Response, request
from marshmallow import Schema

from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.reporting.handovers import schemas, web
from services.hours.reporting.handovers.operations import templates
from services.hours.reporting.handovers.pages.urls import TEMPLATES_URL, template_url
from services.hours.reporting.handovers.store import Template
from services.hours.reporting.person_totals.domain.periods import parse_period
from services.hours.reporting.person_totals.views.labels import period_label
from shared.json_types import JsonDict
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import form_to_json
from shared.time.periods import likely_months
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def upload_pages(context: OfficeContext) -> Pages:
    routes = Pages("handover_templates", __name__, url_prefix=TEMPLATES_URL)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def list_templates() -> Response:
        """List the templates, above the form for a new one."""
        units, organisation_id = context.select_organisation(current(), "coordinator", None)
        form = Form({"organisation_id": organisation_id})

        def submit() -> Template:
            body = _load_upload(schemas.NewHandoverTemplate())
            upload = web.to_upload(body)
            return templates.add_template(
                body["organisation_id"], body["name"], upload, by=current(), context=context
            )

        if form.sent and form.attempt(submit):
            return _ask_to_confirm(form.result)
        rows = templates.list_templates(by=current(), context=context)
        month = likely_months(context.today)[0]
        return show(
            "handovers/templates.html",
            title=t("按模板报送时长", "Hand hours over"),
            status=form.status,
            form=form,
            units=units,
            rows=rows,
            month=month,
            month_label=period_label(parse_period(month)),
            organisations=context.store.replicas.organisations(
                row["organisation_id"] for row in rows
            ),
        )

    @routes.route("/<string:template_id>/file", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def replace_file(template_id: str) -> Response:
        lock_for_edit(template_id)
        template = templates.get_template(template_id, by=current(), context=context)
        form = Form()

        def submit() -> Template:
            upload = web.to_upload(_load_upload(schemas.HandoverTemplateUpload()))
            return templates.replace_file(template_id, upload, by=current(), context=context)

        if form.sent and form.attempt(submit):
            return _ask_to_confirm(form.result)
        return show(
            "handovers/replace.html",
            title=t("更换模板文件", "Replace the file"),
            status=form.status,
            back=(template_url(template_id), template["name"]),
            form=form,
        )

    @routes.post("/<string:template_id>/delete")
    @allow("coordinator")
    def delete_template(template_id: str) -> Response:
        templates.delete_template(template_id, by=current(), context=context)
        return done(TEMPLATES_URL, "模板已删除。", "Template deleted.")

    return routes


def _load_upload(schema: Schema) -> JsonDict:
    values = form_to_json(schema, request.form)
    if file := request.files.get("file"):
        values["file"] = file
    body: JsonDict = schema.load(values)
    return body


def _ask_to_confirm(template: Template) -> Response:
    return done(
        f"{template_url(template['_id'])}/columns",
        "模板已上传，请核对每一列要填的内容。",
        "Uploaded. Check each column.",
    )
