"""A hidden name stays hidden in traditional and variant characters."""

import pytest

from shared.people.shared_text import Censor, batch_name_starts, batch_possible_names, name_start
from shared.replicas.left_off_names import LeftOff, digest_names


@pytest.mark.parametrize(
    ("name", "typed"),
    [
        ("范美玲", "範美玲"),
        ("範美玲", "范 美 玲"),
        ("沈丽", "沈麗"),
        ("王哲", "王喆"),
        ("张峰", "張峯"),
    ],
)
def test_a_name_is_found_by_its_digest_and_the_rest_stays_as_typed(name, typed):
    text = f"請找{typed}領取"
    left_off = LeftOff(frozenset(), frozenset(digest_names([name])), frozenset())
    assert Censor(left_off.find_names([text])).clean(text) == "請找一名志愿者領取"


def test_a_childs_name_is_looked_up_in_simplified_characters():
    assert "孙小丽" in next(batch_possible_names(["孫小麗來了"]))
    assert name_start("孙小丽") in next(batch_name_starts(["孫小麗來了"]))


def test_a_longer_name_that_is_allowed_stays():
    assert Censor({"张丽"}, {"张丽华"}).clean("張麗華和張麗") == "張麗華和一名志愿者"
