"""API routes for bulletins."""

from collections.abc import Mapping
from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.publicity.bulletins import operations
from services.activities.publicity.bulletins.schemas import (
    YEARS,
    BulletinChanges,
    BulletinNews,
    NewBulletin,
)
from services.activities.publicity.bulletins.views import listing
from services.activities.publicity.bulletins.views.bulletin import BulletinView, get_bulletin
from services.activities.publicity.bulletins.views.notes import NOTE_CODES
from services.activities.publicity.bulletins.web import docx_response, load_view, save_changes
from shared.documents.word import DOCX_TYPE
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Id, Input, QueryNumber

PREFIX = "/api/v1/activities/bulletins"


class BulletinsArgs(Input):
    """The organisation and year; by default the caller's highest organisation and this year."""

    organisation_id = Id(load_default=None)
    year = QueryNumber(load_default=None, min=YEARS[0], max=YEARS[-1])


class BulletinPhotoAnswer(Schema):
    """A photo that the bulletin offers, and prints if it is ``chosen``."""

    photo_id = fields.String(required=True)
    activity_id = fields.String(required=True)
    caption = fields.String(required=True)
    chosen = fields.Boolean(required=True)


class BulletinSectionAnswer(Schema):
    """The part about one activity. The first paragraph states the record's facts."""

    section_id = fields.String(required=True)
    heading = fields.String(required=True)
    paragraphs = fields.List(fields.String(), required=True)
    photos = fields.List(fields.Nested(BulletinPhotoAnswer()), required=True)


class BulletinNoteAnswer(Schema):
    """Something that the bulletin lacks or leaves out."""

    code = fields.String(required=True, metadata={"description": ", ".join(NOTE_CODES)})
    activity_id = fields.String(required=True, allow_none=True)
    text = fields.String(required=True)


class BulletinAnswer(Schema):
    """A bulletin in the request's language. Until it is ``issued``, its number is a proposal."""

    bulletin_id = fields.String(required=True)
    organisation_id = fields.String(required=True)
    activity_ids = fields.List(fields.String(), required=True)
    issued = fields.Boolean(required=True)
    number = fields.Integer(required=True)
    issued_on = fields.String(required=True)
    masthead = fields.String(required=True)
    issuer = fields.String(required=True)
    recipients = fields.String(required=True)
    contributor = fields.String(required=True)
    headline = fields.String(required=True)
    introduction = fields.String(required=True, metadata={"description": "Empty for one activity."})
    sections = fields.List(fields.Nested(BulletinSectionAnswer()), required=True)
    text = fields.String(required=True, metadata={"description": "Plain text for a chat."})
    notes = fields.List(fields.Nested(BulletinNoteAnswer()), required=True)
    revision = fields.Integer(required=True, metadata={"description": "Also sent as the ETag."})


class ListedBulletinAnswer(Schema):
    """A bulletin with the titles of its activities. A draft has no number or date."""

    bulletin_id = fields.String(required=True)
    organisation_id = fields.String(required=True)
    number = fields.Integer(required=True, allow_none=True)
    issued_on = fields.String(required=True, allow_none=True)
    titles = fields.List(fields.String(), required=True)


class BulletinsAnswer(Schema):
    items = fields.List(fields.Nested(ListedBulletinAnswer()), required=True)


class BulletinNewsAnswer(Schema):
    news_id = fields.String(required=True, metadata={"description": "Shown at /news/{news_id}."})


def _serialise(view: BulletinView) -> JsonDict:
    paper = view.paper
    printed = {photo.photo_id: photo for photo in paper.photos}
    sections = [
        {
            "section_id": subject.section_id,
            "heading": section.heading,
            "paragraphs": section.paragraphs,
            "photos": [
                printed.get(photo.photo_id, photo)._asdict() | {"chosen": photo.photo_id in printed}
                for photo in subject.photos
            ],
        }
        for subject, section in zip(view.subjects, paper.sections, strict=True)
    ]
    return {
        **view.bulletin,
        **view.values,
        "bulletin_id": view.bulletin["_id"],
        "issued": view.is_issued,
        "headline": paper.headline,
        "introduction": paper.introduction,
        "sections": sections,
        "text": paper.text,
        "notes": [note._asdict() | {"text": note.text(paper.language)} for note in view.notes],
    }


