"""A repeated write is ignored, but one that too few members confirmed is not taken for done."""

import pytest
from pymongo import WriteConcern
from pymongo.errors import BulkWriteError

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
