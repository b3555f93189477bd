"""Create the example's venues, and the kiosk at the one where a shift is under way."""

from collections.abc import Iterable
from typing import NamedTuple

from deploy.example.county import COUNTY, ORGANISERS, STONE, TOWN, WILLOW
from deploy.example.programme import DROP_IN_CENTRE, DUTY_CENTRE
from deploy.example.state import ExampleCounty
from shared.json_types import JsonDict
from shared.pages.tour_accounts import TourKiosk


class Venue(NamedTuple):
    """A venue. ``unit`` owns it, and the organiser of ``run_by`` is in charge."""

    title: str
    type: str
    unit: str
    run_by: str
    address: str
    hours: str
    level: str | None = None
    point: str = ""


_WEEKDAYS = "工作日 8:30-17:00"
_MOST_DAYS = "周二至周日 8:30–17:00"
VENUES = (
    Venue(
        "青禾村儿童之家",
        "children",
        "青禾村妇联",
        TOWN,
        "青禾镇青禾村文化路12号",
        _MOST_DAYS,
        "city",
        "29.9971, 120.4763",
    ),
    Venue("柯桥区妇女之家", "women", COUNTY, COUNTY, "柯桥区和美路66号", _WEEKDAYS, "province"),
    Venue("青禾镇妇女之家", "women", TOWN, TOWN, "青禾镇府前街8号", _WEEKDAYS, "county"),
    Venue(DROP_IN_CENTRE, "station", TOWN, TOWN, "青禾镇车站路3号", "全天开放"),
    Venue("白石镇文化礼堂", "school", STONE, STONE, "白石镇中心街21号", _MOST_DAYS),
    Venue(DUTY_CENTRE, "women", WILLOW, WILLOW, "柳岸镇沿河路16号", _WEEKDAYS),
    Venue("长塘村儿童之家", "children", "长塘村妇联", WILLOW, "柳岸镇长塘村5号", _MOST_DAYS),
)
_STANDARD = ("sign", "room", "equipped", "posted", "regular")
_MODEL_STANDARD = ("rules", "filed")


def create_venues(example: ExampleCounty) -> None:
    for venue in VENUES:
        body = venue._asdict()
        body["organisation_id"] = example.organisations[body.pop("unit")]
        body["keeper_id"] = example.users[ORGANISERS[body.pop("run_by")]].volunteer_id
        body |= dict.fromkeys(_STANDARD, True) | dict.fromkeys(_MODEL_STANDARD, bool(venue.level))
        body |= {"model_on": str(example.clock.now().year)} if venue.level else {}
        body |= {"radius": 100} if venue.point else {}
        example.venues[venue.title] = example.coordinator.post("places", body)["place_id"]


def set_up_kiosk(example: ExampleCounty, shift: JsonDict, names: Iterable[str]) -> TourKiosk:
    """Pair a kiosk at the shift's venue, and issue kiosk codes to the named volunteers."""
    body = {"place_id": example.venues[DROP_IN_CENTRE], "name": "门口平板"}
    pairing = {"pairing_code": example.organiser.post("kiosks", body)["pairing_code"]}
    token = example.api.visitor.post("kiosks/pairings", pairing)["token"]
    codes = {
        name: example.coordinator.post(f"kiosks/codes/{example.users[name].volunteer_id}")["code"]
        for name in names
    }
    return TourKiosk(token, codes, shift["end"])
