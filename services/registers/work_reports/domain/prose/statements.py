"""The wording of the topics' figures, as the statements from which their paragraphs are made.

A statement becomes one sentence of those items that have a figure to report:

    全年接待来信来访3人次、来电4人次，为1人提供法律援助。
    During the year, the federation received 3 help requests by letter or in person and 4 help
    calls, and gave legal aid to 1 person.

Any item may be the only one, so each must make sense without the others.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from services.registers.work_reports.domain.sentences import Sentence, Words
from services.registers.work_reports.domain.yearly import OTHERS_FROM_RETURNS


class Item(NamedTuple):
    """A figure's words in a statement. English ones continue "the federation …"."""

    figure: str
    zh: str
    en: str
    verb: Words = ("", "")
    """Consecutive items with the same verb share it: 建有A、B or "had A and B"."""
    opening: Words | None = None
    """Fuller words for when it opens the sentence."""


class Statement(NamedTuple):
    items: Sequence[Item]
    link: Words
    """The words that lead to it from the sentence before. A first sentence has a date instead."""
    is_always_linked: bool = False
    has_subject: bool = False
    """Whether the English link and items make a sentence without "the federation"."""
    joint: str = "，"
    """The Chinese separator of its items: a semicolon if they are unrelated."""


_RECEIVED = ("接待", "received ")
_DISTRIBUTED = ("发放", "distributed ")
_BUILT = ("建有", "had ")
_HAD = ("共有", "had ")
_AWARDED = ("表彰", "recognised ")
_NAMED = ("选树", "honoured ")
_ALSO = ("同时，", "In addition, ")

