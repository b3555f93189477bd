"""Links to Amap's web map, which opens inside WeChat (https://lbs.amap.com/api/uri-api/summary)."""

from collections.abc import Mapping
from urllib.parse import quote, urlencode

from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.parsing.coordinates import to_gcj02


def map_url(address: str, point: Mapping[str, float] | None = None) -> str:
    """Link to a marker at ``point`` (WGS 84), or else to a search for the address.

    Amap offers the route from either. Returns "" if there is nothing to find.
    """
    if address == WITHHELD_ADDRESS:
        return ""
    if point:
        latitude, longitude = to_gcj02(point["latitude"], point["longitude"])
        query = {"position": f"{longitude},{latitude}", "name": address, "coordinate": "gaode"}
        return f"https://uri.amap.com/marker?{urlencode(query, safe=',', quote_via=quote)}"
    return f"https://uri.amap.com/search?keyword={quote(address, safe='')}" if address else ""
