"""The sentence templates of the work report, in order of appearance.

Each clause has a name, Chinese and English wording, a unit and the figure (statistic) that fills it
in. ``prose/statements.py`` has its words in the report's paragraphs.

For example, HELD reads "12 sessions held" when its first clause's figure, ``held.activities``,
is 12. In a wording, {} stands for the number, and "[s]" or "[person|people]" agrees with it.

A *retired* clause is never written. Its figure keeps its value, because text that was edited or
submitted may quote it.
"""

from collections.abc import Iterable
from dataclasses import replace

from services.registers.core.figures.domain.figures import (
    DENOMINATORS,
    DUTIES,
    Figure,
)
from services.registers.core.figures.domain.figures import SCHOOLS as ALL_SCHOOLS
from services.registers.core.figures.domain.service_rows import IMPORTED
from services.registers.core.figures.domain.venue_types import PRESETS, VenueType
from services.registers.core.figures.domain.work import work_figure
from services.registers.planning.plans.domain.rates import RATE_FIGURES
from services.registers.planning.plans.domain.recorded import MEASURE_FIGURES
from services.registers.reporting.work_reports.domain.indicators import NO_MARKUP
from services.registers.reporting.work_reports.domain.material import LEVELS, PARTICIPANTS
from services.registers.reporting.work_reports.domain.sentences import Clause, Sentence, Words


def _figure(what: str, aggregate: str = "rows", timing: str = "in", **filters: str) -> Figure:
    """Define a statistic that applies ``aggregate`` to records of type ``what``.

    ``aggregate`` is "rows" (a count), "sum:<field>" or "different:<field>" (a distinct count).
    ``timing`` is "in" (dated within the period) or "standing" (valid on its last day). The filter
    ``ids`` selects the rows linked to one id, such as a plan item's. The type "presence" is
    volunteers' attendance, and the field "fen" is money in hundredths of a yuan.
    """
    return Figure(aggregate, {"what": what, **filters}, timing)


def _reported_count(kind: str) -> Figure:
    """Return the figure for a manually reported count."""
    return _figure("reported", "sum:people", kind=kind)


def _reported_money(kind: str) -> Figure:
    return _figure("reported", "sum:fen", kind=kind)


def _retired(name: str, words: Words, unit: str, figure: Figure) -> Clause:
    return Clause(name, *words, unit, figure, is_shown=False)


def _in_text_only(name: str, words: Words, unit: str, figure: Figure) -> Clause:
    """Define a figure that the paragraphs state, but the short sentences leave out."""
    return Clause(name, *words, unit, figure, is_shown=False)


def _activities(zh: str, en: str, unit: str = "场", **filters: str) -> Clause:
    figure = work_figure("activities", **filters)
    return Clause("activities", zh, en, unit, figure)


def _reached(zh: str, **filters: str) -> Clause:
    figure = work_figure("reached", **filters)
    return Clause("reached", zh, "{} [person|people] reached", "人次", figure)


def _duty_days(**filters: str) -> Clause:
    figure = work_figure("duty_days", **filters)
    return Clause("duty_days", "值班{}天", "{} duty day[s]", "天", figure)


def _all_sessions(**filters: str) -> tuple[Clause, Clause]:
    """Return the retired totals, which add up activities, duty shifts and classes."""
    sessions = _figure("session", **filters)
    guests = _figure("session", "sum:people", **filters)
    return (
        _retired("sessions", ("{}场", "{} session[s]"), "场", sessions),
        _retired("guests", ("{}人次", "{} [person|people]"), "人次", guests),
    )


