"""The words and units in which plans state a target in each built-in measure.

A wrong tie is worse than none, so a rule must match all the words that say what is counted.

A measure of the whole organisation allows no word that narrows it: 志愿服务800小时 is "hours", but
敬老服务100小时 is only a part of them. A measure of the item's own activities allows any topic:
敬老活动3场 is "sessions".
"""

import re
from typing import NamedTuple

from services.registers.planning.plans.domain.recorded import (
    MODEL_LEVELS,
    MODEL_VENUE_TYPES,
    TEAM_VILLAGES,
    VENUE_TYPES,
)
from services.registers.planning.plans.domain.target_words import Wording

_PEOPLE = ("人", "名", "位")
_OCCASIONS = ("期", "期次", "场", "场次", "次")
_HOURS = ("小时", "个小时")
_PLACES = ("个", "家", "所", "处")
_TEAMS = ("支", "个")

_FOUND = "(?:新[建增]|新?(?:[建成设]立|建[成设]|[组创]建|打造))"
_VOLUNTEER = "(?:巾帼|女性?)?志愿者"
_TEAM = "(?:巾帼)?(?:志愿者?(?:服务)?队伍?|服务队伍?)"
_VILLAGE = r"(?:行政)?(?:村|社区|村社区?|村居|村\(社区\))"
# Words that describe a venue without making it one of a kind that the register cannot tell.
_VENUE_ADJECTIVES = (
    rf"(?:(?:{_VILLAGE}|乡镇|街道|[镇乡])级?|基层|巾帼|(?:标准|规范)化的?|高标准|[、和及])*"
)
_LEVEL_NAMES = {"county": "[县区]级", "city": "市级", "province": "省级"}
_IN_NEED = "(?:困难|困境|贫困|特困)(?:妇女(?:儿童)?[和及、]?)?(?:家庭|妇女(?:儿童)?|群众|母亲|户)"
_VISIT = "(?:开展)?(?:入户|上门)?走访(?:慰问|关爱|看望)?"
_PAIR = "(?:结对(?:帮扶|关爱)?|帮扶结对)"
_COMMEND = "(?:评选|表彰|选树|表扬|并|、)+"
_TRAINING = "(?:培训|轮训)"
_EVENT = "(?:活动|讲座|宣[讲传]|志愿服务|[讲课]堂|招聘会|沙龙|义诊|演出|[比大竞]赛)"
_AUDIENCE = "(?:妇女|儿童|群众|家长|[居村]民|老人|学生|人[数群员]?)*"
_REACH = "(?:服务|受益|惠及|覆盖|受众|受教育|参[与加])"

# A part of the year in an earlier clause: 春节期间，走访困难家庭20户.
_SEASON = (
    "(?:期间|前夕|之际|[春两]节|元旦|三八|六一|中秋|重阳|暑[期假]|寒假|[上下]半年|季度|[0-9]月份?(?![底前]))"
    ".*,(?!.*全年)"
)
# Other work in an earlier clause, to which the hours then belong: 开展敬老服务，志愿服务100小时.
_OTHER_WORK = "(?:开展(?!(?:巾帼)?志愿服务,)|组织|参[与加]|值班).*,(?!.*全[年县镇乡区市].*志愿)"
# Work whose people are not those of an activity, unless an activity follows: 两癌筛查宣传.
_NO_ACTIVITY = f"(?:筛查|体检|咨询|走访|慰问|[救援]助|热线|公众号|线上)(?!.*{_EVENT})"


class TieRule(NamedTuple):
    """One way to state a target in a measure. The texts are regular expressions."""

    key: str
    units: tuple[str, ...]
    thing: str
    is_level: bool | None = None  # None allows both 达到10支 and 10支
    needs: str = ""  # words that the sentence must have
    unless: str = _SEASON  # words that it must not have

    def accepts(self, unit: str, wording: Wording) -> bool:
        return bool(
            unit in self.units
            and self.is_level in (None, wording.is_level)
            and re.fullmatch(self.thing, wording.thing)
            and re.search(self.needs, wording.sentence)
            and not (self.unless and re.search(self.unless, wording.sentence))
        )


def _venue_rules() -> list[TieRule]:
    rules = []
    for key, venue in VENUE_TYPES.items():
        name = f"{_VENUE_ADJECTIVES}{venue.zh}"
        rules.append(TieRule(f"venues_{key}", _PLACES, f"{_FOUND}?{name}", is_level=True))
        rules.append(TieRule(f"new_venues_{key}", _PLACES, f"{_FOUND}{name}", is_level=False))
        if key in MODEL_VENUE_TYPES:
            verb = f"(?:{_FOUND}|培育|争创)"
            model = f"(?:示范性?{name}|{name}示范[点校站])"
            rules.append(TieRule(f"new_models_{key}", _PLACES, verb + model, is_level=False))
            for level in MODEL_LEVELS:
                thing = verb + _LEVEL_NAMES[level] + model
                rules.append(TieRule(f"new_models_{key}_{level}", _PLACES, thing, is_level=False))
    return rules


