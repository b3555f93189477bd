"""The activity archive page, with routes to manage its photos and reopen the activity."""

from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.core.closing import views as closing_views
from services.activities.core.closing.operations.archive import (
    AddPhoto,
    add_photo,
    describe_photo,
    remove_photo,
)
from services.activities.core.closing.operations.closing import reopen_activity
from services.activities.core.closing.pages import summary
from services.activities.core.closing.schemas import PhotoForm
from services.activities.core.messages.views import list_copied_messages
from services.activities.core.programme.domain.lifecycle import is_archive_editable
from services.activities.core.programme.pages import show_activity_tab
from services.activities.core.programme.views import get_managed_activity, serialise_activity
from shared.pages import Form, Pages, done, t
from shared.pages.error_pages import status_of
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    """Build the pages for the activity's person in charge, organisers and coordinators."""
    routes = Pages("archive", __name__, url_prefix="/organise")

    store = context.store

    @routes.get("/<string:activity_id>/archive")
    @allow("volunteer")
    def show_archive(activity_id: str) -> Any:
        record = get_managed_activity(activity_id, current(), store=store)
        return show_activity_tab(
            "closing/archive.html",
            record,
            "archive",
            context,
            activity=serialise_activity(record, store),
            archive=closing_views.load_archive(record, store=store, now=context.clock()),
            sent=list_copied_messages(record, context),
            is_editable=record["status"] == "closed"
            and is_archive_editable(record, context.clock()),
            can_reopen=record["status"] == "closed"
            and current().reaches("organiser", record["organisation_path"]),
        )

    @routes.get("/<string:activity_id>/photos/<string:photo_id>")
    @allow("volunteer")
    def serve_photo(activity_id: str, photo_id: str) -> Response:
        photo = closing_views.get_archive_photo(activity_id, photo_id, current(), store=store)
        response = Response(photo["data"], mimetype="image/jpeg")
        # Phones are shared, so the browser must revalidate access before using its cached copy.
        response.headers["Cache-Control"] = "private, no-cache"
        response.set_etag(photo["digest"])
        response.make_conditional(request)
        return response

    @routes.post("/<string:activity_id>/photos")
    @allow("volunteer")
    def upload_photos(activity_id: str) -> Any:
        form = Form()
        if not form.attempt(lambda: _save_uploads(activity_id, form, context)):
            return summary.render_page(activity_id, context, form=form)
        url = f"/organise/{activity_id}/summary#photos"
        number = form.result
        if number == 1:
            return done(url, "照片已添加。", "Photo added.")
        return done(url, f"{number}张照片已添加。", f"{number} photos added.")

    @routes.post("/<string:activity_id>/reopen")
    @allow("organiser")
    def reopen_closed_activity(activity_id: str) -> Response:
        reopen_activity(activity_id, current(), context=context)
        url = f"/organise/{activity_id}/summary"
        return done(url, "已撤销结项，改好后请重新结项。", "Reopened. Close it again when done.")

    @routes.post("/<string:activity_id>/photos/<string:photo_id>/remove")
    @allow("volunteer")
    def delete_photo(activity_id: str, photo_id: str) -> Any:
        remove_photo(activity_id, photo_id, current(), context=context)
        url = f"/organise/{activity_id}/summary#photos"
        return done(url, "照片已删除。", "Photo deleted.")

    @routes.post("/<string:activity_id>/photos/<string:photo_id>/about")
    @allow("volunteer")
    def edit_caption(activity_id: str, photo_id: str) -> Any:
        return _edit_caption(activity_id, photo_id, context)

    return routes


def _edit_caption(activity_id: str, photo_id: str, context: Context) -> Any:
    lock_for_edit(photo_id)
    photo = closing_views.get_archive_photo(activity_id, photo_id, current(), store=context.store)
    form = summary.caption_form(photo, sent=True)

    def save_caption() -> Any:
        return describe_photo(activity_id, photo_id, _read_caption(), current(), context=context)

    if not form.attempt(save_caption):
        return summary.render_page(activity_id, context, form=form)
    url = f"/organise/{activity_id}/summary#photos"
    return done(url, "说明已保存。", "Caption saved.")


def _save_uploads(activity_id: str, form: Form, context: Context) -> int:
    """Add the uploaded photos and return how many succeeded.

    With several files, failures are reported on the form. With one, the error propagates.
    """
    caption = _read_caption()
    uploads = request.files.getlist("photo")
    if len(uploads) < 2:
        data = uploads[0].read() if uploads else b""
        add_photo(AddPhoto(activity_id, data, caption, current()), context=context)
        return 1
    errors = []
    for file in uploads:
        try:
            add_photo(AddPhoto(activity_id, file.read(), caption, current()), context=context)
        except Refusal as error:
            errors.append(f"{file.filename}: {error.text(language())}")
            form.status = status_of(error)
    added = len(uploads) - len(errors)
    if errors and added:
        errors.append(t(f"其余{added}张已添加。", f"Other photos added: {added}."))
    if errors:
        form.errors["photo"] = errors
    return added


def _read_caption() -> str:
    """Return the submitted caption. Raises ValidationError."""
    values = PhotoForm(only=("about",)).load({"about": request.form.get("about", "")})
    return str(values["about"])
