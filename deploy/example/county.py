"""The example's fictional organisations, volunteers, teams, honours and rewards.

The activities are in ``programme.py``. The city, the district, the first town and village and the
four initial accounts come from ``deploy/first_people.py``.
"""

from typing import NamedTuple

DISTRICT = "330603"
COUNTY = "柯桥区妇联"
TOWN = "青禾镇妇联"
STONE = "白石镇妇联"
WILLOW = "柳岸镇妇联"
HOSPITAL = "柯桥区人民医院妇委会"
CADRE = "叶淑芬"
"""The only cadre of ``WILLOW``. Her volunteers have no accounts: she enters everything for them."""
CADRE_PHONE = "13805750005"


class Unit(NamedTuple):
    """An organisation; ``parent`` is another one's name."""

    name: str
    level: str
    parent: str
    code: str | None


UNITS = (
    Unit("桥头村妇联", "village", TOWN, "330603100201"),
    Unit("溪南村妇联", "village", TOWN, "330603100202"),
    Unit(STONE, "town", COUNTY, "330603101"),
    Unit("石桥村妇联", "village", STONE, "330603101200"),
    Unit("古井村妇联", "village", STONE, "330603101201"),
    Unit(WILLOW, "town", COUNTY, "330603102"),
    Unit("长塘村妇联", "village", WILLOW, "330603102200"),
    Unit("南湖村妇联", "village", WILLOW, "330603102201"),
    Unit(HOSPITAL, "unit", COUNTY, None),
)
BRANCHES = (TOWN, STONE, WILLOW, HOSPITAL)
"""The organisations directly under the county."""
_FIRST_VILLAGE = "青禾村妇联"  # of TOWN


class Resident(NamedTuple):
    """A volunteer; ``home`` is an organisation's name."""

    name: str
    sex: str
    born: str
    home: str


_F = "female"
_M = "male"
REGULARS = (
    # The Saturday children's club volunteers, together with 王小梅.
    Resident("沈玉兰", _F, "1962-04-17", "桥头村妇联"),
    Resident("陈丽华", _F, "1965-09-02", "青禾村妇联"),
    Resident("俞春燕", _F, "1974-03-21", "溪南村妇联"),
    Resident("许文静", _F, "1995-11-08", "桥头村妇联"),
    # All others take turns.
    Resident("王佩芬", _F, "1966-07-30", "石桥村妇联"),
    Resident(CADRE, _F, "1967-01-12", "长塘村妇联"),
    Resident("胡美娟", _F, "1970-10-05", "青禾村妇联"),
    Resident("徐爱珍", _F, "1958-06-19", "溪南村妇联"),
    Resident("章国强", _M, "1959-02-26", "桥头村妇联"),
    Resident("孙晓燕", _F, "1990-08-14", "青禾村妇联"),
    Resident("宋建芬", _F, "1968-12-01", "溪南村妇联"),
    Resident("金彩凤", _F, "1963-05-23", "桥头村妇联"),
    Resident("何雨欣", _F, "2001-03-15", "青禾村妇联"),
    Resident("董志明", _M, "1972-09-28", "溪南村妇联"),
    Resident("傅雪梅", _F, "1979-01-06", "青禾村妇联"),
    Resident("鲁桂芳", _F, "1957-11-11", "桥头村妇联"),
    Resident("郑海燕", _F, "1983-04-09", "石桥村妇联"),
    Resident("蒋秀珍", _F, "1960-08-22", "古井村妇联"),
    Resident("冯伟", _M, "1985-06-03", "石桥村妇联"),
    Resident("余素琴", _F, "1964-02-14", "古井村妇联"),
    Resident("潘婷婷", _F, "1996-10-27", "石桥村妇联"),
    Resident("杜月英", _F, "1959-07-07", "古井村妇联"),
    Resident("戴丽萍", _F, "1971-12-18", "石桥村妇联"),
    Resident("钟建国", _M, "1956-03-31", "古井村妇联"),
    Resident("任佳怡", _F, "2003-05-20", "石桥村妇联"),
    Resident("姜红霞", _F, "1969-09-16", "古井村妇联"),
    Resident("吕巧云", _F, "1961-01-25", "南湖村妇联"),
    Resident("丁晓东", _M, "1988-08-08", "长塘村妇联"),
    Resident("魏红梅", _F, "1973-04-30", "南湖村妇联"),
    Resident("范美玲", _F, "1976-11-19", "长塘村妇联"),
    Resident("石慧敏", _F, "1991-02-03", "南湖村妇联"),
    Resident("姚阿凤", _F, "1955-06-12", "长塘村妇联"),
    Resident("邵琳", _F, "1998-09-09", "南湖村妇联"),
    Resident("汪志芳", _F, "1965-10-24", "长塘村妇联"),
    Resident("欧阳雯", _F, "1987-07-17", "南湖村妇联"),
    Resident("韩洁", _F, "1984-12-05", HOSPITAL),
    Resident("谢婉清", _F, "1992-05-28", HOSPITAL),
    Resident("曹俊", _M, "1981-03-13", HOSPITAL),
    Resident("顾晓雯", _F, "1994-01-22", HOSPITAL),
    Resident("石榴花", _F, "1977-08-29", HOSPITAL),
)
_ONE_TIME = (
    Resident("周秀英", _F, "1961-03-08", "青禾村妇联"),
    Resident("李小红", _F, "1982-07-21", "石桥村妇联"),
    Resident("吴丹", _F, "1993-10-11", "长塘村妇联"),
    Resident("赵国平", _M, "1964-05-02", "溪南村妇联"),
    Resident("钱雅芳", _F, "1975-12-26", "古井村妇联"),
    Resident("朱梦瑶", _F, "2000-04-18", "南湖村妇联"),
    Resident("马玉珠", _F, "1958-09-13", "桥头村妇联"),
    Resident("罗晓峰", _M, "1986-01-29", "石桥村妇联"),
    Resident("梁静", _F, "1989-06-07", "长塘村妇联"),
    Resident("施惠芳", _F, "1967-08-16", "青禾村妇联"),
    Resident("夏雨婷", _F, "1999-02-22", "古井村妇联"),
    Resident("方爱娟", _F, "1972-11-04", "南湖村妇联"),
    Resident("毛建华", _M, "1960-10-19", "桥头村妇联"),
    Resident("倪春花", _F, "1963-04-25", "石桥村妇联"),
    Resident("袁媛", _F, "1994-09-30", "溪南村妇联"),
    Resident("祝水娟", _F, "1970-01-17", "长塘村妇联"),
    Resident("骆佳琪", _F, "2002-07-09", "青禾村妇联"),
    Resident("童亚萍", _F, "1978-03-27", "古井村妇联"),
)
ONE_TIME_NAMES = tuple(resident.name for resident in _ONE_TIME)
"""The volunteers who came once and did not return."""
ON_DUTY = (
    Resident("裘文娟", _F, "1962-10-09", "长塘村妇联"),
    Resident("寿月芳", _F, "1966-03-02", "南湖村妇联"),
    Resident("茅丽君", _F, "1971-07-25", "长塘村妇联"),
)
"""The volunteers who serve only at the standing duty, each on her own weekday."""
_TOWN_CADRE = Resident("屠惠琴", _F, "1973-06-21", "青禾村妇联")
RESIDENTS = (*REGULARS, *_ONE_TIME, *ON_DUTY, _TOWN_CADRE)
FORMER = Resident("陆雅琴", _F, "1969-05-18", "桥头村妇联")
"""A volunteer who last served years ago, and who has two profiles."""
ORGANISERS = {
    COUNTY: "coordinator",
    TOWN: "organiser",
    STONE: "王佩芬",
    WILLOW: CADRE,
    HOSPITAL: "coordinator",
}
"""Each organisation's organiser; initial accounts are named by role."""
OTHER_CADRES = {TOWN: _TOWN_CADRE.name, STONE: ORGANISERS[STONE]}
"""The coordinators of the towns other than ``WILLOW``."""


