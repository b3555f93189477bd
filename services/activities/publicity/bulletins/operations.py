"""Start, edit, number and delete a bulletin, and publish its text as a news item.

A bulletin's text is generated, and ``choices`` holds what the office typed instead. "Issuing" a
draft gives it a number within a year, so only an issued bulletin has the key ``year``. It also
takes over the "house style" of the latest one: the masthead, issuer and recipients. ``Paper``
is the finished content.

A shelter's location is secret. ``shelter_ids`` records the sections that were at a shelter when
the choices were saved, so that text typed before a venue became one can be dropped. A duty (值班)
has one activity for each day, and any of them stands for its whole month.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from services.activities.context import Context
from services.activities.core.news.domain import MAX_ABOUT, MAX_TEXT, MAX_TITLE
from services.activities.core.news.operations import WriteNews, set_news_withdrawn, write_news
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.publicity.bulletins.domain.records import (
    Bulletin,
    BulletinNumberTaken,
    Choices,
    NothingToReport,
    NotInBulletin,
    NotUnderIssuer,
    Paper,
    TooLongForNews,
    edit_choices,
    house_style,
    news_id_of,
)
from shared.ids import id_from
from shared.refusal import Changed
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry

_ATTEMPTS = 20


def start_bulletin(
    activity_ids: Sequence[str],
    organisation_id: str | None,
    month: str | None,
    by: Identity,
    *,
    context: Context,
) -> Bulletin:
    """Return the organisation's bulletin about these activities, as a new draft if there is none.

    Several activities are limited to ``month``, if given; one alone is reported whole.

    Raises NoSuchActivity, OutOfScope, NothingToReport, NotUnderIssuer.
    """
    store = context.store
    activities = [get_activity_in_scope(key, by, store) for key in activity_ids]
    chosen = {_subject_key(activity, context): activity for activity in activities}
    month = month if len(chosen) > 1 else None
    for activity in chosen.values():
        if not store.bulletin_sources.list_reported(activity, month, context.clock(), context.zone):
            raise NothingToReport(title=activity["title"])
    issuer = _choose_issuer(activities, organisation_id, by, context)
    # The same selection gives the same id, and ``add`` leaves an existing bulletin as it is.
    bulletin_id = id_from("bulletin", issuer["_id"], month or "", *sorted(chosen))
    store.bulletins.add(
        {
            "_id": bulletin_id,
            "organisation_id": issuer["_id"],
            "organisation_path": issuer["path"],
            "activity_ids": [activity["_id"] for activity in chosen.values()],
            "month": month,
            "choices": {},
            "shelter_ids": [],
            "created_at": context.clock(),
            "revision": 1,
        }
    )
    return store.bulletins.require(bulletin_id)


def _subject_key(activity: Activity, context: Context) -> str:
    """Return the same key for every day of a duty in one month."""
    if "duty_id" not in activity:
        return activity["_id"]
    return f"{activity['duty_id']}/{required(activity['starts_at']).astimezone(context.zone):%Y-%m}"


def _choose_issuer(
    activities: Sequence[Activity], organisation_id: str | None, by: Identity, context: Context
) -> OrganisationReplica:
    """Return the requested organisation, or else the caller's nearest one above all the hosts."""

    def has_all_hosts(path: str) -> bool:
        return all(activity["organisation_path"].startswith(path) for activity in activities)

    if organisation_id is None:
        own = [*filter(has_all_hosts, by.paths("organiser"))]
        if not own:
            raise NotUnderIssuer(field="activity_ids")
        # A path such as "/county/town/" ends with its organisation's id. The longest is the
        # nearest.
        organisation_id = max(own, key=len).strip("/").rpartition("/")[2]
    issuer = context.store.replicas.known_organisation(organisation_id)
    by.must_reach("organiser", issuer["path"])
    if not has_all_hosts(issuer["path"]):
        raise NotUnderIssuer(field="activity_ids")
    return issuer


