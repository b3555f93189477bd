"""Venues (阵地) where activities are held: women's and children's centres, service stations.

A shelter stores a placeholder instead of its address. ``level`` is the level at which a venue is
recognised as a model. The module ``dates`` keeps the days from which each counts.

``point`` holds the coordinates as typed, and ``map`` says which map they came from, since Chinese
maps shift them.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import (
    OFFICE_RECORD,
    ORGANISATION_FIELD,
    publish_change,
    reopen_transition,
)
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.core.figures.domain.office_rows import venue_rows
from services.registers.core.figures.domain.venue_types import PRESETS, VenueType
from services.registers.core.figures.views.linked_activities import (
    ActivitiesAfterClosing,
    ActivitiesBeforeOpening,
    ActivitiesStillLinked,
    ActivitiesStillPlanned,
    find_held,
    find_linked,
    find_planned,
)
from services.registers.records.venues import domain, store
from services.registers.records.venues.cases import dates
from services.registers.records.venues.cases.types import type_options
from services.registers.records.venues.views import own_types, session_cells, venue_events
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    CaseView,
    Children,
    Dating,
    FormGroup,
    Layout,
    ListColumn,
    PageAction,
    Record,
    Transition,
)
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.contracts.activity_fields import WITHHELD_ADDRESS, is_withheld
from shared.imports.place_names import name_key
from shared.pages import t
from shared.parsing.coordinates import MAP_DESCRIPTION, MAPS, MapMissing, to_wgs84
from shared.security.auth import Identity
from shared.storage.mongo import Document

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
_CLOSING_DAY = CaseField(
    name="day",
    zh="停用日期",
    en="out of use from",
    kind="date",
    required=False,
    blank=None,
    about="By default today.",
)
_REOPENING_DAY = replace(
    _CLOSING_DAY,
    zh="恢复使用日期",
    en="in use again from",
    hint=("误点停用的，请填写停用的那一天。", "If it never closed, enter the day of its closing."),
)


def position_of(venue: Record) -> tuple[float, float]:
    """Return a venue's latitude and longitude in WGS 84. Raises OutsideCountry."""
    return to_wgs84(*domain.parse_coordinates(venue["point"]), venue.get("map"))


def _on_save(change: CaseChange) -> None:
    """Publish the venue's change and update its dates and fact rows. Raises OutsideCountry."""
    record = change.record
    location = None
    _apply_type(change)
    if record["point"]:
        before = change.before
        if not record.get("map") and before.get("point") == record["point"]:
            record["map"] = before.get("map")  # clients that omit the field must not move the venue
        latitude, longitude = position_of(record)
        location = {"latitude": latitude, "longitude": longitude, "radius": record["radius"]}
    publish_change(change, VENUES, address=record["address"], place=location)
    dates.update_dates(change)
    replace_fact_rows(change, venue_rows(record))


def _apply_type(change: CaseChange) -> None:
    """Check a newly chosen type, and keep a shelter's location out of the record and history."""
    record = change.record
    before = change.before
    context = change.context
    database = context.store.database
    path = context.store.replicas.path_of(record)
    is_shelter = was_shelter = is_withheld(before)
    if record["type"] != before.get("type"):
        chosen = _find_type(change, path)
        record["type_id"] = chosen.id
        is_shelter = chosen.is_shelter
    has_address = record["address"].strip().casefold() not in domain.NO_ADDRESS
    is_converted = bool(before) and is_shelter != was_shelter
    if is_converted and not change.by.reaches("coordinator", path):
        raise domain.ShelterNeedsCoordinator(field="type")
    if not is_shelter:
        if is_withheld(record) or (is_converted and not has_address):
            raise domain.PublicAddressMissing(field="address")
        return
    if is_converted:
        # Becoming a shelter erases the location for good. The user confirms that by typing 保密 or
        # "withheld" (NO_ADDRESS) as the address.
        if has_address:
            raise domain.ShelterUnconfirmed(field="address")
        store.erase_earlier_locations(database, record["_id"], change.session)
        # This edit's history entry stores the previous values, so remove the location there too.
        change.before = {**before, **domain.LOCATION_FIELDS}
    # This replaces the address with the placeholder, and clears the point, map and radius.
    record |= domain.LOCATION_FIELDS


