"""The pages of a confidential case: access request, access log and retention."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import NamedTuple

from flask import Response, request

from shared.cases import schemas
from shared.cases.base_pages import BasePages
from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext
from shared.cases.dates import local_day
from shared.cases.detail_rows import FieldRow
from shared.cases.layout import Cell
from shared.cases.names import PageNames
from shared.cases.retention import (
    CHILD_AGE,
    CHILD_BORN_ON,
    DECISIONS,
    STAGES,
    RetentionStatus,
    period_years,
)
from shared.cases.schemas import REASON
from shared.cases.views import AccessLogEntry, CaseView
from shared.fields import Words
from shared.language.english import agree
from shared.pages import Form, done, show, t, words
from shared.web import current

_ACCESS_LABELS: dict[str, Words] = {
    "view": ("查看", "Viewed"),
    "history": ("查看办理记录", "Viewed the history"),
    "edit": ("打开修改页面", "Opened for editing"),
    "write": ("登记或办理", "Saved a change"),
    "reveal": ("显示完整信息", "Revealed"),
    "download": ("下载附件", "Downloaded an attachment"),
    "export": ("导出", "Exported"),
    "match": ("重复登记", "Entered a duplicate"),
}


class AccessRow(NamedTuple):
    actor: str
    number: str
    """Identifies the reader even if a namesake is not in the log."""
    action: str
    at: datetime
    reason: str

    @property
    def day(self) -> date:
        return local_day(self.at)

    @property
    def clock(self) -> str:
        return words.clock(self.at)


def _access_rows(
    case_type: CaseType, entries: Sequence[AccessLogEntry], context: CaseContext
) -> list[AccessRow]:
    names = PageNames(case_type, (), context, actors=(entry["by"] for entry in entries))
    field_labels = {field.name: t(*field.words) for field in case_type.fields}
    rows = []
    for entry in entries:
        action = [t(*_ACCESS_LABELS[entry["action"]]), field_labels.get(entry["field"])]
        row = AccessRow(
            actor=names.person_name(entry["by"]) or names.person(entry["by"]),
            number=names.person_number(entry["by"]),
            action=" · ".join(filter(None, action)),
            at=entry["at"],
            reason=entry["reason"],
        )
        rows.append(row)
    return rows


def _retention_rows(
    case_type: CaseType, status: RetentionStatus, context: CaseContext
) -> list[FieldRow]:
    people = {
        t("保全人", "Hold placed by"): status["held_by"],
        t("提议人", "Proposed by"): status["proposed_by"],
        t("批准人", "Approved by"): status["approved_by"],
    }
    names = PageNames(case_type, (), context, people.values())
    destroy_at = status["destroy_at"]
    closed_on = status["closed_on"]
    keep_until = status["keep_until"]
    not_closed = t("尚未办结", "Not closed yet")
    years = period_years(context, expires=status["expires"])
    period = t(f"办结后{years}年", agree(f"{years} year[s] from closing", years))
    child_rule = t(f"还须保管至其年满{CHILD_AGE}周岁", f"Also until the child turns {CHILD_AGE}")
    may_wait_for_child = not (status["expires"] or destroy_at)
    values = {
        t("编号", "Number"): status["number"],
        t("办结日期", "Closed on"): words.full_date(closed_on) if closed_on else not_closed,
        t("保管期限", "Retention period"): period,
        t("至少保管至", "Keep at least until"): keep_until and words.full_date(keep_until),
        t("涉及未成年人的", "If a child is involved"): may_wait_for_child and child_rule,
        **{label: names.person(person_id) for label, person_id in people.items() if person_id},
        t("销毁时间", "Destruction"): destroy_at and words.when(destroy_at),
    }
    stage = FieldRow(t("状态", "Status"), "", badge=Cell(t(*STAGES[status["stage"]]), "info"))
    return [stage, *(FieldRow(label, str(value)) for label, value in values.items() if value)]


class ConfidentialPages(BasePages):
    """The pages that only a confidential type has."""

    def access_request_page(self, key: str) -> Response:
        form = Form()
        title = t("说明理由并查看", "Open with a reason")

        def save() -> CaseView:
            reason = form.load(schemas.input_schema("access_request", [REASON]))["reason"]
            return self.cases.request_access(key, reason, by=current())

        if form.attempt(save):
            url = self.case_url(form.result)
            return done(
                url, "您可在一小时内查看这条记录。", "You can view this record for one hour."
            )
        return self.show_form(form, title, [REASON], key, submit_label=title)

    def access_log_page(self, key: str) -> Response:
        page = self.cases.access_log(key, by=current(), cursor=request.args.get("cursor") or None)
        return show(
            "cases/access_log.html",
            title=t("访问记录", "Access log"),
            back=self.back_link(key),
            rows=_access_rows(self.case_type, page["items"], self.context),
            next_cursor=page["next_cursor"],
        )

    def retention_page(self, key: str) -> Response:
        form = Form()
        status = self.cases.retention_status(key, by=current())
        schema = schemas.input_schema("retention", schemas.RETENTION_INPUTS, for_form=True)
        if form.sent and form.attempt(
            lambda: self.cases.decide_retention(key, form.load(schema), by=current())
        ):
            return done(f"{self.url}/{key}/retention", "已保存。", "Decision saved.")
        inputs = [REASON, CHILD_BORN_ON] if "propose" in status["actions"] else [REASON]
        return show(
            "cases/retention.html",
            title=t("保管与销毁", "Retention"),
            status=form.status,
            back=self.back_link(key),
            form=form,
            retention=status,
            rows=_retention_rows(self.case_type, status, self.context),
            decisions=[(name, t(*DECISIONS[name].label)) for name in status["actions"]],
            controls=self.forms.controls(inputs),
        )
