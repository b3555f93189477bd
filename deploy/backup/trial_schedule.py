"""Run the nightly backups of a trial that holds real people. A trial has no ``kindhours watch``."""

import time

from pymongo.errors import PyMongoError

from deploy.backup.schedule import Schedule
from deploy.local.discovery import database_of
from shared.health.store import SERVICE
from shared.observability import logs
from shared.storage import restore_hold
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db
from shared.time.clock import system_clock

_ROUND_SECONDS = 60
_TRIAL = {"_id": "trial_backups"}


def is_trial(database: Db) -> bool:
    """Return whether this data's backups were those of a trial, and not of an office."""
    return database[BUS_STATUS].find_one(_TRIAL) is not None


def main() -> None:
    logs.configure("watch")
    schedule = Schedule()
    database = database_of(SERVICE)
    hold_owner = database_of(restore_hold.OWNER)
    database[BUS_STATUS].replace_one(_TRIAL, {}, upsert=True)
    while True:
        try:
            schedule.advance(database, system_clock(), is_held=restore_hold.is_held(hold_owner))
        except PyMongoError as error:
            logs.logger().error("task failed", task="back_up", reason=type(error).__name__)
        time.sleep(_ROUND_SECONDS)


if __name__ == "__main__":
    main()