_HELP = Statement(
    (
        Item(
            "help.visits", "来信来访{}人次", "{} help request[s] by letter or in person", _RECEIVED
        ),
        Item("help.calls", "来电{}人次", "{} call[s] for help", _RECEIVED),
        Item(
            "help.handled",
            "信访处理率{}%",
            "handled {}% of the requests",
            opening=("信访处理率为{}%", "handled {}% of its help requests"),
        ),
        Item("help.legal_aid", "为{}人提供法律援助", "gave legal aid to {} [person|people]"),
        Item("help.mediated", "调解纠纷{}件", "mediated {} dispute[s]"),
    ),
    _ALSO,
)
_VISITS = Statement(
    (
        Item(
            "home_visits.visits",
            "上门走访困难妇女和家庭{}次",
            "made {} home visit[s] to women and families in need",
        ),
        Item("consoled.consoled", "慰问{}人次", "brought support to {} [person|people]"),
        Item("consoled.money", "慰问金{}", "{} in aid", _DISTRIBUTED),
        Item("consoled.parcels", "母亲邮包{}个", "{} parcel[s] for mothers", _DISTRIBUTED),
    ),
    _ALSO,
)
_OTHERS = Statement(
    (
        Item("others.screened", "两癌普查{}人次", "{} [woman was|women were] screened for cancer"),
        Item("others.loans", "发放小额贷款{}", "small loans came to {}"),
    ),
    ("据有关单位统计，", "Other bodies reported that "),
    is_always_linked=True,
    has_subject=True,
)
_CHILDREN = Statement(
    (
        Item(
            "children.visits",
            "开展儿童慰问与结对活动{}次",
            "arranged {} [visit or session|visits and sessions] for children",
        ),
        Item(
            "children.gifts",
            "赠送价值{}的物品",
            "gave gifts worth {}",
            opening=("向儿童赠送价值{}的物品", "gave children gifts worth {}"),
        ),
        Item(
            "children.children",
            "惠及儿童{}人",
            "helped {} [child|children]",
            opening=("帮扶儿童{}人", "helped {} [child|children]"),
        ),
    ),
    ("儿童关爱方面，", "In its work with children, "),
)
_SCHOOLS = Statement(
    (
        Item("schools.schools", "建有家长学校{}所", "ran {} parents' school[s]"),
        Item("schools.sessions", "开展活动{}场", "held {} session[s]"),
        Item("schools.guests", "服务群众{}人次", "reached {} [person|people]"),
    ),
    ("家庭教育方面，", "In family education, "),
    is_always_linked=True,
)
_UNITS = Statement(
    (
        Item("units.founded", "新建单位妇联组织{}个", "founded {} workplace federation[s]"),
        Item(
            "units.share",
            "组建率{}%",
            "covered {}% of workplaces",
            opening=("单位妇联组织组建率为{}%", "had a branch in {}% of workplaces"),
        ),
    ),
    _ALSO,
)
_COMMITTEE = Statement(
    (
        Item("committee.members", "执委{}名", "{} committee member[s]", _HAD),
        Item("committee.delegates", "妇女代表{}名", "{} delegate[s]", _HAD),
        Item(
            "committee.duties",
            "执委和代表履职{}次",
            "recorded {} [duty|duties] that they performed",
            opening=(
                "执委和妇女代表履职{}次",
                "recorded {} [duty|duties] performed by committee members and delegates",
            ),
        ),
    ),
    ("执委和代表队伍方面，", "In addition, "),
)
_TEAMS = Statement(
    (
        Item("teams.founded", "新成立志愿服务队{}支", "founded {} volunteer team[s]"),
        Item(
            "teams.standing",
            "现有服务队{}支",
            "had {} in all",
            opening=("共有志愿服务队{}支", "had {} volunteer team[s]"),
        ),
    ),
    ("志愿队伍方面，", "In volunteering, "),
)
_COURSES = Statement(
    (
        Item("courses.courses", "举办培训{}期", "ran {} course[s]"),
        Item("courses.learners", "参训{}人次", "trained {} learner[s]"),
    ),
    ("教育培训方面，", "In training, "),
)
_NEW_MODELS = Item("places.model", "打造{}个妇女之家示范点", "set up {} model women's centre[s]")
_CHILDRENS_HOMES = Item("places.children", "儿童之家{}个", "{} children's centre[s]", _BUILT)
_AWARDS = Statement(
    (
        *(
            Item(
                f"posts.{level}", f"{zh}巾帼文明岗{{}}个", f"{{}} {en} model workplace[s]", _AWARDED
            )
            for level, zh, en in (
                ("county", "县级", "county-level"),
                ("city", "市级", "city-level"),
                ("province", "省级", "provincial"),
                ("nation", "国家级", "national"),
            )
        ),
        Item("awards.people", "先进个人{}人次", "{} individual[s]", _NAMED),
        Item("awards.families", "先进家庭{}户", "{} [family|families]", _NAMED),
        Item("awards.groups", "先进集体{}个", "{} group[s]", _NAMED),
    ),
    _ALSO,
)
_PRESETS = Statement(
    (
        Item("indicators.value_donations", "募集捐款捐物{}", "raised {} in cash and goods"),
        Item(
            "indicators.value_job_posts",
            "通过招聘会提供岗位{}个",
            "offered {} post[s] at job fairs",
        ),
        Item(
            "indicators.value_proposals",
            "提交议案提案和建议{}件",
            "submitted {} [motion or proposal|motions and proposals]",
        ),
    ),
    _ALSO,
    joint="；",
)
_GROUPS = Statement(
    (Item("indicators.value_womens_groups", "妇女小组{}个", "{} women's group[s]", _HAD),),
    ("基层组织方面，", "At the grassroots, "),
)


def statements(sentences: Mapping[str, Sentence]) -> list[Statement]:
    """Return all statements in order, with an office's own types of venue and indicators."""
    others = _OTHERS
    if sentences["others"] is OTHERS_FROM_RETURNS:
        others = others._replace(link=("据统计，", "The returns show that "))
    womens_homes, *other_venues = _items(sentences["homes"], _BUILT)
    venues = (_NEW_MODELS, womens_homes, _CHILDRENS_HOMES, *other_venues)
    worded = {item.figure for item in (*_PRESETS.items, *_GROUPS.items)}
    indicators = [
        item for item in _items(sentences["indicators"], ("", "")) if item.figure not in worded
    ]
    return [
        _HELP,
        _VISITS,
        others,
        _CHILDREN,
        _SCHOOLS,
        _UNITS,
        _COMMITTEE,
        _TEAMS,
        _COURSES,
        Statement(venues, ("阵地方面，", "As for venues, ")),
        Statement([*_items(sentences["models"], _BUILT)], ("示范阵地方面，", "In addition, ")),
        _PRESETS,
        _GROUPS,
        Statement(
            indicators,
            ("据统计，", "According to the records, "),
            is_always_linked=True,
            has_subject=True,
            joint="；",
        ),
        _AWARDS,
    ]


def _items(sentence: Sentence, verb: Words) -> Iterator[Item]:
    """Word the clauses of a sentence that only lists things."""
    for name, clause in sentence.by_figure_name.items():
        zh, en = clause.statement or (clause.zh, clause.en_object or clause.en)
        yield Item(name, zh, en, verb)
