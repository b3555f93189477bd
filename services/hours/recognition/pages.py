"""Pages for star ratings, honours, training and evaluations.

Volunteers see their own at /stars and /honours. The office enters records, and a training in bulk.
"""

from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode

from flask import Response, abort, redirect, request

from services.hours.context import Context
from services.hours.ledger.views.balance import get_balance, get_star_rating
from services.hours.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from services.hours.page_components.pages.office import OfficeContext, rename_error_fields
from services.hours.recognition.cases import RECORDS
from services.hours.recognition.cases.records import record_training
from services.hours.recognition.cases.stars import STARS
from services.hours.recognition.schemas import TrainingBody
from shared.cases import CaseRepository
from shared.cases.pages import CasePages
from shared.cases.views import CasePage
from shared.ids import id_from
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.parsing.identity_numbers import redact
from shared.people.lists import EmptyList, split_people
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.problems import language

OFFICE_HREF = "/office/records"
_MAX_PARTICIPANTS = 500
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
        return show(
            "recognition/honours.html",
            title=t("荣誉、培训与评价", "Honours, training and evaluations"),
            back=("/hours", t("我的时长", "My hours")),
            records=records,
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
        applications=CaseRepository(STARS, context).own_page(by=by, limit=PAGE_SIZE)["items"],
    )


class TrainingForm(TrainingBody):
    """The training form, without the participants, who are pasted as a separate list."""

    class Meta(TrainingBody.Meta):
        exclude = ("volunteer_ids",)


@dataclass(slots=True)
class Preview:
    """The pasted lines and matched participants. The form returns ``digest`` to confirm them."""

    rows: list[tuple[str, Document]] = field(default_factory=list)
    ignored: list[str] = field(default_factory=list)
    digest: str = ""


class RecordPages(CasePages):
    """The pages of one kind of record. Coordinators also get a link to its import."""

    detail_template = "recognition/record.html"

    def list_context(self, page: CasePage) -> dict[str, Any]:
        name = self.url.rpartition("/")[2]
        if name not in _IMPORTS or not current().has("coordinator"):
            return {}
        return {"related": [(f"{OFFICE_HREF}/import-{name}", _IMPORTS[name])]}


def office_pages(context: OfficeContext) -> list[Pages]:
    """Build the pages of each record kind and their shared routes."""
    new = {"trainings": f"{OFFICE_HREF}/new/trainings"}
    kind_pages = [
        RecordPages(kind, context, f"{OFFICE_HREF}/{name}", new_url=new.get(name, "")).blueprint()
        for name, kind in RECORDS.items()
    ]
    return [_shared_pages(context), *kind_pages]


def _shared_pages(context: OfficeContext) -> Pages:
    routes = Pages("office_records", __name__, url_prefix=OFFICE_HREF)

    @routes.get("")
    @allow("organiser")
    def redirect_to_list() -> Any:
        """Redirect to the list named by ``?kind=``."""
        kind = request.args.get("kind", "")
        return redirect(f"{OFFICE_HREF}/{kind if kind in RECORDS else 'honours'}")

    @routes.get("/new/<string:kind>")
    @allow("organiser")
    def redirect_to_form(kind: str) -> Any:
        """Redirect to the kind's form, prefilled with the volunteer in ``?number=``."""
        if kind not in RECORDS:
            abort(404)
        prefill = {"volunteer_id": request.args.get("number", "")[:40]}
        return redirect(f"{OFFICE_HREF}/{kind}/new?{urlencode(request.args | prefill)}")

    @routes.route("/new/trainings", methods=["GET", "POST"])
    @allow("organiser")
    def add_training() -> Response:
        """Record one training session for a list of participants."""
        form = Form({"date": context.today})
        preview = Preview()
        if (
            form.sent
            and form.attempt(lambda: _submit_training(form, preview, context))
            and form.result
        ):
            return done(f"{OFFICE_HREF}/trainings", "培训已登记。", "Training recorded.")
        return show(
            "recognition/new_trainings.html",
            title=t("登记培训", "Record training"),
            form=form,
            status=form.status,
            units=context.organisation_choices(current(), "organiser"),
            preview=preview,
            back=(f"{OFFICE_HREF}/trainings", t("培训", "Training")),
        )

    return routes


def _submit_training(form: Form, preview: Preview, context: OfficeContext) -> list[Document] | None:
    """Record the training. A list of anything but volunteer numbers is previewed first.

    Return None if nothing was recorded. In that case ``form`` has errors, or ``preview`` has been
    filled in for the user to confirm.
    """
    body = form.load(TrainingForm())
    directory = context.directory(current())
    pasted = split_people(form.value("numbers"), limit=_MAX_PARTICIPANTS, field_name="numbers")
    if not pasted.lines:
        raise EmptyList(field="numbers")
    rows = []
    for position, line in enumerate(pasted.lines, 1):
        try:
            person = directory.require(line, "numbers")
        except Invalid as error:
            prefix = t(f"第{position}位：", f"Person {position}: ")
            form.wrong("numbers", prefix + error.text(language()))
        else:
            current().must_reach("organiser", person["organisation_path"])
            rows.append((redact(line), person))
    if form.errors:
        return None
    people = list(dict.fromkeys(person["_id"] for _, person in rows))
    digest = id_from(*people)
    needs_preview = pasted.ignored or any(line != person["number"] for line, person in rows)
    if needs_preview and form.value("confirmed") != digest:
        preview.rows = rows
        preview.ignored = pasted.ignored
        preview.digest = digest
        return None
    with rename_error_fields(volunteer_ids="numbers"):
        return record_training(body, people, by=current(), context=context)