HELD = Sentence(
    "held",
    (
        _activities("开展活动{}场", "{} session[s] held"),
        _reached("服务群众{}人次"),
        Clause(
            "given", "发放慰问款物{}", "{} in aid distributed", "元", _figure("session", "sum:fen")
        ),
        replace(_duty_days(), joint="；"),
        Clause(
            "duty_people",
            "{}人到岗",
            "{} volunteer[s] on duty",
            "人",
            _figure("presence", "different:who", ids=DUTIES),
        ),
        Clause(
            "duty_hours",
            "值班{}小时",
            "{} hour[s] on duty",
            "小时",
            _figure("presence", "sum:minutes", ids=DUTIES),
        ),
        *_all_sessions(),
        _retired("duties", ("{}班次", "{} duty shift[s]"), "班次", _figure("session", ids=DUTIES)),
    ),
)
VOLUNTEERS = Sentence(
    "volunteers",
    (
        Clause(
            "people",
            "参与志愿者{}人",
            "{} volunteer[s]",
            "人",
            _figure("presence", "different:who"),
        ),
        Clause(
            "times", "服务{}人次", "{} attendance[s]", "人次", _figure("presence", "sum:people")
        ),
        Clause("hours", "共{}小时", "{} hour[s]", "小时", _figure("presence", "sum:minutes")),
        Clause(
            "imported",
            "其中导入{}小时",
            "of which {} imported",
            "小时",
            _figure("presence", "sum:minutes", kind=IMPORTED),
        ),
    ),
)
COURSES = Sentence(
    "courses",
    (
        Clause("courses", "举办{}期培训", "{} course[s]", "期", work_figure("courses")),
        Clause(
            "learners",
            "{}人次",
            "{} learner[s]",
            "人次",
            work_figure("learners"),
            joint="",
        ),
    ),
)
HELP = Sentence(
    "help",
    (
        Clause(
            "visits",
            "接待来信来访{}人次",
            "{} by letter or in person",
            "人次",
            _reported_count("visits"),
        ),
        Clause("calls", "来电{}人次", "{} by phone", "人次", _reported_count("calls"), joint="、"),
        Clause(
            "legal_aid", "法律援助{}人", "{} received legal aid", "人", _reported_count("legal_aid")
        ),
        Clause("mediated", "调解纠纷{}件", "{} mediated", "件", _reported_count("mediated")),
        Clause("handled", "处理率{}%", "{}% handled", "%", RATE_FIGURES["handled_rate"]),
        _in_text_only("requests", ("求助{}件", "{} request[s]"), "件", DENOMINATORS["help"]),
        _in_text_only("resolved", ("办结{}件", "{} closed"), "件", _reported_count("handled")),
    ),
    lead=("", "Help requests: "),
)
CONSOLED = Sentence(
    "consoled",
    (
        Clause(
            "consoled",
            "慰问{}人次",
            "{} [person|people] received support visits",
            "人次",
            work_figure("consoled"),
        ),
        Clause(
            "money",
            "发放慰问金{}",
            "{} in aid distributed",
            "元",
            work_figure("consolation_money"),
        ),
        Clause(
            "parcels", "母亲邮包{}个", "{} parcel[s] for mothers", "个", _reported_count("parcels")
        ),
    ),
)
CHILDREN = Sentence(
    "children",
    (
        Clause(
            "visits",
            "儿童慰问与结对活动{}次",
            "{} [visit or session|visits and sessions]",
            "次",
            _reported_count("children_visits"),
        ),
        Clause("gifts", "赠物{}", "gifts worth {}", "元", _reported_money("children_money")),
        Clause(
            "children", "受益{}人", "{} [child|children] helped", "人", _reported_count("children")
        ),
    ),
    lead=("", "For children: "),
)
MODELS_AND_CHILDREN = Sentence(
    "places",
    (
        Clause(
            "model",
            "打造{}个妇女之家示范点",
            "{} new model women's centre[s]",
            "个",
            _figure("place", kind="women_model"),
        ),
        Clause(
            "children",
            "建有儿童之家{}个",
            "{} children's centre[s]",
            "个",
            _figure("place", timing="standing", kind="children"),
            joint="；",
        ),
    ),
)
HOMES = Sentence(
    "homes",
    (
        Clause(
            "women",
            "妇女之家{}个",
            "{} women's centre[s]",
            "个",
            _figure("place", timing="standing", kind="women"),
        ),
        Clause(
            "stations",
            "志愿服务站{}个",
            "{} volunteer station[s]",
            "个",
            _figure("place", timing="standing", kind="station"),
            joint="、",
        ),
    ),
    lead=("现有", "Venues in use: "),
)
MODELS = Sentence(
    "models",
    tuple(
        Clause(
            f"{kind}_{level}",
            f"{LEVELS[level][0]}示范{zh}{{}}{unit}",
            f"{{}} model {en}[s] at {LEVELS[level][1]} level",
            unit,
            _figure("place", timing="standing", kind=f"{kind}_model", level=level),
            joint="、",
        )
        for kind, zh, en, unit in (
            ("women", "妇女之家", "women's centre", "个"),
            ("children", "儿童之家", "children's centre", "个"),
            ("school", "家长学校", "parents' school", "所"),
            ("station", "志愿服务站", "volunteer station", "个"),
        )
        for level in ("province", "city", "county")
    ),
    lead=("现有", "Venues: "),
)
SCHOOLS = Sentence(
    "schools",
    (
        Clause(
            "schools",
            "建有家长学校{}所",
            "{} in use",
            "所",
            _figure("place", timing="standing", kind="school"),
        ),
        # Not everything that is held in a school's room is family education.
        *_all_sessions(ids=ALL_SCHOOLS),
    ),
    lead=("", "Parents' schools: "),
)
VISITS = Sentence(
    "home_visits",
    (
        Clause("visits", "上门走访困难妇女和家庭{}次", "{} home visit[s]", "次", _figure("visit")),
        Clause(
            "households", "涉及{}户", "{} [family|families]", "户", MEASURE_FIGURES["households"]
        ),
        Clause("pairings", "结对帮扶{}对", "{} pairing[s]", "对", MEASURE_FIGURES["pairings"]),
    ),
    lead=("", "Women and families in need: "),
)
POSTS = Sentence(
    "posts",
    (
        Clause(
            "county",
            "县级巾帼文明岗{}个",
            "{} at county level",
            "个",
            _reported_count("posts_county"),
        ),
        Clause(
            "city",
            "市级巾帼文明岗{}个",
            "{} at city level",
            "个",
            _reported_count("posts_city"),
            joint="、",
        ),
        Clause(
            "province",
            "省级巾帼文明岗{}个",
            "{} at provincial level",
            "个",
            _reported_count("posts_province"),
            joint="、",
        ),
        Clause(
            "nation",
            "国家级巾帼文明岗{}个",
            "{} at national level",
            "个",
            _figure("award", kind="workplace", level="nation"),
            joint="、",
        ),
    ),
    lead=("表彰", "Women's model workplace awards: "),
)
AWARDS = Sentence(
    "awards",
    (
        Clause(
            "people", "先进个人{}人次", "{} to individuals", "人次", _figure("award", kind="person")
        ),
        Clause("families", "先进家庭{}户", "{} to families", "个", _figure("award", kind="family")),
        Clause("groups", "先进集体{}个", "{} to groups", "个", _figure("award", kind="group")),
    ),
    lead=("选树", "Awards made: "),
)
HONOURS = Sentence(
    "honours",
    (
        Clause("honours", "{}人次", "{}", "人次", _figure("honour")),
        Clause(
            "nation",
            "国家级{}人次",
            "{} at national level",
            "人次",
            _figure("honour", level="nation"),
        ),
        Clause(
            "province",
            "省级{}人次",
            "{} at provincial level",
            "人次",
            _figure("honour", level="province"),
        ),
        Clause("city", "市级{}人次", "{} at city level", "人次", _figure("honour", level="city")),
        Clause(
            "county", "县级{}人次", "{} at county level", "人次", _figure("honour", level="county")
        ),
    ),
    lead=("志愿者获得荣誉", "Honours awarded to volunteers: "),
)
TEAMS = Sentence(
    "teams",
    (
        Clause("founded", "新成立{}支", "{} founded", "支", _figure("team")),
        Clause("standing", "现有{}支", "{} in total", "支", _figure("team", timing="standing")),
        _in_text_only(
            "villages",
            ("{}个村", "{} village[s]"),
            "个",
            _figure("organisation", timing="standing", kind="village"),
        ),
        _in_text_only(
            "covered",
            ("{}个村有服务队", "{} village[s] with a team"),
            "个",
            MEASURE_FIGURES["team_villages"],
        ),
    ),
    lead=("志愿服务队", "Volunteer teams: "),
)
MEMBERS = Sentence(
    "members",
    (
        Clause("new", "新增志愿者{}名", "{} registered", "名", MEASURE_FIGURES["new_volunteers"]),
        Clause("stars", "获评星级{}人", "{} earned a star", "人", MEASURE_FIGURES["stars"]),
    ),
    lead=("", "Volunteers: "),
)
UNITS = Sentence(
    "units",
    (
        Clause(
            "founded",
            "新建单位妇联组织{}个",
            "{} founded",
            "个",
            _figure("organisation", kind="unit"),
        ),
        Clause("share", "组建率{}%", "{}% coverage", "%", RATE_FIGURES["units_rate"]),
    ),
    lead=("", "Workplace women's federations: "),
)
COMMITTEE = Sentence(
    "committee",
    (
        Clause(
            "members",
            "有执委{}名",
            "{} committee member[s]",
            "名",
            _figure("seat", timing="standing", kind="member"),
        ),
        Clause(
            "delegates",
            "有妇女代表{}名",
            "{} delegate[s]",
            "名",
            _figure("seat", timing="standing", kind="delegate"),
        ),
        Clause("duties", "执委和代表履职{}次", "{} recorded [duty|duties]", "次", _figure("duty")),
    ),
    lead=("", "Committees: "),
)
OTHERS = Sentence(
    "others",
    (
        Clause(
            "screened",
            "两癌普查{}人次",
            "{} [woman|women] screened for cancer",
            "人次",
            _reported_count("screened"),
        ),
        Clause("loans", "发放小额贷款{}", "{} in small loans", "元", _reported_money("loans")),
    ),
    lead=("", "Reported by other bodies: "),
)
OTHERS_FROM_RETURNS = Sentence(OTHERS.name, OTHERS.clauses, lead=("", "Reported: "))
"""The wording for figures that the federation's own organisations sent in."""
BEFORE_THE_PLAN = (HELD, VOLUNTEERS)
AFTER_THE_PLAN = (
    COURSES,
    HELP,
    VISITS,
    CONSOLED,
    CHILDREN,
    SCHOOLS,
    HOMES,
    MODELS_AND_CHILDREN,
    MODELS,
    POSTS,
    AWARDS,
    HONOURS,
    TEAMS,
    MEMBERS,
    UNITS,
    COMMITTEE,
    OTHERS,
)
"""The sentences for plan items and projects go between these two groups."""


