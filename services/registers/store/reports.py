"""The ``reports`` collection: edits and submissions of work reports.

A report with no record is generated entirely from the data.

_id    derived from organisation, year and half
organisation_id, organisation_path, year, half (None for the whole year)
texts  {sentence: {zh: pieces, en: pieces}}: edited sentences (domain/report/wording.py)
own    names of added sentences
left   names of excluded sentences
order, placed   the paragraph names in their chosen order, and {paragraph: its chosen section}
section_titles, section_order, left_sections   renamed or added, moved and excluded sections
layout  the typed title, addressee, signature and date, and the chosen annexes
photos  [{photo_id, caption, file}], with the images in the service's attachment store
sent   None, or the submitted snapshot: {at, by, sentences, paper, months, organisations}
commands  recent command ids, for idempotency
"""

from collections.abc import Iterable

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.copies import subtree_conditions
from shared.ids import id_from
from shared.storage.mongo import Db, Document

COLLECTION = "reports"
INDEXES = {COLLECTION: [IndexModel([("year", ASCENDING), ("half", ASCENDING)], name="period")]}


class Reports:
    """Stored work reports. Each query is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def get(
        self,
        organisation: Document,
        year: int,
        half: int | None,
        session: ClientSession | None = None,
    ) -> Document:
        """Return the stored record, or a blank one."""
        blank = self.blank(organisation, year, half)
        return blank | (self._rows.find_one({"_id": blank["_id"]}, session=session) or {})

    def blank(self, organisation: Document, year: int, half: int | None) -> Document:
        """Return the record of an unedited report."""
        return {
            "_id": id_from("report", organisation["_id"], str(year), str(half or "")),
            "organisation_id": organisation["_id"],
            "organisation_path": organisation["path"],
            "year": year,
            "half": half,
            "texts": {},
            "own": [],
            "left": [],
            "order": [],
            "placed": {},
            "section_titles": {},
            "section_order": [],
            "left_sections": [],
            "layout": {},
            "photos": [],
            "sent": None,
            "commands": [],
        }

    def save(self, report: Document, session: ClientSession) -> None:
        self._rows.replace_one({"_id": report["_id"]}, report, upsert=True, session=session)

    def sent_below(self, path: str, year: int, half: int | None) -> Iterable[Document]:
        """List organisation_id and ``sent.at`` of the reports submitted by descendants."""
        below = {
            "organisation_path": {"$ne": path},
            "$or": subtree_conditions("organisation_path", [path]),
        }
        query = {"year": year, "half": half, "sent": {"$ne": None}, **below}
        fields = {"organisation_id": 1, "sent.at": 1}
        return self._rows.find(query, fields).sort("organisation_path", ASCENDING)
