"""Hours on public notice and objections to them: under /notice, and in the office."""

from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.core.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from services.hours.oversight.public_notices.cases import OBJECTIONS, TIME_FIELDS
from services.hours.oversight.public_notices.views import (
    line_in_notice,
    list_own_entries,
    public_notice,
    summarise_notice,
)
from services.hours.store import Store
from shared.cases import (
    CaseRepository,
)
from shared.cases.pages import CasePages
from shared.cases.schemas import create_schema
from shared.cases.views import CasePage, CaseView
from shared.pages import Form, Pages, done, show, t
from shared.replicas.records import OrganisationReplica
from shared.web import allow, current

HREF = "/notice"


class ObjectionPages(CasePages):
    """The office's objections, below a summary of the current public notice."""

    list_template = "public_notices/office_objections.html"

    def __init__(self, context: Context) -> None:
        super().__init__(OBJECTIONS, context, "/office/objections")
        self._service = context

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        """Start the decision's form from the entry's times."""
        journal = self._service.store.journals.find(case["journal_id"])
        if journal is None or request.method == "POST":
            return {}
        times = (journal["check_in_at"], journal["check_out_at"])
        return {"form": Form(dict(zip(TIME_FIELDS, times, strict=True)))}

    def list_context(self, page: CasePage) -> dict[str, Any]:
        paths = current().paths("coordinator")
        organisations = self._service.store.replicas.within(paths)
        chosen = [row for row in organisations if row["_id"] == request.args.get("organisation_id")]
        first = next(iter(chosen or organisations), None)
        summarised = [row["path"] for row in chosen] or paths
        return {
            "title": t("公示与异议", "Public notices"),
            "public_notice": summarise_notice(summarised, context=self._service),
            "notice_href": f"{HREF}?organisation_id={first['_id']}" if first else "",
        }


def pages(context: Context) -> Pages:
    """Build the public notice list, the objection form and the caller's objections."""
    routes = Pages("notice", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("volunteer")
    def show_public_notice() -> Response:
        """Show the public notice of the caller's organisation, or of ``?organisation_id=``."""
        organisation_id = request.args.get("organisation_id") or None
        page = public_notice(organisation_id, cursor(), PAGE_SIZE, by=current(), context=context)
        path = f"{HREF}?organisation_id={organisation_id}" if organisation_id else HREF
        units = _organisation_chain(context.store)
        shown_id = organisation_id or next((unit["_id"] for unit in units), "")
        # A village's activities are mostly held, and so put on notice, by its town.
        listed_ids = {entry["journal_id"] for entry in page["items"]}
        own = [] if cursor() else list_own_entries(by=current(), context=context)
        elsewhere = [entry for entry in own if entry["journal_id"] not in listed_ids]
        ids = {shown_id, *(entry["organisation_id"] for entry in elsewhere)}
        organisations = context.store.replicas.organisations(ids)
        return show(
            "public_notices/notice.html",
            title=t("公示名单", "Public notice"),
            items=page["items"],
            chosen=organisation_id,
            units=units,
            own_items=elsewhere,
            organisation_names={key: row["name"] for key, row in organisations.items()},
            shown_id=shown_id,
            next_href=next_page_url(path, page["next_cursor"]),
            first_href=path if cursor() else "",
        )

    @routes.get("/objections")
    @allow("volunteer")
    def objections() -> Response:
        """List the caller's objections and their outcomes."""
        page = CaseRepository(OBJECTIONS, context).own_page(
            by=current(), cursor=cursor(), limit=PAGE_SIZE
        )
        return show(
            "public_notices/objections.html",
            title=t("我提出的异议", "My objections"),
            back=(HREF, t("公示名单", "Public notice")),
            items=page["items"],
            next_href=next_page_url(f"{HREF}/objections", page["next_cursor"]),
        )

    @routes.route("/<string:journal_id>", methods=["GET", "POST"])
    @allow("volunteer")
    def object_to_entry(journal_id: str) -> Response:
        """Object to an entry, which holds it until a coordinator decides."""
        by = current()
        form = Form()

        def act() -> None:
            body = form.load(type(create_schema(OBJECTIONS))(only=("reason",)))
            CaseRepository(OBJECTIONS, context).create({"journal_id": journal_id, **body}, by=by)

        if form.sent and form.attempt(act):
            return done(
                f"{HREF}/objections",
                "异议已提交，处理结果会通知您。",
                "Objection submitted. We will notify you of the decision.",
            )
        return show(
            "public_notices/objection.html",
            title=t("提出异议", "Raise an objection"),
            status=form.status,
            back=(HREF, t("公示名单", "Public notice")),
            form=form,
            line=line_in_notice(journal_id, by=by, context=context),
        )

    return routes


def _organisation_chain(store: Store) -> list[OrganisationReplica]:
    """Return the caller's organisation and its ancestors, nearest first."""
    person = store.replicas.person(current().volunteer_id) or {"organisation_path": "/"}
    ids = person["organisation_path"].strip("/").split("/")
    organisations = store.replicas.organisations(ids)
    return [organisations[key] for key in reversed(ids) if key in organisations]