def homes_sentence(own_types: Iterable[VenueType]) -> Sentence:
    """Extend HOMES by the types of venue that no other sentence counts."""
    names = {
        key: (PRESETS[key].zh, f"{PRESETS[key].en.lower()}[s]")
        for key in ("rights", "base", "shelter")
    }
    for row in own_types:
        name = row.zh.translate(NO_MARKUP)
        names[str(row.id)] = (name, f"venue[s] of the type “{name}”")
    clauses = (
        Clause(
            key,
            f"{zh}{{}}个",
            f"{{}} {en}",
            "个",
            _figure("place", timing="standing", kind=key),
            joint="、",
        )
        for key, (zh, en) in names.items()
    )
    return replace(HOMES, clauses=(*HOMES.clauses, *clauses))


def plan_item_sentence(key: str, title: str, goods: tuple[str, ...]) -> Sentence:
    """Build the sentence for a plan item; ``goods`` names the goods distributed."""
    courses = work_figure("courses", ids=key)
    learners = work_figure("learners", ids=key)
    return Sentence(
        key,
        (
            _activities("{}场", "{} session[s]", ids=key),
            _duty_days(ids=key),
            Clause("courses", "培训{}期", "{} course[s]", "期", courses),
            Clause("learners", "参训{}人次", "{} learner[s]", "人次", learners),
            _reached("受益{}人次", ids=key),
            *(
                Clause(
                    name,
                    f"发放{name.translate(NO_MARKUP)}{{}}份",
                    f"{{}} item[s] of “{name.translate(NO_MARKUP)}”",
                    "份",
                    _figure("session", f"sum:goods.{name}", ids=key),
                    en_object=f"{name.translate(NO_MARKUP)} ({{}} item[s])",
                )
                for name in goods
            ),
            Clause(
                "given",
                "发放款物{}",
                "{} in aid distributed",
                "元",
                _figure("session", "sum:fen", ids=key),
                en_object="{} in aid",
            ),
            *_all_sessions(ids=key),
        ),
        lead=(title, f"{title}: "),
    )


