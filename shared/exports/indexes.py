"""The name and index of the log of exports, for a service's database format."""

from pymongo import IndexModel

from shared.storage.indexes import Indexes

MOVE_OUTS = "move_outs"
BY_ORGANISATION = "organisation"
INDEXES: Indexes = {MOVE_OUTS: [IndexModel(["organisation_path", "_id"], name=BY_ORGANISATION)]}