def _find_type(change: CaseChange, path: str) -> VenueType:
    """Return a built-in type, or one that an office defined. Raises UnknownVenueType."""
    if (value := change.record["type"]) in PRESETS:
        return PRESETS[value]
    store.lock_types(change.context.store.database, change.session)
    if chosen := domain.with_presets(own_types(path, change.context, change.session)).get(value):
        return chosen
    raise domain.UnknownVenueType(field="type")


def _detail_actions(record: Record, context: Context) -> list[PageAction]:
    if is_withheld(record) or record["status"] == "void":
        return []
    key = record["_id"]
    sign = t("打印门口二维码", "Print entrance sign")
    return [
        PageAction(t("查看公开页面", "View public page"), f"/places/{key}"),
        PageAction(sign, f"/desk/places/{key}/door", "qr-code", is_primary=True),
    ]


VENUES = CaseType(
    "place",
    ("阵地", "Venues"),
    "places",
    noun=("阵地", "venue"),
    fields=(
        CaseField(name="title", zh="名称", en="name", minimum=1, maximum=100),
        CaseField(
            name="type",
            zh="类型",
            en="type",
            kind="choice",
            choices={key: (row.zh, row.en) for key, row in PRESETS.items()},
            has_own_choices=True,
            options=type_options,
            about="A preset, or the title of one of GET /api/v1/venue-types.",
        ),
        ORGANISATION_FIELD,
        CaseField(
            name="address",
            zh="地址",
            en="address",
            minimum=1,
            maximum=200,
            hint=(
                "庇护场所填“保密”，系统不保存其地址和坐标。",
                "For a shelter, enter “withheld”. Its address and coordinates are not stored.",
            ),
            about="A shelter's is discarded. To turn a venue into a shelter, send “withheld”.",
        ),
        CaseField(
            name="opened_on",
            zh="阵地建成日期",  # offices have added their own field 建成日期, which must stay valid
            en="opened on",
            kind="date",
            approximate=True,
            required=False,
            blank=None,
            hint=(
                "可只填年份。不填的不计为新建。",
                "A year is enough. Without a date, the venue does not count as new.",
            ),
        ),
        CaseField(
            name="rooms",
            zh="场地",
            en="premises",
            required=False,
            maximum=200,
            hint=("例如：活动室60平方米、图书室。", "For example, 60 m² hall, library."),
        ),
        CaseField(name="hours", zh="开放时间", en="opening hours", required=False, maximum=100),
        CaseField(
            name="keeper_id",
            zh="负责人",
            en="person in charge",
            kind="person",
            required=False,
            blank=None,
        ),
        CaseField(
            name="keeper_since",
            zh="负责人接任日期",
            en="in charge since",
            kind="date",
            approximate=True,
            required=False,
            blank=None,
            hint=(
                "更换负责人时填写，可只填年份。不填的从当天算起，往年台账仍显示原负责人。",
                "A year is enough. If blank, a new person counts from today.",
            ),
        ),
        CaseField(
            name="point",
            zh="纬度和经度",
            en="latitude and longitude",
            required=False,
            maximum=40,
            hint=("例如 29.4501, 119.8902", "For example, 29.4501, 119.8902"),
        ),
        CaseField(
            name="map",
            zh="坐标来源",
            en="source of the coordinates",
            kind="choice",
            choices=MAPS,
            required=False,
            blank=None,
            qualifies="point",
            missing_error=MapMissing,
            about=MAP_DESCRIPTION,
            hint=(
                "填了经纬度的，请选择它是从哪个地图上查到的。",
                "If you entered coordinates, choose the map that they came from.",
            ),
        ),
        CaseField(
            name="radius",
            zh="签到范围（米）",
            en="check-in radius (metres)",
            kind="number",
            minimum=20,
            maximum=2000,
            required=False,
            blank=None,
        ),
        CaseField(
            name="level",
            zh="示范级别",
            en="model venue level",
            kind="choice",
            required=False,
            blank=None,
            choices={
                "county": ("县级示范", "County"),
                "city": ("市级示范", "City"),
                "province": ("省级示范", "Province"),
            },
        ),
        CaseField(
            name="model_on",
            zh="示范认定日期",
            en="recognised as a model on",
            kind="date",
            approximate=True,
            required=False,
            blank=None,
            hint=(
                "可只填年份。不填的，新登记时按建成日期，以后改级别时按当天。",
                "A year is enough. If blank: a new venue's opening, or the day of a later change.",
            ),
        ),
        CaseField(
            name="until",
            zh="示范有效期至",
            en="model status valid until",
            kind="date",
            required=False,
            blank=None,
        ),
        *(
            CaseField(name=name, zh=zh, en=en, kind="yes", required=False, blank=False)
            for name, (zh, en) in STANDARD.items()
        ),
    ),
    dating=Dating(
        ("address", "rooms", "hours", "keeper_id", *STANDARD, CUSTOM_VALUES),
        own_dates={"keeper_id": "keeper_since"},
        last_day=lambda venue: venue.get("left_on"),
    ),
    states={
        "open": ("使用中", "In use"),
        "done": ("已停用", "Out of use"),
        "void": ("已作废", "Voided"),
    },
    layout=Layout(
        columns=(
            ListColumn("title", note="address"),
            "type",
            "organisation_id",
            "keeper_id",
            ListColumn("level", ("示范级别", "Model level")),
            ListColumn(
                "sessions",
                ("近一年场次", "Sessions in the past year"),
                load=session_cells,
                is_number=True,
            ),
            "status",
        ),
        badges=("type",),
        subtitle=("organisation_id",),
        omitted=("title", "map", *STANDARD),
        timeline=venue_events,
        form_groups=(
            FormGroup(
                ("场地、开放时间和负责人", "Premises, hours and contact"),
                ("rooms", "hours", "keeper_id", "keeper_since"),
            ),
            FormGroup(("地图位置", "Map position"), ("point", "map", "radius")),
            FormGroup(
                ("示范级别和建设标准", "Recognition as a model venue"),
                ("level", "model_on", "until", *STANDARD),
            ),
        ),
    ),
    transitions=(
        Transition(
            "leave",
            "停用",
            "Mark as out of use",
            target="done",
            role="organiser",
            inputs=(_CLOSING_DAY,),
            defaults=dates.propose_closing,
            on_apply=dates.date_closing,
        ),
        Transition("void", "作废", "Void this entry", target="void", role="organiser"),
        replace(
            reopen_transition(),
            inputs=(_REOPENING_DAY,),
            defaults=dates.propose_reopening,
            on_apply=dates.date_reopening,
        ),
    ),
    children=(
        Children(
            find_held,
            ActivitiesBeforeOpening,
            fits=dates.is_after_opening,
            depends_on=("opened_on",),
        ),
        Children(
            find_held, ActivitiesAfterClosing, fits=dates.is_before_closing, depends_on=("left_on",)
        ),
        Children(find_planned, ActivitiesStillPlanned, named_before=("leave",)),
        Children(find_linked, ActivitiesStillLinked, named_before=("void",)),
    ),
    on_save=_on_save,
    detail_actions=_detail_actions,
    **OFFICE_RECORD,
    description=(
        "登记妇女之家等活动阵地，发布活动时可直接选用。",
        "List women's centres and other venues, so that organisers can choose them for activities.",
    ),
)


def list_open_venues(context: Context) -> list[CaseView]:
    """List the open venues except shelters. The public may see only some of their fields."""
    where = {"status": VENUES.initial_state, "address": {"$ne": WITHHELD_ADDRESS}}
    return list(CaseRepository(VENUES, context).iterate(where, by=SYSTEM))


def iter_venues(context: Context, organisation_ids: Iterable[str]) -> Iterator[Document]:
    where = {"organisation_id": {"$in": list(organisation_ids)}}
    return CaseRepository(VENUES, context).iterate(where, by=SYSTEM)


def find_same_venue(values: Record, by: Identity, context: Context) -> CaseView | None:
    """Return a venue of this name and address in the organisation, or one above or below it."""
    replicas = context.store.replicas
    path = replicas.known_organisation(values["organisation_id"], "organisation_id")["path"]
    address = name_key(values["address"])
    for venue in CaseRepository(VENUES, context).iterate({"title": values["title"]}, by=by):
        home = replicas.successor_path(venue)
        is_near = home.startswith(path) or path.startswith(home)
        is_same_address = is_withheld(venue) or name_key(venue["address"]) == address
        if is_near and is_same_address and venue["status"] != "void":
            return venue
    return None