def with_participants(sentence: Sentence) -> Sentence:
    """Reword a plan item's sentence for meetings."""
    zh, en = PARTICIPANTS
    clauses = [
        replace(clause, zh=zh, en=en) if clause.name in ("reached", "guests") else clause
        for clause in sentence.clauses
    ]
    return replace(sentence, clauses=clauses)


def project_sentence(key: str, title: str) -> Sentence:
    """Build the sentence for a project or campaign."""
    return Sentence(
        key,
        (
            Clause(
                "people",
                "参与志愿者{}人",
                "{} volunteer[s]",
                "人",
                _figure("presence", "different:who", ids=key),
            ),
            _activities("开展活动{}次", "{} session[s]", "次", ids=key),
            _duty_days(ids=key),
            Clause("courses", "培训{}期", "{} course[s]", "期", work_figure("courses", ids=key)),
            Clause("spent", "支出{}", "{} spent", "元", _figure("spent", "sum:fen", ids=key)),
            replace(_reached("服务群众{}人次", ids=key), is_shown=False),
            _retired("sessions", ("{}次", "{} session[s]"), "次", _figure("session", ids=key)),
            Clause(
                "given",
                "发放款物{}",
                "{} in aid distributed",
                "元",
                _figure("session", "sum:fen", ids=key),
            ),
        ),
        lead=(f"{title}：", f"{title}: "),
    )
