"""Which of a duty's new times continues which old one."""

import pytest

from services.activities.staffing.duties.domain.shift_times import identify_times


def parse(text, ids=""):
    spans = [span.split("-") for span in text.split()]
    return [
        {"time_id": ids[index : index + 1], "start": f"{start}:00", "end": f"{end}:00"}
        for index, (start, end) in enumerate(spans)
    ]


@pytest.mark.parametrize(
    ("before", "after", "ids"),
    [
        ("08-12 12-17", "11-17", "b"),
        ("08-12 12-17", "08-13", "a"),
        ("08-12 14-17", "14-17 18-21", "b+"),
        ("09-11 14-16", "09-11 16-18", "ab"),
        ("09-11", "14-16", "a"),
        ("08-16", "08-10 10-16", "+a"),
        ("18-22 22-06", "21-05", "b"),
    ],
)
def test_a_time_continues_the_one_that_is_most_like_it(before, after, ids):
    times = identify_times(parse(after), parse(before, "ab"), [], lambda _: "+")
    assert "".join(time["time_id"] for time in times) == ids
