"""The collections of terms, members and duties, their lock and their erasure.

committee_terms    previous_id: the term from which it was handed over; is_earlier: it was entered
                   after a later term, and so as ended
committee_members  title: her name; holder_id: the same in all her terms; position: her index in the
                   list; since, until, died_on: derived; import_key: a hash of the imported row;
                   former_posts: see domain.py
committee_duties   term_id, holder_id and volunteer_id: those of its member; moved_from: her record
                   in the term before, if a change of term was entered after the duty
committee_contacts holder_id, volunteer_id, at: a volunteer with whom a member keeps in touch
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from services.registers.records.committee.domain import PERSONAL_DETAILS
from shared.cases.indexes import HISTORY
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.ids import id_from
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document, transaction
from shared.storage.rows import indexes_by, titled_index
from shared.storage.subtrees import in_subtrees

TERMS = "committee_terms"
MEMBERS = "committee_members"
DUTIES = "committee_duties"
CONTACTS = "committee_contacts"
INDEXES: Indexes = {
    CONTACTS: indexes_by("holder_id", "volunteer_id"),
    TERMS: indexes_by("organisation_id", "status"),
    MEMBERS: [titled_index(), *indexes_by("term_id", "holder_id", "volunteer_id", "village_ids")],
    DUTIES: indexes_by("organisation_id", "term_id", "holder_id", "volunteer_id"),
}
ERASED: Document = {**PERSONAL_DETAILS, "title": ERASED_NAME, "entry_reason": ""}


def lock_committee(database: Db, organisation_id: str, session: ClientSession) -> None:
    """Make concurrent writes to one organisation's committee conflict, so that one is retried."""
    # Two open transactions cannot write the same id. Deleting it again leaves nothing behind.
    lock = {"_id": f"lock-{organisation_id}"}
    database[TERMS].insert_one(lock, session=session)
    database[TERMS].delete_one(lock, session=session)


def add_members(database: Db, members: Sequence[Document], session: ClientSession) -> None:
    """Insert checked members at once. Hundreds of single writes would outlast a transaction."""
    if members:
        database[MEMBERS].insert_many(members, session=session)


def save_periods(database: Db, members: Sequence[Document], session: ClientSession) -> None:
    """Store the values that these members derive from their term."""
    names = ("status", "since", "until")
    writes = [
        UpdateOne({"_id": row["_id"]}, {"$set": {name: row[name] for name in names}})
        for row in members
    ]
    if writes:
        database[MEMBERS].bulk_write(writes, session=session)


def relink_duties(database: Db, member: Document, session: ClientSession) -> None:
    """Give a member's duties her new profile, in whose data download they appear."""
    own = {"holder_id": member["holder_id"], "member_id": member["_id"]}
    link = {"$set": {"volunteer_id": member["volunteer_id"]}}
    database[DUTIES].update_many(own, link, session=session)


def move_later_duties(
    database: Db, term: Document, new_seats: Mapping[str, str], session: ClientSession
) -> None:
    """Move the duties after a new term's election to its members, given by their former ids."""
    later = {"term_id": term["previous_id"], "day": {"$gt": term["starts"]}}
    for former in new_seats.keys() & database[DUTIES].distinct("member_id", later, session=session):
        link = {"term_id": term["_id"], "member_id": new_seats[former], "moved_from": former}
        database[DUTIES].update_many(
            {**later, "member_id": former}, {"$set": link}, session=session
        )


def divide_duties(database: Db, former_id: str, term: Document, session: ClientSession) -> None:
    """Put the duties of those who sit in both terms on their side of the later one's election."""

    def find_seats(term_id: str) -> dict[str, str]:
        query = {"term_id": term_id, "status": {"$ne": "void"}}
        rows = database[MEMBERS].find(query, ["holder_id"], session=session)
        return {row["holder_id"]: row["_id"] for row in rows}

    former_seats = find_seats(former_id)
    seats = find_seats(term["_id"])
    holder_ids = seats.keys() & former_seats.keys()
    new_seats = {former_seats[key]: seats[key] for key in holder_ids}
    move_later_duties(database, {**term, "previous_id": former_id}, new_seats, session)
    earlier = {"term_id": term["_id"], "day": {"$lt": term["starts"]}}
    for key in holder_ids & {*database[DUTIES].distinct("holder_id", earlier, session=session)}:
        link = {"term_id": former_id, "member_id": former_seats[key]}
        update = {"$set": link, "$unset": {"moved_from": ""}}
        database[DUTIES].update_many({**earlier, "holder_id": key}, update, session=session)


def return_moved_duties(database: Db, term: Document, session: ClientSession) -> None:
    """Undo ``move_later_duties`` for the term that a change of term began."""
    query = {"term_id": term["_id"], "moved_from": {"$exists": True}}
    link = {"$set": {"term_id": term["previous_id"], "member_id": "$moved_from"}}
    database[DUTIES].update_many(query, [link, {"$unset": "moved_from"}], session=session)


def contact_ids(database: Db, holder_id: str, session: ClientSession | None) -> list[str]:
    return database[CONTACTS].distinct("volunteer_id", {"holder_id": holder_id}, session=session)


def link_contacts(
    database: Db, holder_id: str, ids: Iterable[str], at: datetime, session: ClientSession
) -> None:
    links = [
        {"_id": id_from(holder_id, key), "holder_id": holder_id, "volunteer_id": key, "at": at}
        for key in sorted({*ids} - {*contact_ids(database, holder_id, session)})
    ]
    if links:
        database[CONTACTS].insert_many(links, session=session)


def unlink_contacts(
    database: Db, holder_id: str, ids: Sequence[str], session: ClientSession
) -> None:
    query = {"holder_id": holder_id, "volunteer_id": {"$in": ids}}
    database[CONTACTS].delete_many(query, session=session)


def erase_volunteer(database: Db, record_ids: Sequence[str]) -> None:
    """Erase the members who are linked to these profiles."""

    def erase(session: ClientSession) -> None:
        linked = {"volunteer_id": {"$in": record_ids}}
        for holder_id in database[MEMBERS].distinct("holder_id", linked, session=session):
            erase_holder(database, holder_id, session)

    transaction(database, erase)


def erase_holder(database: Db, holder_id: str, session: ClientSession) -> None:
    """Erase a woman's name, details and texts in all her terms. Posts, dates and counts stay."""
    own = {"holder_id": holder_id}
    database[CONTACTS].delete_many(own, session=session)
    left = own | {"left": {"$ne": None}}
    database[MEMBERS].update_many(left, {"$set": {"left.reason": ""}}, session=session)
    for name, values in ((MEMBERS, ERASED), (DUTIES, {"text": "", "volunteer_id": None})):
        database[name].update_many(own, {"$set": values}, session=session)
        if keys := database[name].distinct("_id", own, session=session):
            entries = in_subtrees("_id", [f"{name}/{key}/" for key in keys])
            blank: Document = {"$set": {"values": {}, "previous": {}}}
            database[HISTORY].update_many(entries, blank, session=session)
