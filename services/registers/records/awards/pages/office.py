"""Pages for award rounds, nominations and objections, with their documents.

The query parameter ``self`` opens the form for a self-nomination.
"""

from base64 import b64encode
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from flask import Response, request

from services.registers.context import Context
from services.registers.core.documents.pages import (
    BackLink,
    find_blank_columns,
    is_download,
    table_response,
)
from services.registers.core.documents.views.downloads import download
from services.registers.records.awards.cases import documents
from services.registers.records.awards.cases.nomination_fields import GROUP_ONLY, PERSON_ONLY
from services.registers.records.awards.cases.nomination_form import nomination_form, render_form
from services.registers.records.awards.cases.nominations import (
    NOMINATIONS,
    count_awarded,
    last_notice_day,
)
from services.registers.records.awards.cases.notices import OBJECTIONS, count_open_objections
from services.registers.records.awards.cases.rounds import MIN_NOTICE_DAYS, ROUNDS
from services.registers.records.awards.domain import InterestedParty, accepts_nominations
from services.registers.records.awards.pages import public
from services.registers.records.awards.store import PHOTO_STEP
from shared.cases import (
    SYSTEM,
    CaseField,
    CasePage,
    CaseRepository,
    CaseView,
    DetailRow,
    PageAction,
)
from shared.cases.dates import day_formatter
from shared.cases.pages import CasePages
from shared.cases.permissions import Permissions
from shared.cases.tables import build_table
from shared.documents.tables import format_full_date
from shared.office.hours_table_links import year_table_url
from shared.pages import Form, Pages, done, show, t
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.problems import language

_LISTS = {"/desk/nominations": NOMINATIONS, "/desk/award-objections": OBJECTIONS}
_STEPS = {"nominated": 1, "reviewed": 2, "vetted": 3, "on_notice": 3, "awarded": 4}
"""The step of a nomination's progress bar, by state."""


class _AwardPages(CasePages):
    context: Context

    def list_context(self, page: CasePage) -> dict[str, Any]:
        lists = [
            (url, t(*case_type.title))
            for url, case_type in _LISTS.items()
            if url != self.url and current().has(case_type.policy.read_role)
        ]
        return {
            "related": [*lists, ("/awards", t("评选公示", "Award notices"))],
            "back": _rounds_link(),
        }


def _photo_url(jpeg: bytes) -> str:
    return f"data:image/jpeg;base64,{b64encode(jpeg).decode()}"


def _rounds_link() -> tuple[str, str] | None:
    return ("/desk/awards", t("评选表彰", "Award rounds")) if current().has("organiser") else None


class RoundPages(_AwardPages):
    detail_template = "awards/round.html"
    list_template = "awards/rounds.html"
    form_template = "awards/round_form.html"

    def list_context(self, page: CasePage) -> dict[str, Any]:
        return super().list_context(page) | {"commend_url": self._find_commend_url()}

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        url = "" if key else self._find_commend_url()
        return super().show_form(form, title, fields, key, commend_url=url, **variables)

    def _find_commend_url(self) -> str:
        """Return the table in which a coordinator ticks those whom she only wants to thank."""
        if not current().has("coordinator"):
            return ""
        return year_table_url(year_in_review(self.context.today))

    def blueprint(self) -> Pages:
        routes = super().blueprint()

        @routes.get("/<string:key>/summary")
        @allow("coordinator")
        def show_summary(key: str) -> Response:
            table = documents.summary_table(key, current(), self.context)
            back = BackLink(*self.back_link(key))
            return table_response(
                table,
                "nominations",
                back,
                "awards/summary.html",
                blank_columns=find_blank_columns(table),
            )

        return routes

    def initial_values(self) -> dict[str, Any]:
        defaults = {"starts": self.context.today.isoformat(), "notice_days": MIN_NOTICE_DAYS}
        return super().initial_values() | defaults

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        page = CaseRepository(NOMINATIONS, self.context).linked_page(
            "award_id", case["_id"], by=current(), cursor=request.args.get("after") or None
        )
        columns = [
            row for row in NOMINATIONS.layout.list_columns if row.name not in ("honour", "at")
        ]
        return {
            "nominations": build_table(
                NOMINATIONS,
                page["items"],
                "/desk/nominations",
                current(),
                self.context,
                columns=columns,
            ),
            "after": page["next_cursor"],
            "awarded": count_awarded(case["_id"], self.context),
        }

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        key = case["_id"]
        actions = []
        if accepts_nominations(case, self.context.today.isoformat()):
            href = f"/desk/nominations/new?award_id={key}"
            actions.append(PageAction(t("推荐", "Nominate"), href, "plus-lg", is_primary=True))
        if current().has("coordinator"):
            actions.append(PageAction(t("汇总表", "Summary table"), f"{self.url}/{key}/summary"))
        return [*actions, PageAction(t("查看公开页面", "View public page"), f"/awards/{key}")]