ORGANISATION_RULES = (
    TieRule(
        "hours",
        _HOURS,
        "(?:开展|提供|完成)?(?:(?:巾帼)?志愿者?(?:服务)?总?(?:时[长间])?|服务总?时[长间])",
        unless=f"{_SEASON}|{_OTHER_WORK}",
    ),
    TieRule("duty_days", ("天",), "(?:安排|开展|开放)?(?:志愿者?)?值班(?:天数)?"),
    TieRule("duty_hours", _HOURS, "(?:安排|开展)?(?:志愿者?)?值班(?:服务)?总?(?:时[长间])?"),
    TieRule(
        "new_volunteers",
        _PEOPLE,
        f"(?:新?(?:发展|招募|吸纳)|新增|新)(?:注册|新)?{_VOLUNTEER}|{_VOLUNTEER}新增",
        is_level=False,
    ),
    TieRule("stars", _PEOPLE, f"(?:新增|新?评定|培[育养]|认定)星级{_VOLUNTEER}", is_level=False),
    TieRule("honours", _PEOPLE, f"{_COMMEND}(?:优秀|最美|先进)?{_VOLUNTEER}"),
    TieRule("honours", _PEOPLE, _COMMEND, needs="志愿者[^,]*,[^,]*$"),
    TieRule("awards_person", _PEOPLE, f"{_COMMEND}(?:各类)?先进个人"),
    TieRule("awards_family", ("户", "个"), f"{_COMMEND}(?:各类)?先进家庭"),
    TieRule("awards_group", ("个",), f"{_COMMEND}(?:各类)?先进集体"),
    TieRule("teams", _TEAMS, f"{_FOUND}?{_TEAM}", is_level=True),
    TieRule("new_teams", _TEAMS, f"{_FOUND}{_TEAM}", is_level=False),
    TieRule(
        TEAM_VILLAGES,
        ("个",),
        f"(?:实现)?(?:{_TEAM}覆盖{_VILLAGE}|{_VILLAGE}(?:建有|(?:均|都|全部)(?:建有|{_FOUND})){_TEAM})",
    ),
    TieRule("households", ("户",), f"{_VISIT}(?:{_IN_NEED})?"),
    TieRule("home_visits", ("次", "户次"), f"{_VISIT}{_IN_NEED}|(?:开展)?(?:入户|上门)走访"),
    TieRule("pairings", ("对",), f"(?:完成|实现)?{_PAIR}(?:{_IN_NEED})?"),
    TieRule("new_pairings", ("对",), f"新增?{_PAIR}(?:{_IN_NEED})?"),
    TieRule("paired_households", ("户",), f"{_PAIR}(?:{_IN_NEED})?|与{_IN_NEED}{_PAIR}"),
    *_venue_rules(),
    # Presets whose names are part of many other things: 慰问演出, 在两新组织中建立妇联.
    TieRule("consoled", ("人次", *_PEOPLE), f"(?:走访)?慰问(?:{_IN_NEED})?"),
    TieRule("consolation_money", ("元",), f"(?:[为向给]{_IN_NEED})?(?:发放|送去)?慰问(?:资?金|款)"),
    TieRule("units", ("个", "家"), "两新组织", is_level=True),
)
ACTIVITY_RULES = (
    TieRule(
        "courses",
        _OCCASIONS,
        f"(?!.*{_EVENT}[、和及与]).*{_TRAINING}(?:班|会|活动|讲座|课程?)?",
        unless="",
    ),
    TieRule("courses", ("个",), f".*{_TRAINING}班", unless=""),
    TieRule(
        "learners",
        ("人次", *_PEOPLE),
        f".*(?:{_TRAINING}|[参受]训|学员){_AUDIENCE}"
        f"|{_TRAINING}(?!后|合格).*(?:妇女|女性|干部|骨干|志愿者|家长|主席|执委|[员师嫂])",
        unless="",
    ),
    # 举办培训班2期，覆盖100人次 counts learners, because a course has no other people.
    TieRule("learners", ("人次",), f"{_REACH}{_AUDIENCE}", needs=_TRAINING, unless=_EVENT),
    TieRule("sessions", ("场", "场次"), f"(?!.*(?:{_TRAINING}|值班)).*", unless=""),
    TieRule("sessions", ("次", "期"), f"(?!.*(?:{_TRAINING}|值班)).*{_EVENT}", unless=""),
    TieRule("sessions", ("次",), f"(?!.*{_TRAINING}).*(?:召开|举[办行]).*会议?", unless=""),
    TieRule(
        "people",
        ("人次",),
        f"(?!.*志愿)(?:.*{_REACH}|.*{_EVENT}){_AUDIENCE}",
        unless=f"{_TRAINING}|{_NO_ACTIVITY}",
    ),
    TieRule(
        "volunteers",
        _PEOPLE,
        f"(?:组织|动员|发动|参与){_VOLUNTEER}(?:(?:参[与加]|开展).*)?|{_VOLUNTEER}参[与加].*",
        unless=_TRAINING,
    ),
)
_VENUE_NAMES = "|".join(venue.zh for venue in VENUE_TYPES.values())
RECORDED_THING = re.compile(
    f"{_FOUND}.*(?:{_VENUE_NAMES}|{_TEAM})(?:示范.)?|(?:评选|表彰).*(?:家庭|红旗手|红旗集体)"
)
"""Something that a register holds, perhaps among others: 新建网上家长学校, 评选最美家庭."""
TEAM_IN_EACH_VILLAGE = re.compile(
    f"(?:每个?|各){_VILLAGE}(?:至少|都|均|要|各)*(?:{_FOUND}|建有?|有)(?:至少|不少于)?"
    f"(?:[1一]支(?:以上)?{_TEAM}|{_TEAM}(?:至少|不少于)?[1一]支(?:以上)?)$"
)
"""The end of a sentence that sets a target of all villages: 每村建立1支服务队."""
