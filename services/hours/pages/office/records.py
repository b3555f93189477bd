"""Office pages for honours, training and evaluations, including bulk entry of a training."""

from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode

from flask import Response, abort, redirect, request

from services.hours.cases import RECORDS
from services.hours.cases.records import record_training
from services.hours.http.rewards.records import TrainingBody
from services.hours.pages.office.common import OfficeContext, rename_error_fields
from shared.cases.pages import pages as pages_of
from shared.identity_numbers import redact
from shared.ids import id_from
from shared.pages import Form, Pages, done, show, t
from shared.people.lists import EmptyList, split_people
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.problems import language

HREF = "/office/records"
_MAX_PARTICIPANTS = 500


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


def pages(context: OfficeContext) -> list[Pages]:
    """Build the pages of each record kind and their shared routes."""
    tabs = {f"records/{name}": kind.title for name, kind in RECORDS.items()}
    new = {"trainings": f"{HREF}/new/trainings"}
    kind_pages = [
        pages_of(kind, context, f"records/{name}", beside=tabs, new=new.get(name, ""))
        for name, kind in RECORDS.items()
    ]
    return [_shared_pages(context), *kind_pages]


def _shared_pages(context: OfficeContext) -> Pages:
    routes = Pages("office_records", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def redirect_to_list() -> Any:
        """Redirect to the list named by ``?kind=``."""
        kind = request.args.get("kind", "")
        return redirect(f"{HREF}/{kind if kind in RECORDS else 'honours'}")

    @routes.get("/new/<string:kind>")
    @allow("organiser")
    def redirect_to_form(kind: str) -> Any:
        """Redirect to the kind's form, prefilled with the volunteer in ``?number=``."""
        if kind not in RECORDS:
            abort(404)
        prefill = {"volunteer_id": request.args.get("number", "")[:40]}
        return redirect(f"{HREF}/{kind}/new?{urlencode(request.args | prefill)}")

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
            return done(f"{HREF}/trainings", "已登记。", "Training recorded.")
        return show(
            "hours/office/new_trainings.html",
            title=t("登记培训", "Record training"),
            form=form,
            status=form.status,
            units=context.organisation_choices(current(), "organiser"),
            preview=preview,
            back=(f"{HREF}/trainings", t("培训", "Training")),
        )

    return routes


def _submit_training(form: Form, preview: Preview, context: OfficeContext) -> list[Document] | None:
    """Record the training. A list of anything but volunteer numbers is previewed first."""
    body, directory = form.load(TrainingForm()), context.directory(current())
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
        preview.rows, preview.ignored, preview.digest = rows, pasted.ignored, digest
        return None
    with rename_error_fields(volunteer_ids="numbers"):
        return record_training(body, people, by=current(), context=context)
