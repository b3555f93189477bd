"""MongoDB's log holds no personal data.

``EARLIER_LINE`` is a log line with a person's name, left from before the start. It must be cleaned
too.
"""

import pytest
from pymongo.errors import OperationFailure

from deploy.local import mongo
from deploy.local.mongo_only import run_mongo_only

pytestmark = pytest.mark.system

PHONE = "+8613800138000"
EARLIER_LINE = (
    '{"t":{"$date":"2026-12-01T08:00:00.000+00:00"},"s":"I",  "c":"COMMAND",  "id":51803,   '
    '"ctx":"conn8","msg":"Slow query","attr":{"command":{"name":"陈晓兰","c":"CONTROL"}}}\n'
)


def test_slow_and_failed_commands_are_logged_without_their_values(tmp_path):
    logs = tmp_path / "logs"
    logs.mkdir()
    for name in ("mongod.log", "mongod.1.log"):
        (logs / name).write_text(EARLIER_LINE)
    with run_mongo_only(tmp_path) as uri, mongo.MongoClient(uri) as client:
        people = client.test.people
        assert not mongo.logs_slow_operations(client)
        people.database.command("profile", 0, slowms=-1, sampleRate=1.0)  # as when investigating
        assert mongo.logs_slow_operations(client)
        people.insert_many([{"phone": PHONE}, {"phone": PHONE}])
        people.update_one({"phone": PHONE}, {"$set": {"name": "陈晓兰"}})
        with pytest.raises(OperationFailure):
            people.aggregate([{"$project": {"number": {"$toInt": "$name"}}}])
        with pytest.raises(OperationFailure):
            people.create_index("phone", unique=True)
    log = "".join(path.read_text() for path in logs.iterdir())
    assert PHONE not in log
    assert "陈晓兰" not in log
    assert log.count('"msg":"Slow query"}') > 2
    assert '"msg":"Index build: failed","attr":{"codeName":"DuplicateKey"}}' in log
    assert '"msg":"Waiting for connections","attr":{"port":' in log
