"""The page of one bulletin: its preview, its form, and the ways in which it leaves the office."""

from typing import NamedTuple

from flask import Response, request

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import is_archive_editable
from services.activities.publicity.bulletins import operations
from services.activities.publicity.bulletins.domain.records import news_id_of
from services.activities.publicity.bulletins.pages.form import build_form, read_changes
from services.activities.publicity.bulletins.pages.listing import LIST_URL
from services.activities.publicity.bulletins.schemas import BulletinNews
from services.activities.publicity.bulletins.views.bulletin import BulletinView, load_bulletin
from services.activities.publicity.bulletins.views.notes import Note
from services.activities.publicity.bulletins.web import docx_response, load_view, save_changes
from shared.pages import EditForm, Pages, Undo, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

_OPTIONAL_PARTS = ("no_results", "no_summary", "no_photos", "no_captions")
_WARNINGS = (
    "shelter",
    "children",
    "protected_person",
    "names",
    "numbers",
    "dropped",
    "unchecked",
    "erased_person",
)
_SUPPLIED_IN_FORM = ("no_summary", "no_captions")


class Link(NamedTuple):
    """A label and its URL, which is empty if there is nothing to open."""

    label: str
    href: str


class Remark(NamedTuple):
    """A note about one or several activities, with a link to where each can be completed."""

    text: str
    is_warning: bool
    is_optional: bool
    remedies: list[Link]  # in a bulletin about one activity
    activities: list[Link]  # those that it concerns, among several


def pages(context: Context) -> Pages:
    routes = Pages("bulletin", __name__, url_prefix=LIST_URL)

    @routes.route("/<string:bulletin_id>", methods=["GET", "POST"])
    @allow("organiser")
    def edit_bulletin(bulletin_id: str) -> Response:
        lock_for_edit(bulletin_id)
        view = load_view(bulletin_id, context)
        form = build_form(view, sent=request.method == "POST")
        issue = request.form.get("do") == "download"
        if not form.sent or not form.attempt(
            lambda: save_changes(view, read_changes(form, view), context, issue=issue)
        ):
            return _show(view, form, context)
        url = f"{LIST_URL}/{bulletin_id}"
        if request.form.get("do") == "copy":  # a browser copies only in answer to a click
            zh = "修改已保存，但文字还没有复制。请再点一次“复制文字”。"
            en = "Your changes are saved, but the text is not copied yet. Choose Copy text again."
            return done(url, zh, en, is_refusal=True)
        if not issue:
            return done(url, "已保存。", "Saved.")
        number = context.store.bulletins.require(bulletin_id)["choices"]["number"]
        zh = f"已编为第{number}期，正在下载。"
        return done(f"{url}?download=1", zh, f"Issued as No. {number}. It is being downloaded.")

    @routes.get("/<string:bulletin_id>/bulletin.docx")
    @allow("organiser")
    def download_bulletin(bulletin_id: str) -> Response:
        return docx_response(bulletin_id, context)

    @routes.post("/<string:bulletin_id>/news")
    @allow("coordinator")
    def publish_news(bulletin_id: str) -> Response:
        lock_for_edit(bulletin_id)
        view = load_view(bulletin_id, context)
        form = build_form(view, sent=True)
        if not form.attempt(lambda: _save_and_publish(view, form, context)):
            return _show(view, form, context)
        undo = Undo(f"/office/front/news/{form.result}/back")
        url = f"{LIST_URL}/{bulletin_id}"
        return done(
            url,
            "简报已作为新闻发布到首页。",
            "The bulletin is published as news on the home page.",
            undo=undo,
        )

    @routes.post("/<string:bulletin_id>/delete")
    @allow("organiser")
    def delete_bulletin(bulletin_id: str) -> Response:
        operations.delete_bulletin(bulletin_id, current(), context=context)
        return done(LIST_URL, "简报已删除。", "Bulletin deleted.")

    return routes


