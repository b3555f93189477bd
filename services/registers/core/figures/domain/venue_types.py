"""The types of venue (阵地). A type's key is the ``kind`` of its venues' fact rows."""

from typing import NamedTuple


class VenueType(NamedTuple):
    """A preset, or an office's own type with the ``id`` of its record."""

    zh: str
    en: str
    is_shelter: bool = False
    id: str | None = None
    is_retired: bool = False


PRESETS = {
    "women": VenueType("妇女之家", "Women's centre"),
    "children": VenueType("儿童之家", "Children's centre"),
    "station": VenueType("志愿服务站", "Service station"),
    "school": VenueType("家长学校", "Parenting school"),
    "rights": VenueType("妇女维权站", "Rights station"),
    "base": VenueType("巾帼示范基地", "Model base"),
    "shelter": VenueType("庇护所", "Shelter", is_shelter=True),
}
