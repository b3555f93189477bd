"""The migration removes what erasures up to release 0.5 left in derived data."""

from shared.contracts.volunteer_fields import ERASED_NAME
from shared.privacy.past_erasures import past_erasures_migration
from tests.support.migrations import check_migration

SUGGESTION = {"row": 2, "value": "王方", "zh": "是否指王芳？", "en": "Did you mean 王芳?"}


def stored(name):
    return {
        "people": [{"_id": "p1", "name": name}],
        "imports": [{"_id": "j1", "problems": [SUGGESTION]}],
        "idempotency": [{"_id": "r1", "answer": {"body": "王芳"}}, {"_id": "r2", "answer": None}],
    }


def test_reports_and_stored_answers_lose_their_text(make_database):
    step = past_erasures_migration(2)
    after = check_migration(make_database("registers"), step, stored(ERASED_NAME))
    assert "王" not in str(after)
    assert after["imports"][0]["problems"][0]["row"] == 2
    assert [row["_id"] for row in after["idempotency"]] == ["r2"]  # its request is still running


def test_database_without_an_erasure_stays_as_it_is(make_database):
    before = stored("王芳")
    assert check_migration(make_database("registers"), past_erasures_migration(2), before) == before