def _save_and_publish(view: BulletinView, form: EditForm, context: Context) -> str:
    """Publish the text in the form. Whichever step is refused, nothing has been written."""
    by = current()
    changes = read_changes(form, view)
    photo_id = form.load(BulletinNews())["photo_id"]
    edited = load_bulletin(view.bulletin["_id"], by, view.paper.language, context, changes)
    message = operations.prepare_news(
        view.bulletin, edited.paper, edited.place_ids, photo_id, by, context=context
    )
    save_changes(view, changes, context)
    return operations.publish_prepared_news(view.bulletin, message, by, context=context)


def _show(view: BulletinView, form: EditForm, context: Context) -> Response:
    bulletin = view.bulletin
    url = f"{LIST_URL}/{bulletin['_id']}"
    news = context.store.news.get(news_id_of(bulletin["_id"]))
    is_downloading = view.is_issued and request.method == "GET" and "download" in request.args
    response = show(
        "bulletins/bulletin.html",
        title=t("活动简报", "Bulletin"),
        status=form.status,
        back=(f"{LIST_URL}?organisation_id={bulletin['organisation_id']}", t("简报", "Bulletins")),
        url=url,
        view=view,
        paper=view.paper,
        form=form,
        is_downloading=is_downloading,
        period=_find_period(view, context),
        remarks=_group_notes(view, context),
        news_url=f"/news/{news['_id']}" if news and not news["taken_back"] else "",
        can_publish=current().reaches("coordinator", bulletin["organisation_path"]),
    )
    if is_downloading:
        response.headers["Refresh"] = f"0; url={url}/bulletin.docx"
    return response


def _find_period(view: BulletinView, context: Context) -> tuple[str, ...]:
    """Return the month that the bulletin reports on, or else its first and last day, if any."""
    if month := view.bulletin["month"]:
        return (month,)
    days = [
        str(shift["start"].astimezone(context.zone).date())
        for subject in view.subjects
        for activity in subject.activities
        for shift in activity["shifts"]
    ]
    return (min(days), max(days)) if days else ()


def _group_notes(view: BulletinView, context: Context) -> list[Remark]:
    """State each remark once, warnings first. Among several activities, name those it concerns."""
    remarks: dict[str, Remark] = {}
    for note in view.notes:
        text = note.text(view.paper.language)
        remark = remarks.setdefault(
            text, Remark(text, note.code in _WARNINGS, note.code in _OPTIONAL_PARTS, [], [])
        )
        remedy = Link(*_find_remedy(note, view, context))
        if note.title and (len(view.subjects) > 1 or note.code == "dropped"):
            remark.activities.append(Link(note.title, remedy.href or _locate(note, view)))
        elif remedy.href:
            remark.remedies.append(remedy)
    return sorted(remarks.values(), key=lambda remark: not remark.is_warning)


def _locate(note: Note, view: BulletinView) -> str:
    """Return the URL of the activity's part of the form, or else of its own page."""
    for subject in view.subjects:
        if subject.activities[-1]["_id"] != note.activity_id:
            continue
        if note.code in _SUPPLIED_IN_FORM:
            return f"#f-summaries-{subject.section_id}"
        return f"/organise/{note.activity_id}"
    return ""


def _find_remedy(note: Note, view: BulletinView, context: Context) -> tuple[str, str]:
    """Return the label and URL of the page on which the missing fact is recorded."""
    activities = (activity for subject in view.subjects for activity in subject.activities)
    activity = next((row for row in activities if row["_id"] == note.activity_id), None)
    if activity is None:
        return "", ""
    url = f"/organise/{activity['_id']}"
    remedies = {
        "no_results": (t("去填写", "Add it"), f"{url}/summary#results"),
        "uncredited": (t("查看原因", "See why"), f"{url}/close"),
        "no_photos": (t("撤销结项后上传", "Reopen it to upload some"), f"{url}/archive"),
    }
    if is_archive_editable(activity, context.clock()):
        remedies["no_photos"] = (t("去上传", "Upload some"), f"{url}/summary#photos")
    if shifts := [shift for shift in activity["shifts"] if shift["cancelled"] is None]:
        href = f"/organise/held?shift_id={shifts[0]['shift_id']}"
        remedies["no_attendance"] = (t("补录时长", "Record attendance"), href)
    return remedies.get(note.code, ("", ""))
