"""Parse the coordinates of a venue (阵地)."""

import re

from shared.refusal import Invalid


class OutsideCountry(Invalid):
    """Raised when coordinates are malformed or outside China."""

    zh = "请填写中国境内的纬度和经度，例如 29.4501, 119.8902。"
    en = "Enter a latitude and longitude within China, like 29.4501, 119.8902."


_LATITUDES, _LONGITUDES = (3.0, 54.0), (73.0, 136.0)
_DEGREES = re.compile(r"\s*(\d{1,3}(?:\.\d{1,9})?)\s*[,，;\s]\s*(\d{1,3}(?:\.\d{1,9})?)\s*")


def parse_coordinates(text: str) -> tuple[float, float]:
    """Parse latitude and longitude in either order; their ranges do not overlap in China.

    Raises OutsideCountry.
    """
    if match := _DEGREES.fullmatch(text):
        latitude, longitude = sorted(float(degrees) for degrees in match.groups())
        if _within(latitude, _LATITUDES) and _within(longitude, _LONGITUDES):
            return latitude, longitude
    raise OutsideCountry(field="point")


def _within(degrees: float, bounds: tuple[float, float]) -> bool:
    return bounds[0] <= degrees <= bounds[1]