class NominationPages(_AwardPages):
    detail_template = "awards/nomination.html"

    def blueprint(self) -> Pages:
        routes = super().blueprint()

        @routes.get("/<string:key>/form")
        @allow("coordinator")
        def show_nomination_form(key: str) -> Response:
            form = nomination_form(key, current(), self.context)
            if is_download():
                kind = request.args["format"]
                return download(render_form(form, kind), "nomination", kind, form.title)
            back = self.back_link(key)
            return show(
                "awards/form.html", title=form.title, back=back, grid=form, photo_url=_photo_url
            )

        @routes.get("/<string:key>/certificate")
        @allow("volunteer")
        def show_certificate(key: str) -> Response:
            certificate = documents.get_certificate(key, current(), self.context)
            if request.args.get("format") == "docx":
                return download(
                    documents.certificate_as_docx(certificate),
                    "certificate",
                    "docx",
                    certificate.title,
                )
            return show(
                "awards/certificate.html",
                title=certificate.title,
                back=self.back_link(key),
                certificate=certificate,
                issued=format_full_date(certificate.day, language()),
            )

        return routes

    def initial_values(self) -> dict[str, Any]:
        # A person field's input is the volunteer number, not the id.
        own = {"volunteer_id": current().number} if request.args.get("self") else {}
        return super().initial_values() | own

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Leave out the fields that do not apply to this nominee or nominator."""
        case_type, case_id = (NOMINATIONS, key) if key else (ROUNDS, form.value("award_id"))
        if case := CaseRepository(case_type, self.context).find_by_id(case_id, by=SYSTEM):
            unused = {*(GROUP_ONLY if case["nominee_type"] == "person" else PERSON_ONLY)}
            if request.args.get("self"):
                unused |= {"name", "organisation_id", "sex", "birth_date"}
            elif not current().has("organiser") and not form.value("volunteer_id"):
                unused.add("volunteer_id")  # only staff can look up other people
            # A field with an error stays, so that the user can see and correct it.
            fields = [field for field in fields if field.name not in unused - {*form.errors}]
            if "volunteer_id" in unused:  # no profile can supply these
                fields = [
                    replace(field, required=True, hint=("", ""))
                    if field.name in ("name", "organisation_id")
                    else field
                    for field in fields
                ]
        if not key and current().has("coordinator"):
            variables["description"] = t(
                "您提交的推荐须由其他妇联干部审核和授予；没有其他妇联干部时，才可由您办理。",
                "You cannot decide a nomination that you make, unless nobody else can.",
            )
        return super().show_form(form, title, fields, key, **variables)

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        context = self.context
        rows = []
        award = context.store.awards.get_round(case["award_id"])
        if case["notice_from"]:
            last = last_notice_day(case, award, context)
            format_date = day_formatter([case["at"], case["notice_from"], last])
            first = format_date(case["notice_from"])
            rows.append(DetailRow(t("公示开始日期", "First day of notice"), first))
            rows.append(DetailRow(t("公示截止日期", "Last day of notice"), format_date(last)))
        step = _STEPS.get(case["status"])
        if not case.has_content:
            return {"extra_rows": rows, "step": step}
        if honours := documents.describe_honours(case, context):
            rows.append(DetailRow(t("曾获荣誉", "Honours held"), honours))
        if case["status"] == "nominated":
            replicas = context.store.replicas
            level, *later = (replicas.known_organisation(key) for key in case["pending_levels"])
            rows.append(DetailRow(t("当前审核单位", "Next review by"), level["name"]))
            if chain := " → ".join(above["name"] for above in later):
                rows.append(DetailRow(t("后续审核", "Then by"), chain))
        # InterestedParty means that the caller is the nominee or nominator, and so cannot decide.
        obstacle = self.cases.permissions(case["_id"], by=current()).obstacle
        return {
            # The standard page gives a reason only if no button at all is left.
            **(
                {"obstacle": obstacle.text(language())}
                if isinstance(obstacle, InterestedParty)
                else {}
            ),
            "back": (f"/desk/awards/{award['_id']}", award["title"]),
            "extra_rows": rows,
            "step": step,
        }

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        url = self.case_url(case)
        actions = []
        if case.has_content and (
            count := count_open_objections(case["_id"], current(), self.context)
        ):
            label = t(f"处理异议（{count}条）", f"Review objections ({count})")
            actions.append(PageAction(label, "/desk/award-objections?state=open", is_primary=True))
        if case["status"] == "awarded":
            label = t("荣誉证书", "Certificate of honour")
            actions.append(PageAction(label, f"{url}/certificate", "award", is_primary=True))
        if case.has_content:
            actions.append(PageAction(t("推荐表", "Nomination form"), f"{url}/form"))
        return actions

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        """Name the transitions that are never the page's primary action."""
        return ("attach", PHOTO_STEP, "refresh", "withdraw_consent", "erase")


class ObjectionPages(_AwardPages):
    def new_page(self) -> Response:
        """Send staff to the notices, where an objection by phone or letter is entered too."""
        return done(
            "/awards",
            "收到来电或来信反映的异议，请在下面打开被反映人的公示，代为填写。",
            "To enter an objection made by phone or letter, open the nominee's notice below.",
        )


def blueprints(context: Context) -> list[Pages]:
    return [
        RoundPages(ROUNDS, context, "/desk/awards").blueprint(),
        NominationPages(NOMINATIONS, context, "/desk/nominations").blueprint(),
        ObjectionPages(OBJECTIONS, context, "/desk/award-objections").blueprint(),
        public.pages(context),
    ]
