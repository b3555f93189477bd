"""A ledger's 人数 is asked about where it cannot be a shift's places."""

import pytest

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from tests.unit.reading_rule.tables import READERS

ACTIVITIES = READERS["activities"]


def review(date, *choices):
    table = f"日期,活动名称,类别,人数\n{date},义诊,健康,25\n"
    return extract_table(
        ACTIVITIES.columns,
        add_choices(None, Choices.combine(choices)),
        ("a.csv", table.encode()),
        interpret=ACTIVITIES.interpret,
        for_review=True,
    )


@pytest.mark.parametrize(("answer", "field"), [("on", "guests"), ("off", "places")])
def test_a_count_without_times_is_offered_as_the_people_reached(answer, field):
    [question] = review("2019年3月5日").proposals
    [tick] = question.ticks
    table = review("2019年3月5日", getattr(tick, answer))
    assert table.layouts[0].fields["人数"] == field
    assert not table.proposals


def test_a_count_with_times_is_the_places():
    assert not review("2019年3月5日 9:00-11:00").proposals
