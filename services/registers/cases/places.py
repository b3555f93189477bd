"""Venues (阵地) where activities are held: women's homes, children's homes, service stations.

A venue is a permanent activity site, such as a women's centre; code and URLs call it a place. The
shared case framework builds the forms, pages and API from the ``Kind`` declared here. A case is one
such record, a ``Step`` is a status transition, and ``then`` runs on every save. ``more`` supplies
extra labelled rows (``Fact``) for the detail page.
"""

from services.registers.cases.common import (
    KIND_DEFAULTS,
    ORGANISATION_FIELD,
    ORGANISER_STEP,
    publish_change,
    reopen_step,
)
from services.registers.cases.counting import replace_fact_rows
from services.registers.context import Context
from services.registers.domain.figures import period_of
from services.registers.domain.lines.cases import place_rows
from services.registers.domain.places import parse_coordinates
from services.registers.views.places import USAGE_FIGURES, venue_usage
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.shown import Fact
from shared.coordinates import MAP_DESCRIPTION, MAPS, MapMissing, to_wgs84
from shared.pages import t
from shared.pages.words import on_day

STANDARD = {
    "sign": ("有标识牌", "has an entrance sign"),
    "room": ("有固定场所", "has dedicated premises"),
    "equipped": ("有图书、玩具、桌椅", "has books, toys and furniture"),
    "posted": ("开放时间和负责人上墙", "displays opening hours and contact"),
    "rules": ("有管理制度", "has management rules"),
    "regular": ("定期开展活动", "holds regular activities"),
    "filed": ("有活动档案", "keeps activity records"),
}
"""The usual criteria of the venue standard (建设标准). Offices add others as custom yes/no fields.
"""


def position_of(place: Record) -> tuple[float, float]:
    """Return a place's latitude and longitude in WGS 84. Raises OutsideCountry."""
    return to_wgs84(*parse_coordinates(place["point"]), place.get("map"))


def _on_save(case: Case) -> None:
    """Publish the venue's change and update its dates and fact rows. Raises OutsideCountry."""
    record, place = case.record, None
    if record["point"]:
        before = case.rows.find(record["_id"], case.session) or {}
        if not record.get("map") and before.get("point") == record["point"]:
            record["map"] = before.get("map")  # clients that omit the field must not move the place
        latitude, longitude = position_of(record)
        place = {"latitude": latitude, "longitude": longitude, "radius": record["radius"]}
    publish_change(case, PLACES, address=record["address"], place=place)
    _update_dates(case)
    replace_fact_rows(case, place_rows(record))


def _update_dates(case: Case) -> None:
    """Record when the venue opened, closed and became a model venue, for the statistics."""
    record, today = case.record, case.today.isoformat()
    record.setdefault("since", today)
    if record["status"] == "done":
        record.setdefault("left_on", today)
    else:
        record.pop("left_on", None)
    if record["level"] != record.get("model_of"):
        record |= {"model_of": record["level"], "model_since": today}


def _detail_rows(record: Record, context: Context) -> list[Fact]:
    """Return detail rows for this year's usage, the last activity, the public page and QR sign."""
    key, year = record["_id"], context.today.year
    last = context.store.lines.last_days([key]).get(key)
    usage = venue_usage([key], period_of(year), context=context)[key]
    return [
        *(
            Fact(
                t(f"{year}年{target.zh}", f"{target.en} in {year}".capitalize()), f"{usage[name]:,}"
            )
            for name, target in USAGE_FIGURES.items()
        ),
        Fact(
            t("已安排到", "Scheduled until")
            if last and last > context.today.isoformat()
            else t("最近一次活动", "Last activity"),
            on_day(last) if last else t("暂无", "None yet"),
        ),
        Fact(t("公开页面", "Public page"), t("查看", "View page"), f"/places/{key}"),
        Fact(t("门口二维码", "Entrance QR code"), t("打印", "Print"), f"/desk/places/{key}/door"),
    ]


PLACES = Kind(
    "place",
    ("阵地", "Venues"),
    "places",
    noun=("阵地", "venue"),
    fields=(
        Field(name="title", zh="名称", en="name", least=1, most=100),
        Field(
            name="type",
            zh="类型",
            en="type",
            kind="choice",
            choices={
                "women": ("妇女之家", "Women's home"),
                "children": ("儿童之家", "Children's home"),
                "station": ("志愿服务站", "Service station"),
                "school": ("家长学校", "Parenting school"),
            },
        ),
        ORGANISATION_FIELD,
        Field(name="address", zh="地址", en="address", least=1, most=200),
        Field(
            name="rooms",
            zh="场地",
            en="premises",
            needed=False,
            most=200,
            hint=("例如：活动室60平方米、图书室。", "For example, 60 m² hall, library."),
        ),
        Field(name="hours", zh="开放时间", en="opening hours", needed=False, most=100),
        Field(
            name="keeper_id",
            zh="负责人",
            en="person in charge",
            kind="person",
            needed=False,
            blank=None,
        ),
        Field(
            name="point",
            zh="纬度和经度",
            en="latitude and longitude",
            needed=False,
            most=40,
            hint=("例如 29.4501, 119.8902", "For example, 29.4501, 119.8902"),
        ),
        Field(
            name="map",
            zh="坐标来源",
            en="source of the coordinates",
            kind="choice",
            choices=MAPS,
            needed=False,
            blank=None,
            qualifies="point",
            missing=MapMissing,
            about=MAP_DESCRIPTION,
            hint=("填写了坐标时必选。", "Required if you enter coordinates."),
        ),
        Field(
            name="radius",
            zh="签到范围（米）",
            en="check-in radius (metres)",
            kind="number",
            least=20,
            most=2000,
            needed=False,
            blank=None,
        ),
        Field(
            name="level",
            zh="示范级别",
            en="model venue level",
            kind="choice",
            needed=False,
            blank=None,
            choices={
                "county": ("县级示范", "County"),
                "city": ("市级示范", "City"),
                "province": ("省级示范", "Province"),
            },
        ),
        Field(
            name="until",
            zh="示范有效期至",
            en="model status valid until",
            kind="date",
            needed=False,
            blank=None,
        ),
        *(
            Field(name=name, zh=zh, en=en, kind="yes", needed=False, blank=False)
            for name, (zh, en) in STANDARD.items()
        ),
    ),
    states={"open": ("使用中", "In use"), "done": ("已停用", "Out of use")},
    steps=(
        Step("leave", "停用", "Mark as out of use", to="done", **ORGANISER_STEP),
        reopen_step(since=("done",)),
    ),
    then=_on_save,
    more=_detail_rows,
    **KIND_DEFAULTS,
)
