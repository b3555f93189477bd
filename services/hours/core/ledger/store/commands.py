"""Run batch writes as raw MongoDB commands, at half the cost of the driver's bulk helpers."""

from pymongo.client_session import ClientSession
from pymongo.errors import BulkWriteError

from shared.storage.mongo import Db, Document


def run_write_command(database: Db, command: Document, session: ClientSession) -> None:
    """Run an insert or update in the open transaction.

    Raises BulkWriteError if any write fails, which aborts the transaction.
    """
    response = database.command(command, session=session)
    if response.get("writeErrors"):
        raise BulkWriteError(response)
