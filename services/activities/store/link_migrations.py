"""Migrations that store the links which earlier releases left to be inferred."""

from typing import cast

from services.activities.core.news.store import NEWS
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.writer import ActivityWriter
from services.activities.core.sign_ups.domain.stand_ins import STAND_IN
from services.activities.core.sign_ups.store.writer import COLLECTION as SIGN_UPS
from services.activities.publicity.bulletins.domain.records import news_id_of
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document
from shared.time.clock import system_clock

_PUBLISHED = ("published", "ended", "closed")


def link_weeks_to_series(database: Db, progress: Progress) -> None:
    """Give the weekly repeats of release 0.1 their ``series``, and publish it."""
    writer = ActivityWriter(database)

    def find_original(week: Document) -> str:
        while not week.get("series") and "drafted_under" in week and week["copied_from"]:
            source_id = week["copied_from"]
            week = writer.rows.find_one({"_id": source_id}) or {"_id": source_id}
        return str(week.get("series") or week["_id"])

    def link(week: Document) -> Document:
        series = {"series": find_original(week)}
        # The revision stays, so an event repeated after an interruption changes nothing.
        if week["status"] in _PUBLISHED and not week.get("voided"):
            writer.republish(cast(Activity, week | series), "series_id", system_clock())
        return {"$set": series}

    unlinked = {"drafted_under": {"$exists": True}, "copied_from": {"$ne": None}, "series": None}
    rewrite(writer.rows, unlinked, link, progress)


def link_stand_ins(database: Db, progress: Progress) -> None:
    """Store for whom a stand-in covers. Before release 0.7 she had only the id of the offer."""
    rows = database[SIGN_UPS]

    def link(row: Document) -> Document:
        offer = {"shift_id": row["shift_id"], "stand_in_offer.offer_id": row["stands_in_for"]}
        giver = rows.find_one(offer, ["stand_in_offer"])
        covering = {"for_id": giver and giver["stand_in_offer"]["offered_by"]}
        # The originals of a merged sign-up take its place when the merge is undone.
        places = {"covering": row}
        for index, original in enumerate(row.get("originals", ())):
            places[f"originals.{index}.covering"] = original
        return {
            "$set": {
                key: covering
                for key, place in places.items()
                if STAND_IN in place.get("marks", ()) and "covering" not in place
            }
        }

    unlinked = {"marks": STAND_IN, "covering": {"$exists": False}}
    query = {
        "stands_in_for": {"$type": "string"},
        "$or": [unlinked, {"originals": {"$elemMatch": unlinked}}],
    }
    rewrite(rows, query, link, progress)


def link_news_to_activities(database: Db, progress: Progress) -> None:
    """Give the news that release 0.6 made from a bulletin the bulletin's activities."""
    reported = {
        news_id_of(bulletin["_id"]): bulletin["activity_ids"]
        for bulletin in database["bulletins"].find({}, ["activity_ids"])
    }
    rewrite(
        database[NEWS],
        {"_id": {"$in": [*reported]}, "activity_ids": None},
        lambda item: {"$set": {"activity_ids": reported[item["_id"]]}},
        progress,
    )
