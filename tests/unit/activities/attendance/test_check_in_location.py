"""Check-in by location needs an accurate position within the activity's radius."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.activities.core.programme.domain.location import (
    LocationTooVague,
    Point,
    TooFarAway,
    check_distance,
    distance_metres,
)

SQUARE = Point(38.0, 114.5)
POINTS = st.builds(Point, st.floats(-90, 90), st.floats(-180, 180))


def north(metres: float) -> Point:
    return Point(SQUARE.latitude + metres / 111_195.0, SQUARE.longitude)


@given(POINTS, POINTS)
def test_distance_is_symmetric_and_at_most_half_the_equator(point: Point, other: Point) -> None:
    distance = distance_metres(point, other)
    assert 0 <= distance <= 20_016_000
    assert distance == pytest.approx(distance_metres(other, point), abs=1e-3)


def test_distance_matches_known_values() -> None:
    beijing, shanghai = Point(39.9042, 116.4074), Point(31.2304, 121.4737)
    assert distance_metres(beijing, shanghai) == pytest.approx(1_067_000, rel=0.006)
    assert distance_metres(SQUARE, north(500)) == pytest.approx(500, abs=1)
    assert distance_metres(Point(0, 179.9995), Point(0, -179.9995)) == pytest.approx(111, abs=1)


@pytest.mark.parametrize(("away", "accuracy"), [(0, 0), (199, 0), (240, 50), (299, 100)])
def test_position_within_radius_plus_accuracy_is_accepted(away: float, accuracy: float) -> None:
    distance = check_distance(north(away), accuracy, SQUARE, radius=200, max_error=100)
    assert distance == pytest.approx(away, abs=0.5)


@pytest.mark.parametrize(("away", "accuracy"), [(202, 0), (252, 50), (5_000, 100)])
def test_position_outside_the_radius_is_refused(away: float, accuracy: float) -> None:
    with pytest.raises(TooFarAway) as refusal:
        check_distance(north(away), accuracy, SQUARE, radius=200, max_error=100)
    assert str(round(away)) in refusal.value.text("zh")


def test_inaccurate_position_is_refused() -> None:
    with pytest.raises(LocationTooVague):
        check_distance(north(5_000), 10_000, SQUARE, radius=200, max_error=100)
