"""The city's copies have ids of their own, and keep what they share with the original."""

import bson

from shared.ids import id_from
from tests.benchmarks.city.copying import Substitution, substitute

COUNTY, TOWN, SHIFT, PERSON = map(id_from, "ctsp")
SIGN_UP = {
    "_id": id_from(SHIFT, PERSON),
    "shift_id": SHIFT,
    "volunteer_id": PERSON,
    "path": f"/{COUNTY}/{TOWN}/",
    "number": "642239738119",
    "phone": "+8613700000498",
}
SUBSTITUTIONS = [Substitution(offset, {COUNTY}, [SIGN_UP]) for offset in (1, 10)]


def test_a_copy_differs_in_every_key_and_derives_its_id_as_the_product_does() -> None:
    rows = [SIGN_UP, *map(bson.decode, substitute(bson.encode(SIGN_UP), SUBSTITUTIONS))]
    assert {len({row[name] for row in rows}) for name in SIGN_UP} == {3}
    for row in rows:
        assert row["_id"] == id_from(row["shift_id"], row["volunteer_id"])
        assert row["path"].startswith(f"/{COUNTY}/")


def test_shared_records_and_the_ledgers_blocks_are_not_copied() -> None:
    for key in (f"2026|{COUNTY}", "page:record:0:000000000001"):
        assert substitute(bson.encode({"_id": key, "by": PERSON}), SUBSTITUTIONS) == []
