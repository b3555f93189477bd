"""Convert coordinates from Chinese maps to WGS 84, which phones report and we store.

Amap and Tencent Maps use GCJ-02, Baidu Maps uses BD-09. Read as WGS 84, their points are hundreds
of metres off, and the numbers alone do not reveal which system they are in.
"""

import prcoords

from shared.fields import Words
from shared.refusal import Invalid

MAPS: dict[str, Words] = {
    "gcj02": ("高德地图、腾讯地图", "Amap or Tencent Maps"),
    "bd09": ("百度地图", "Baidu Maps"),
    "wgs84": ("手机定位、GPS、天地图", "Phone position, GPS or Tianditu"),
}
MAP_DESCRIPTION = "Coordinate system: gcj02 (Amap, Tencent), bd09 (Baidu) or, if omitted, wgs84."
_CONVERTERS = {"gcj02": prcoords.gcj_wgs_bored, "bd09": prcoords.bd_wgs_bored}


class MapMissing(Invalid):
    zh = "请选择坐标来自哪个地图：同一地点在不同地图上的坐标相差数百米。"
    en = "Choose the map these coordinates came from: maps differ by hundreds of metres."


def to_wgs84(latitude: float, longitude: float, system: str | None) -> tuple[float, float]:
    """Return latitude and longitude in WGS 84. Maps apply no offset far outside China."""
    point = prcoords.Coords(latitude, longitude)
    if system not in _CONVERTERS or not prcoords.sanity_in_china_p(point):
        return latitude, longitude
    converted = _CONVERTERS[system](point)
    return round(converted.lat, 6), round(converted.lon, 6)


def to_gcj02(latitude: float, longitude: float) -> tuple[float, float]:
    """Return a stored point's latitude and longitude as Amap and Tencent Maps expect them."""
    point = prcoords.Coords(latitude, longitude)
    if not prcoords.sanity_in_china_p(point):
        return latitude, longitude
    converted = prcoords.wgs_gcj(point)
    return round(converted.lat, 6), round(converted.lon, 6)
