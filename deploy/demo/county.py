"""The demo's fictional county: its federation, twelve towns, their villages and a workplace.

The names are invented. The district code is real (GB/T 2260) because codes are validated; town and
village codes extend it.
"""

from dataclasses import dataclass

COUNTY_CODE = "330624"
DISTRICTS = ("330624", "330602", "330603", "330604", "330681", "330683")
COUNTY = "溪南县妇联"
UNIT = "溪南县人民医院妇委会"

_TOWNS = (
    "双溪", "白石", "青山", "兰口", "柳岸", "石桥",
    "枫林", "云顶", "长塘", "南湖", "古井", "新安",
)  # fmt: skip
_VILLAGES = ("上村", "下村", "桥头", "东山", "西洲", "新民", "和平", "红旗")


@dataclass(frozen=True, slots=True)
class Town:
    """A town and its villages, each as (name, code)."""

    name: str
    code: str
    villages: tuple[tuple[str, str], ...]


def towns(villages: int = 5) -> list[Town]:
    """Return the county's twelve towns."""
    county_towns = []
    for number, name in enumerate(_TOWNS, 1):
        code = f"{COUNTY_CODE}{100 + number}"
        town_villages = tuple(
            (f"{name}镇{village}村妇联", f"{code}{200 + index}")
            for index, village in enumerate(_VILLAGES[:villages], 1)
        )
        county_towns.append(Town(f"{name}镇", code, town_villages))
    return county_towns
