"""The names of venue types (阵地), the rules for shelters, and coordinates."""

import re
import unicodedata
from collections.abc import Iterable, Sequence

from services.registers.core.figures.domain.venue_types import PRESETS, VenueType
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.refusal import Invalid

SYNONYMS = {
    "women": ("村妇女之家", "社区妇女之家", "妇女之家阵地", "Women's home"),
    "children": ("村儿童之家", "社区儿童之家", "留守儿童之家", "Children's home"),
    "station": ("巾帼志愿服务站", "志愿者服务站", "巾帼志愿者服务站", "志愿服务站点"),
    "school": ("村家长学校", "社区家长学校"),
    "rights": ("维权站", "维权服务站", "妇女儿童维权站"),
    "base": ("示范基地",),
    "shelter": ("庇护场所", "庇护中心", "庇护站"),
}
"""The presets' other names in imported lists."""
SHELTER_NAME = re.compile(r"庇护|shelter|\brefuge\b", re.IGNORECASE)
LOCATION_FIELDS = {"address": WITHHELD_ADDRESS, "point": "", "map": None, "radius": None}
"""The fields that locate a venue, with their values in a shelter."""
NO_ADDRESS = ("保密", "地址保密", "withheld", WITHHELD_ADDRESS)


class OpeningOutOfRange(Invalid):
    zh = "请填写1949年至今天的日期。"
    en = "Enter a date from 1949 to today."


class DayOutOfRange(Invalid):
    zh = "请填写{first:date}至今天的日期。"
    en = "Enter a date from {first:date} to today."


class VenueListed(Invalid):
    zh = "已登记过“{title}”（{address}）。如已停用，可在原记录上恢复；确是另一处的，请勾选此项。"
    en = (
        "“{title}” is already listed at “{address}”. Restore that record if it is out of use, or "
        "tick this box if this is another venue."
    )


class UnknownVenueType(Invalid):
    zh = "该组织没有这种阵地类型。请另选一种，或先在“阵地类型”中添加。"
    en = "This organisation has no such type. Choose another, or add it under Venue types."


class VenueTypeTaken(Invalid):
    zh = "已有“{name}”这一类型。如已停用，可将其恢复。"
    en = "The type “{name}” already exists. If it is retired, you can restore it."


class ShelterNotMarked(Invalid):
    zh = "从名称看，这是庇护场所。请勾选“属于庇护场所”，否则这类阵地的地址会被公开。"
    en = (
        "The name suggests a shelter. Tick this box, or the addresses of such venues would be "
        "public."
    )


class ShelterTypeFixed(Invalid):
    zh = "已保存的类型不能更改是否属于庇护场所。请新增一种类型，再把各阵地改为新类型。"
    en = (
        "You cannot change whether a saved type is a shelter. Add a new type, then give it to "
        "each venue."
    )


class ShelterNeedsCoordinator(Invalid):
    zh = "改为庇护场所或改回其他类型，须由妇联干部办理。"
    en = "Only a coordinator can turn a venue into a shelter, or back."


class ShelterUnconfirmed(Invalid):
    zh = "改为庇护场所，将删除该阵地及其所有活动的地址和坐标，不能恢复。确认请在此填写“保密”。"
    en = (
        "Making this a shelter erases its address and coordinates, also from all its activities, "
        "for good. To confirm, enter “withheld” here."
    )


class PublicAddressMissing(Invalid):
    zh = "这类阵地是公开的。请填写可以公开的地址，或将类型选为庇护所。"
    en = "Venues of this type are public. Enter a public address, or choose the type Shelter."


class OutsideCountry(Invalid):
    zh = "请填写中国境内的纬度和经度，例如 29.4501, 119.8902。"
    en = "Enter a latitude and longitude within China, like 29.4501, 119.8902."


def with_presets(defined: Iterable[VenueType]) -> dict[str, VenueType]:
    """Map the values of ``type`` to the types in use. Of namesakes, a shelter wins."""
    in_order = sorted(defined, key=lambda row: row.is_shelter)
    return PRESETS | {row.zh: row for row in in_order if not row.is_retired}


def check_type_name(name: str, others: Sequence[VenueType], *, is_shelter: bool) -> None:
    """Raise VenueTypeTaken or ShelterNotMarked."""
    names = [(row.zh, key, row.en, *SYNONYMS[key]) for key, row in PRESETS.items()]
    for labels in (*names, *((row.zh,) for row in others)):
        if _comparable(name) in map(_comparable, labels):
            raise VenueTypeTaken(field="title", name=labels[0])
    if SHELTER_NAME.search(name) and not is_shelter:
        raise ShelterNotMarked(field="is_shelter")


def _comparable(name: str) -> str:
    return "".join(unicodedata.normalize("NFKC", name).casefold().split())


_LATITUDES = (3.0, 54.0)
_LONGITUDES = (73.0, 136.0)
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
