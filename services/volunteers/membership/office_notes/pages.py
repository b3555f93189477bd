"""The page that edits a note, and the fragment that shows notes on another service's page."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.membership.office_notes import domain, operations
from services.volunteers.membership.office_notes.schemas import OfficeNoteInput
from shared.imports.masking import mask_numbers
from shared.office.notes import MAX_IDS, NOTES_PATH, supply_notes
from shared.pages import EditForm, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    routes = Pages("office_notes", __name__)

    @routes.route("/office/people/<string:volunteer_id>/note", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def edit_note(volunteer_id: str) -> Response:
        lock_for_edit(volunteer_id)
        actor = current()
        person = operations.open_profile(volunteer_id, actor=actor, context=context)
        notes = operations.read_notes(person, operations.as_coordinator(actor), context.store)
        form = EditForm({"note": notes.note}, record=person)
        record_url = f"/office/people/{person.get('merged_into') or volunteer_id}"

        def save() -> None:
            body = form.load(OfficeNoteInput())
            operations.write_note(volunteer_id, **body, actor=actor, context=context)

        if form.sent and form.attempt(save):
            return done(record_url, "备注已保存。", "The note has been saved.")
        return show(
            "office_notes/edit.html",
            title=t("备注", "Note"),
            status=form.status,
            back=(record_url, person["name"]),
            form=form,
            person=person,
            organisation=context.store.organisations.get(person["organisation_id"])["name"],
        )

    @routes.get(NOTES_PATH)
    @allow("coordinator")
    def supply_excerpts() -> Response:
        ids = request.args.get("ids", "").split(".")[:MAX_IDS]
        notes = operations.read_many(ids, actor=current(), context=context)
        return supply_notes({key: _word_excerpt(text) for key, text in notes.items()})

    return routes


def _word_excerpt(text: str) -> str:
    if domain.is_delicate(text):
        return t("有备注，请在档案中查看", "Has a note: see her record")
    return domain.excerpt(mask_numbers(text))
