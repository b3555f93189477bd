"""Coordinates from Chinese maps are converted to WGS 84."""

import pytest

from shared.parsing.coordinates import to_wgs84


@pytest.mark.parametrize(
    ("system", "point"),
    [
        ("gcj02", (39.916404, 116.410244)),
        ("bd09", (39.922700, 116.416627)),
        ("wgs84", (39.915, 116.404)),
    ],
)
def test_each_maps_coordinates_of_one_spot_convert_to_the_same_point(system, point):
    assert to_wgs84(*point, system) == pytest.approx((39.915, 116.404), abs=1e-5)


def test_a_point_abroad_is_unchanged():
    assert to_wgs84(48.8584, 2.2945, "bd09") == (48.8584, 2.2945)
