"""The ``sending`` collection: a replica of the notifications service's channel settings.

Fields: _id ("email", "sms" or "group"), codes (whether it can deliver password reset codes), by
(who configured it), revision.
"""

from shared.copies import Replica
from shared.storage.mongo import Db


class ChannelReplica(Replica):
    """The replica of notification channel settings."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, "sending", "channel", ("codes", "by"))

    def codes(self) -> dict[str, bool]:
        """Map each configured channel to whether it can deliver reset codes."""
        return {row["_id"]: row["codes"] for row in self.rows.find()}