def _respond(bulletin_id: str, context: Context) -> Tagged:
    view = load_view(bulletin_id, context)
    return _serialise(view), etag(view.bulletin)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("bulletins", __name__, url_prefix=PREFIX, description="Bulletins (简报)")

    @routes.get("")
    @allow("organiser")
    @routes.arguments(BulletinsArgs(), location="query")
    @routes.response(200, BulletinsAnswer())
    def list_bulletins(args: JsonDict) -> JsonDict:
        """List an organisation's bulletins of a year, and its edited drafts."""
        issuer = listing.get_issuer(args["organisation_id"], current(), context)
        rows = listing.list_bulletins(issuer, {args["year"] or context.today.year}, context)
        return {"items": [row._asdict() for row in rows]}

    @routes.get("/<string:bulletin_id>")
    @allow("organiser")
    @routes.response(200, BulletinAnswer())
    def read_bulletin(bulletin_id: str) -> Tagged:
        """Read a bulletin, written from the activities' current records."""
        return _respond(bulletin_id, context)

    @routes.get("/<string:bulletin_id>/bulletin.docx")
    @allow("organiser")
    @sends(routes, DOCX_TYPE)
    def download_bulletin(bulletin_id: str) -> Response:
        """Download an issued bulletin as a Word file."""
        return docx_response(bulletin_id, context)

    def get_record(bulletin_id: str) -> Mapping[str, Any]:
        return get_bulletin(bulletin_id, current(), context)

    @routes.post("")
    @allow("organiser")
    @routes.arguments(NewBulletin())
    @routes.response(200, BulletinAnswer())
    def start_bulletin(body: JsonDict) -> Tagged:
        """Start a bulletin, or return the one about the same activities. This takes no number."""
        bulletin = operations.start_bulletin(**body, by=current(), context=context)
        return _respond(bulletin["_id"], context)

    @routes.patch("/<string:bulletin_id>")
    @allow("organiser")
    @routes.arguments(BulletinChanges())
    @routes.response(200, BulletinAnswer())
    @if_match(get_record)
    def change_bulletin(body: JsonDict, bulletin_id: str) -> Tagged:
        """Change a bulletin's number, texts or photos. The activities stay as they are."""
        save_changes(load_view(bulletin_id, context), body, context)
        return _respond(bulletin_id, context)

    @routes.post("/<string:bulletin_id>/issue")
    @allow("organiser")
    @routes.response(200, BulletinAnswer())
    @if_match(get_record)
    def issue_bulletin(bulletin_id: str) -> Tagged:
        """Give a draft its number and date. An issued bulletin keeps them."""
        save_changes(load_view(bulletin_id, context), {}, context, issue=True)
        return _respond(bulletin_id, context)

    @routes.put("/<string:bulletin_id>/news")
    @allow("coordinator")
    @routes.arguments(BulletinNews())
    @routes.response(200, BulletinNewsAnswer())
    @if_match(get_record)
    def publish_bulletin_news(body: JsonDict, bulletin_id: str) -> JsonDict:
        """Publish the text as a public news item, or replace the item that it was published as."""
        view = load_view(bulletin_id, context)
        news_id = operations.publish_as_news(
            view.bulletin, view.paper, view.place_ids, body["photo_id"], current(), context=context
        )
        return {"news_id": news_id}

    @routes.delete("/<string:bulletin_id>")
    @allow("organiser")
    @routes.response(204)
    def delete_bulletin(bulletin_id: str) -> None:
        """Delete a bulletin and free its number. Its news item stays."""
        operations.delete_bulletin(bulletin_id, current(), context=context)

    return routes