class Team(NamedTuple):
    """A team with its leader and members; initial accounts are named by role."""

    name: str
    unit: str
    leader: str
    members: tuple[str, ...]


TEAMS = (
    Team(
        "青禾巾帼志愿服务队",
        TOWN,
        "organiser",
        ("volunteer", "沈玉兰", "俞春燕", "胡美娟", "孙晓燕", "董志明"),
    ),
    Team("白石邻里守望服务队", STONE, "王佩芬", ("郑海燕", "冯伟", "余素琴", "杜月英", "钟建国")),
    Team("柳岸儿童陪伴服务队", WILLOW, CADRE, ("吕巧云", "魏红梅", "石慧敏", "邵琳")),
    Team("巾帼医疗服务队", HOSPITAL, "韩洁", ("谢婉清", "曹俊", "顾晓雯")),
)


class Honour(NamedTuple):
    """An honour that the county gave."""

    days_ago: int
    title: str
    holder: str


HONOURS = (
    Honour(70, "优秀服务队队长", CADRE),
    Honour(49, "最美巾帼志愿者", "余素琴"),
    Honour(30, "助老服务之星", "胡美娟"),
    Honour(9, "季度优秀志愿者", "volunteer"),
    Honour(9, "季度优秀志愿者", "沈玉兰"),
)


class Training(NamedTuple):
    """A training session that the county recorded."""

    days_ago: int
    title: str
    content: str
    minutes: int
    participants: tuple[str, ...]


TRAININGS = (
    Training(78, "儿童保护须知", "识别风险，及时报告。", 120, ("许文静", "石慧敏")),
    Training(44, "入户走访技巧", "学会倾听，保护隐私。", 90, ("杜月英", "吕巧云", "魏红梅")),
    Training(12, "新志愿者岗前培训", "服务礼仪和安全须知。", 60, ("何雨欣", "任佳怡")),
)
SIGNATORIES = {"responsible": "周敏", "handler": "何静", "contact": "0575-82012338"}
"""The signatories of the county's certificates."""
CONTACT = "0575-82012338"
"""The office's phone number, which the sign-in page shows."""
OFFERS = (
    {"title": "晴雨伞", "place": "柯桥区妇女之家", "minutes": 600, "stock": 20},
    {"title": "妇女之家瑜伽课五次", "place": "柯桥区妇女之家", "minutes": 1_200, "stock": 12},
)

REPORTED = {"screened": 1286}
"""Indicators that the coordinator enters by hand."""

SUGGESTIONS = {
    "administrator": "在“今日”中确认一条新的计时规则。",
    "coordinator": "在“今日”中处理待办事项，在“排班”中补齐缺人的场次，再看“统计报送 > 工作概况”。",
    "organiser": "在“今日”中打开正在进行的场次，查看签到码和到场人员。",
    "cadre": "在“今日”中确认上月的值班出勤，再到“排班”中排好下月的值班。",
    "volunteer": "在首页点“开始导览”，再到“我的时长”查看时长和星级。",
}
"""The first steps to try with each printed account."""


def list_members(branch: str) -> set[str]:
    """Return the names of the volunteers whose home is the branch or one of its villages."""
    homes = {branch, *(unit.name for unit in UNITS if unit.parent == branch)}
    if branch == TOWN:
        homes.add(_FIRST_VILLAGE)
    return {resident.name for resident in (*RESIDENTS, FORMER) if resident.home in homes}
