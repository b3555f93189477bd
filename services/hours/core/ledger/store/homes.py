"""Find each volunteer's home in a year: the organisation to which she belonged at its end."""

from collections import defaultdict
from collections.abc import Sequence, Set
from datetime import tzinfo
from operator import itemgetter

from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.store.journals import COLLECTION as JOURNALS
from services.hours.core.replicas.store.memberships import REGISTRATIONS
from shared.people.profiles import HeldCredit, choose_home_profile
from shared.storage.mongo import Db, Document

_BATCH_SIZE = 50_000


class Homes:
    """Read-only queries on the memberships. The ledger decides between merged profiles."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._journals = database[JOURNALS]

    def homes_of(self, volunteer_ids: Sequence[str], year: int, zone: tzinfo) -> dict[str, str]:
        """Return the id of each volunteer's organisation at the end of ``year``."""
        kept_ids = {*self._list_duplicates().values()}.intersection(volunteer_ids)
        earlier_ids = self._earlier_profile_ids(kept_ids, year, zone)
        profile_ids = {key: earlier_ids.get(key, key) for key in volunteer_ids}
        homes = self._homes({"_id": {"$in": [*profile_ids.values()]}}, year, {})
        return {key: homes[profile] for key, profile in profile_ids.items() if profile in homes}

    def members_of(
        self, organisation_ids: Sequence[str], year: int, zone: tzinfo
    ) -> dict[str, str]:
        """Return ``homes_of`` everyone who belonged to these organisations."""
        members = self._homes({}, year, {"home": {"$in": list(organisation_ids)}})
        kept_ids = {
            kept_id
            for duplicate_id, kept_id in self._list_duplicates().items()
            if duplicate_id in members or kept_id in members
        }
        for kept_id, earlier_id in self._earlier_profile_ids(kept_ids, year, zone).items():
            members.pop(kept_id, None)
            if earlier_id in members:
                members[kept_id] = members[earlier_id]
        return members

    def _list_duplicates(self) -> dict[str, str]:
        """Map the id of each merged profile to that of the kept one."""
        merged = {"status": "left", "merge_chain.0": {"$exists": True}}
        duplicates = self._database["people"].find(merged, ["merge_chain"], batch_size=_BATCH_SIZE)
        # A chain lists the profiles that a duplicate is merged into, ending with the kept one.
        return {row["_id"]: row["merge_chain"][-1] for row in duplicates}

    def _earlier_profile_ids(self, kept_ids: Set[str], year: int, zone: tzinfo) -> dict[str, str]:
        """Map kept profiles to the duplicate, if any, that ``choose_home_profile`` prefers."""
        if not kept_ids:
            return {}
        # A volume is the UTC month of the check-in, which can lie just outside the local year.
        months = range(year * 100 + 1, year * 100 + 13)
        volumes = [IMPORTED_VOLUME, (year - 1) * 100 + 12, *months, (year + 1) * 100 + 1]
        query = {
            "volume": {"$in": volumes},
            "volunteer_id": {"$in": [*kept_ids]},
            "lines.account": {"$regex": f"^issued:.*:{year}"},
        }
        fields = ["volunteer_id", "merged_from", "at", "lines.minutes"]
        journals = self._journals.find(query, fields, batch_size=_BATCH_SIZE)
        # A journal's id ends in a sequence number, so each entry's latest overwrites the others.
        latest = {
            (journal["volunteer_id"], journal["_id"].rpartition("-")[0]): journal
            for journal in sorted(journals, key=itemgetter("_id"))
        }
        held = defaultdict(list)
        for journal in latest.values():
            if journal["lines"][0]["minutes"] > 0:
                credit = HeldCredit(origin_of(journal), journal["at"])
                held[journal["volunteer_id"]].append(credit)
        chosen = {key: choose_home_profile(key, own, year, zone) for key, own in held.items()}
        earlier_ids = {kept_id: key for kept_id, key in chosen.items() if key != kept_id}
        return self._without_unplaced(earlier_ids, year) if earlier_ids else {}

    def _without_unplaced(self, earlier_ids: dict[str, str], year: int) -> dict[str, str]:
        """Leave out each duplicate who was only filed above the kept profile's village."""
        homes = self._homes({"_id": {"$in": [*earlier_ids, *earlier_ids.values()]}}, year, {})
        query = {"_id": {"$in": [*homes.values()]}}
        rows = self._database["organisations"].find(query, ["path"])
        lineage = {row["_id"]: row["path"].split("/") for row in rows}
        return {
            kept_id: key
            for kept_id, key in earlier_ids.items()
            if homes.get(key) not in lineage.get(homes.get(kept_id), ())
        }

    def _homes(self, people: Document, year: int, homes: Document) -> dict[str, str]:
        """Read the membership history. Before her first year, a volunteer has her first home."""
        # ``years`` maps a year to her membership. The {k, v} pairs compare by year first, so
        # ``$max`` picks the latest one up to ``year``.
        states = {"$objectToArray": "$years"}
        so_far = {"$filter": {"input": states, "cond": {"$lte": ["$$this.k", str(year)]}}}
        first = {"$cond": ["$first", {"v": "$first"}, None]}
        state = {"$ifNull": [{"$max": so_far}, first, {"$min": states}]}
        home = "$state.v.organisation_id"
        is_placed_later = [
            {"$lt": ["$state.v.revision", "$placed.revision"]},
            {"$eq": [home, "$placed.instead_of"]},
        ]
        placed_home = {"$cond": [{"$and": is_placed_later}, "$placed.organisation_id", home]}
        pipeline: list[Document] = [
            {"$match": people},
            {"$project": {"state": state, "placed": 1}},
            {"$project": {"home": placed_home}},
            {"$match": homes},
        ]
        rows = self._database[REGISTRATIONS].aggregate(pipeline, batchSize=_BATCH_SIZE)
        return {row["_id"]: row["home"] for row in rows if "home" in row}
