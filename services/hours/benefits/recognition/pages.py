"""Pages for star ratings, honours, training and evaluations.

Volunteers see their own at /stars and /honours. The office enters honours and evaluations here,
and a training session on the form for a past activity.
"""

from typing import Any

from flask import Response, redirect, request

from services.hours.benefits.recognition.cases import RECORDS
from services.hours.benefits.recognition.cases.stars import STARS
from services.hours.benefits.recognition.domain import EVALUATION_TEXTS
from services.hours.context import Context
from services.hours.core.ledger.views import clean_records, get_balance, get_star_rating
from services.hours.core.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from services.hours.core.page_components.pages.office import OfficeContext
from shared.cases import CaseRepository
from shared.cases.pages import CasePages
from shared.cases.views import CasePage, CaseView
from shared.office.back_entry_links import TRAINING_URL
from shared.office.hours_table_links import COMMENDATIONS_URL, year_table_url
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.time.dates import year_in_review
from shared.web import allow, current

OFFICE_HREF = "/office/records"
_IMPORTS = {
    "honours": Bilingual("导入荣誉", "Import honours"),
    "trainings": Bilingual("导入培训记录", "Import training records"),
}


def star_pages(context: Context) -> Pages:
    """Build the star rating page and its application route."""
    routes = Pages("stars", __name__, url_prefix="/stars")

    @routes.get("")
    @allow("volunteer")
    def show_my_stars() -> Response:
        """Show the caller's star rating."""
        return _render_stars(Form(), context)

    @routes.post("/apply")
    @allow("volunteer")
    def apply() -> Response:
        """Apply for the star rating the caller qualifies for."""
        form = Form()
        by = current()
        if form.attempt(lambda: CaseRepository(STARS, context).create({}, by=by)):
            return done(
                "/stars",
                "申请已提交，审核结果会通知您。",
                "Request submitted. We will notify you of the decision.",
            )
        return _render_stars(form, context)

    return routes


def honour_pages(context: Context) -> Pages:
    """Build the page listing the caller's honours, training and evaluations."""
    routes = Pages("honours", __name__, url_prefix="/honours")

    @routes.get("")
    @allow("volunteer")
    def list_my_records() -> Response:
        """Show the latest records of each kind, or paginate one kind with ``?kind=``."""
        by = current()
        kind = request.args.get("kind", "")
        kinds = {kind: RECORDS[kind]} if kind in RECORDS else RECORDS
        after = cursor() if kind in RECORDS else None
        records = {
            name: CaseRepository(record_kind, context).own_page(
                by=by, cursor=after, limit=PAGE_SIZE
            )
            for name, record_kind in kinds.items()
        }
        for page in records.values():
            page["items"] = clean_records(page["items"], context, EVALUATION_TEXTS)
        return show(
            "recognition/honours.html",
            title=t("我的荣誉", "Honours"),
            back=("/hours", t("我的时长", "My hours")),
            records=records,
            has_records=any(page["items"] for page in records.values()),
            next_urls={
                name: next_page_url(f"/honours?kind={name}", page["next_cursor"])
                for name, page in records.items()
            },
        )

    return routes


def _render_stars(form: Form, context: Context) -> Response:
    by = current()
    today = context.today
    account = context.store.accounts.find_for_volunteer(by.volunteer_id) or {"minutes": 0}
    star = get_star_rating(by.volunteer_id, account, today, store=context.store)
    return show(
        "recognition/stars.html",
        title=t("我的星级", "My star rating"),
        status=form.status,
        back=("/hours", t("我的时长", "My hours")),
        form=form,
        balance=get_balance(by.volunteer_id, today, store=context.store),
        star=star,
        applications=CaseRepository(STARS, context).list_own(by=by),
    )


class RecordPages(CasePages):
    """The pages of one kind of record. Coordinators also get a link to its import."""

    detail_template = "recognition/record.html"

    def list_context(self, page: CasePage) -> dict[str, Any]:
        name = self.url.rpartition("/")[2]
        if name not in _IMPORTS or not current().has("coordinator"):
            return {}
        return {"related": [(f"{OFFICE_HREF}/import-{name}", _IMPORTS[name])]}


class HonourPages(RecordPages):
    """The pages of honours, which also lead to commending several volunteers at once."""

    list_template = "recognition/honour_list.html"

    def list_context(self, page: CasePage) -> dict[str, Any]:
        url = year_table_url(year_in_review(self.context.today))
        return super().list_context(page) | {"commend_url": current().has("coordinator") and url}

    def initial_values(self) -> dict[str, Any]:
        """Offer the user's own office as the giver."""
        values = super().initial_values()
        office = self.context.store.replicas.highest(current().paths("coordinator"))
        if office and not values["unit"]:
            values["unit"] = office["name"]
        return values

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        key = case.get("commendation_id")
        if not (
            key and current().reaches("coordinator", self.context.store.replicas.path_of(case))
        ):
            return {}
        return {"commendation_url": f"{COMMENDATIONS_URL}/{key}"}


def office_pages(context: OfficeContext) -> list[Pages]:
    """Build the pages of each record kind and their shared routes."""
    new = {"trainings": TRAINING_URL}
    kind_pages = []
    for name, kind in RECORDS.items():
        page_class = HonourPages if name == "honours" else RecordPages
        url = f"{OFFICE_HREF}/{name}"
        kind_pages.append(page_class(kind, context, url, new_url=new.get(name, "")).blueprint())
    return [_shared_pages(), *kind_pages]


def _shared_pages() -> Pages:
    routes = Pages("office_records", __name__, url_prefix=OFFICE_HREF)

    @routes.get("")
    @allow("organiser")
    def redirect_to_list() -> Any:
        """Lead from the menu's entry to its first list."""
        return redirect(f"{OFFICE_HREF}/honours")

    return routes
