"""The history keeps each published message once, and finds the events since a given time."""

from datetime import UTC, datetime, timedelta

import pytest
from pymongo import WriteConcern
from pymongo.errors import BulkWriteError

from shared.contracts.envelope import serialise_batch
from shared.storage import outbox

MESSAGES = [{"_id": "first"}, {"_id": "second"}]


def test_archiving_again_adds_only_the_new_messages(make_database):
    database = make_database("hours")
    outbox.archive_messages(database, MESSAGES[:1])

    outbox.archive_messages(database, MESSAGES)

    assert database[outbox.HISTORY].distinct("_id") == ["first", "second"]


@pytest.mark.parametrize("archived_before", [[], MESSAGES[:1]])
def test_archiving_fails_if_too_few_members_confirm_it(make_database, archived_before):
    database = make_database("hours")
    for message in archived_before:
        outbox.archive_messages(database, [message])
    unconfirmable = database.with_options(write_concern=WriteConcern(w=9))

    with pytest.raises(BulkWriteError, match="UnsatisfiableWriteConcern"):
        outbox.archive_messages(unconfirmable, MESSAGES)


def test_an_event_is_found_although_its_message_begins_earlier(make_database):
    database = make_database("hours")
    since = datetime(2026, 5, 4, 8, 30, tzinfo=UTC)
    earlier, later = ({"id": outbox.first_id_at(at)} for at in (since - timedelta(hours=1), since))
    body = serialise_batch([earlier, later])
    message = {"_id": earlier["id"], "type": "sample", "count": 2, "body": body}
    outbox.archive_messages(database, [message])

    assert list(outbox.history(database, ["sample"], since)) == [later]
