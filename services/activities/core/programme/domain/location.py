"""Distance checks for check-in by location, in metres and WGS 84 degrees."""

from dataclasses import dataclass
from math import asin, cos, radians, sin, sqrt

from shared.refusal import Conflict

EARTH_RADIUS_METRES = 6_371_008.8


class LocationNotAllowed(Conflict):
    zh = "本活动不支持定位签到，请扫描现场二维码，或请负责人点名。"
    en = (
        "This activity does not allow check-in by location. Scan the QR code on site, "
        "or ask the organiser to check you in."
    )


class LocationTooVague(Conflict):
    zh = (
        "定位误差约{accuracy}米，超过允许的{limit}米。"
        "请打开精确定位、走到室外再试，或扫描现场二维码。"
    )
    en = (
        "Your location is only accurate to {accuracy} m and the limit is {limit} m. "
        "Turn on precise location and try again outdoors, or scan the QR code on site."
    )


class TooFarAway(Conflict):
    zh = "您距离活动地点约{distance}米，须在{radius}米以内才能签到。"
    en = "You are about {distance} m from the activity. You must be within {radius} m to check in."


@dataclass(frozen=True, slots=True)
class Point:
    latitude: float
    longitude: float


def distance_metres(origin: Point, destination: Point) -> float:
    """Return the great-circle distance by the haversine formula (error below 0.6%)."""
    half_latitude = radians(destination.latitude - origin.latitude) / 2
    half_longitude = radians(destination.longitude - origin.longitude) / 2
    cosines = cos(radians(origin.latitude)) * cos(radians(destination.latitude))
    haversine = sin(half_latitude) ** 2 + cosines * sin(half_longitude) ** 2
    return 2 * EARTH_RADIUS_METRES * asin(min(1.0, sqrt(haversine)))


def check_distance(
    phone: Point, accuracy: float, venue: Point, *, radius: float, max_error: float
) -> float:
    """Check that the phone is within ``radius`` plus ``accuracy`` metres; return the distance.

    Positions indoors can be 50 m off, so the reported accuracy is allowed for. It is limited to
    ``max_error`` metres, or a client could pass from anywhere by claiming a large error.

    Raises LocationTooVague, TooFarAway.
    """
    if accuracy > max_error:
        raise LocationTooVague(field="accuracy", accuracy=round(accuracy), limit=round(max_error))
    distance = distance_metres(phone, venue)
    if distance > radius + accuracy:
        raise TooFarAway(field="latitude", distance=round(distance), radius=round(radius))
    return distance