def save_bulletin(
    bulletin: Bulletin,
    changes: Mapping[str, Any],
    shelter_ids: Sequence[str],
    by: Identity,
    *,
    issue: bool = False,
    context: Context,
) -> None:
    """Save the office's choices. With ``issue``, a draft also gets its number and date.

    ``bulletin`` and ``shelter_ids`` are those of the caller's ``BulletinView``. An issued bulletin
    keeps its number unless ``changes`` give another. Raises BulletinNumberTaken, Changed.
    """
    bulletins = context.store.bulletins
    is_issued = "year" in bulletin
    if is_retry(bulletin) or (is_issued and not changes):
        return
    choices = edit_choices(bulletin, changes)
    fields: Document = {"choices": choices, "shelter_ids": [*shelter_ids]}
    if not (is_issued or issue):
        bulletins.update(bulletin, fields)
        return
    if not is_issued:
        choices = house_style(bulletins.get_latest(bulletin["organisation_id"])) | choices
        choices.setdefault("issued_on", context.today.isoformat())
        fields["issued_by"] = by.volunteer_id
    _save_numbered(bulletin, choices, fields, context)


def _save_numbered(
    bulletin: Bulletin, choices: Choices, fields: Document, context: Context
) -> None:
    """Take the chosen number, or else the next one that nobody takes meanwhile."""
    bulletins = context.store.bulletins
    year = int(choices["issued_on"][:4])
    for _ in range(_ATTEMPTS):
        free = bulletins.next_number(bulletin["organisation_id"], year)
        # A number in ``choices`` overrides the free one. ``update`` returns False if it is taken.
        numbered = {"number": free, **choices}
        if bulletins.update(bulletin, fields | {"choices": numbered, "year": year}):
            return
        if "number" in choices:
            free = bulletins.next_number(bulletin["organisation_id"], year)
            number = choices["number"]
            raise BulletinNumberTaken(field="number", year=year, number=number, free=free)
    raise Changed


def delete_bulletin(bulletin_id: str, by: Identity, *, context: Context) -> None:
    """Delete a bulletin if it exists, which frees its number. Raises OutOfScope."""
    if bulletin := context.store.bulletins.get(bulletin_id):
        by.must_reach("organiser", bulletin["organisation_path"])
        context.store.bulletins.delete(bulletin_id)


def publish_as_news(
    bulletin: Bulletin,
    paper: Paper,
    place_ids: Sequence[str],
    photo_id: str | None,
    by: Identity,
    *,
    context: Context,
) -> str:
    """Publish the text, with one of its photos if chosen, and return the news item's id.

    Publishing again replaces that item. Raises OutOfScope, TooLongForNews, NotInBulletin.
    """
    by.must_reach("coordinator", bulletin["organisation_path"])
    if not is_retry(bulletin):
        message = prepare_news(bulletin, paper, place_ids, photo_id, by, context=context)
        publish_prepared_news(bulletin, message, by, context=context)
    return news_id_of(bulletin["_id"])


def prepare_news(
    bulletin: Bulletin,
    paper: Paper,
    place_ids: Sequence[str],
    photo_id: str | None,
    by: Identity,
    *,
    context: Context,
) -> WriteNews:
    """Check a publication without writing. Raises OutOfScope, TooLongForNews, NotInBulletin."""
    store = context.store
    by.must_reach("coordinator", bulletin["organisation_path"])
    news_id = news_id_of(bulletin["_id"])
    if published := store.news.get(news_id):
        by.must_reach("coordinator", published["organisation_path"])
    if len(paper.headline) > MAX_TITLE or len(paper.body) > MAX_TEXT:
        raise TooLongForNews(title=MAX_TITLE, text=MAX_TEXT)
    photo = next((photo for photo in paper.photos if photo.photo_id == photo_id), None)
    stored = store.photos.get(photo.activity_id, photo.photo_id) if photo else None
    if photo_id and not stored:
        raise NotInBulletin(field="photo_id")
    return WriteNews(
        title=paper.headline,
        text=paper.body,
        about=photo.caption[:MAX_ABOUT] if photo else "",
        picture=stored["data"] if stored else b"",
        # ``news_id`` names an item to edit, and ``key`` is the id for a new one.
        news_id=news_id if published else None,
        key=news_id,
        place_ids=place_ids,
        activity_ids=bulletin["activity_ids"],
    )


def publish_prepared_news(
    bulletin: Bulletin, message: WriteNews, by: Identity, *, context: Context
) -> str:
    """Publish the result of ``prepare_news`` and return the news item's id."""
    news_id = write_news(message, by=by, context=context)
    # Publishing again removes an earlier picture if none is chosen, and brings back a withdrawn
    # item.
    if not message.picture:
        context.store.news.set_picture(f"news/{news_id}", None)
    set_news_withdrawn(news_id, False, by=by, context=context)
    # This comes last, so that ``is_retry`` skips only a publication that was completed.
    context.store.bulletins.note_command(bulletin["_id"])
    return news_id
