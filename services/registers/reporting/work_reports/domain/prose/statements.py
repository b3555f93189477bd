"""The wording of the registers' figures, as statements that each make one sentence.

    新成立服务队1支，现有3支，覆盖4个村中的3个；新增志愿者4名，2人获评星级志愿者。
    We founded 1 volunteer team, had 3 in all, … and registered 4 new volunteers.

Any item may be the only one with a value, so each must make sense without the others.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from services.registers.reporting.work_reports.domain.help_requests import lacks_channels
from services.registers.reporting.work_reports.domain.prose.writer import Writer
from services.registers.reporting.work_reports.domain.sentences import Words


class Item(NamedTuple):
    """A figure's words in a statement. English ones continue "we …"."""

    figure: str
    zh: str
    en: str
    verb: Words = ("", "")
    """Consecutive items with the same verb share it: 现有A、B or "had A and B"."""
    joint: str = "，"
    """The Chinese separator from the item before."""


class Statement(NamedTuple):
    items: Sequence[Item]
    keywords: Sequence[str]
    """Words in a plan item's title that take the sentence there. Earlier ones are preferred."""
    lead: Words = ("", "we ")
    follows_activities: bool = False
    is_divisible: bool = False
    """Whether a target takes only its own figure to its plan item, and leaves the others."""


_HAD = ("现有", "had ")
_GAVE = ("送去", "gave ")
_GAVE_IN_ALL = ("共送去", "gave ")
_RECEIVED = ("接待", "received ")
_COMMITTEE = Statement(
    (
        Item("committee.members", "执委{}名", "{} committee member[s]", _HAD),
        Item("committee.delegates", "妇女代表{}名", "{} delegate[s]", _HAD),
        Item(
            "committee.duties",
            "执委和代表履职{}次",
            "recorded {} [duty|duties] performed by committee members and delegates",
        ),
    ),
    ("执委", "妇女代表", "组织建设"),
)
_FIXED = (
    Statement(
        (
            Item("home_visits.visits", "入户走访困难家庭{}次", "made {} home visit[s]"),
            Item("home_visits.pairings", "结对帮扶{}对", "kept up {} pairing[s]"),
            Item("consoled.consoled", "慰问{}人次", "brought support to {} [person|people]"),
            Item("consoled.money", "慰问金{}", "{} in aid", _GAVE),
            Item("consoled.parcels", "母亲邮包{}个", "{} parcel[s] for mothers", _GAVE),
        ),
        ("困难", "走访", "慰问", "帮扶", "结对", "关爱"),
    ),
    Statement(
        [Item("schools.schools", "家长学校{}所", "{} parents' school[s]", _HAD)],
        ("家长学校", "家庭教育", "家教", "阵地"),
        follows_activities=True,
    ),
    Statement(
        (
            Item("units.founded", "新建单位妇联组织{}个", "founded {} workplace federation[s]"),
            Item("units.share", "单位妇联组织组建率{}%", "had a branch in {}% of workplaces"),
        ),
        ("两新", "三新", "组建", "基层组织", "组织建设", "组织覆盖"),
    ),
    _COMMITTEE,
    Statement(
        (
            Item("courses.courses", "举办培训{}期", "ran {} course[s]"),
            Item("courses.learners", "参训{}人次", "trained {} learner[s]"),
        ),
        (),
    ),
)
_FROM_OTHERS = (
    (
        Item("others.screened", "两癌普查{}人次", "{} [woman was|women were] screened for cancer"),
        ("两癌", "健康"),
    ),
    (Item("others.loans", "发放小额贷款{}", "small loans came to {}"), ("贷", "创业")),
)
_PRESETS = {
    "donations": ("募集捐款捐物{}", "raised {} in cash and goods", ("募", "捐")),
    "job_posts": ("通过招聘会提供岗位{}个", "offered {} post[s] at job fairs", ("招聘", "就业")),
    "proposals": (
        "提交议案提案和建议{}件",
        "submitted {} [motion or proposal|motions and proposals]",
        ("提案", "建言", "参政"),
    ),
    "womens_groups": ("现有妇女小组{}个", "had {} women's group[s]", ("妇女小组", "基层组织")),
}


def statements(writer: Writer) -> list[Statement]:
    """Return the statements in order, in the words that suit this report's values."""
    visits, *others = _FIXED
    if writer.material.has_lower_committees:
        all_levels = _COMMITTEE._replace(lead=("各级妇联", "across all levels, we "))
        others[others.index(_COMMITTEE)] = all_levels
    lead = ("据有关单位统计，", "other bodies reported that ")
    if writer.material.has_returns:
        lead = ("据统计，", "the returns show that ")
    return [
        _help(writer),
        _as_total(writer, visits),
        *(Statement([item], keywords, lead) for item, keywords in _FROM_OTHERS),
        _children(writer),
        *others,
        _teams(writer),
        _venues(writer),
        *_indicators(writer),
    ]


def _as_total(writer: Writer, visits: Statement) -> Statement:
    """Word the support visits as a total if the report names activities that are part of it."""
    named = (row for rows in writer.material.highlights.values() for row in rows)
    if not any(row.is_support_visit for row in named):
        return visits
    total = Item(
        "consoled.consoled",
        f"{writer.period}累计慰问{{}}人次",
        "brought support to {} [person|people] in all",
    )
    items = [total if item.figure == total.figure else item for item in visits.items]
    items = [item._replace(verb=_GAVE_IN_ALL) if item.verb == _GAVE else item for item in items]
    return visits._replace(items=items, follows_activities=True)


def _help(writer: Writer) -> Statement:
    """State what is not withheld. Without their channels, the requests are counted together."""
    total = writer.value("help.requests")
    handled = writer.value("help.resolved")
    kinds = [
        Item("help.legal_aid", "为{}人提供法律援助", "gave legal aid to {} [person|people]"),
        Item("help.mediated", "调解纠纷{}件", "mediated {} dispute[s]"),
    ]
    answered = _RECEIVED if writer.value("help.visits") else ("接听", "received ")
    items = [
        Item("help.visits", "来信来访{}人次", "{} request[s] by letter or in person", _RECEIVED),
        Item("help.calls", "来电{}人次", "{} call[s] for help", answered),
        Item("help.handled", "信访处理率{}%", "handled {}% of the requests"),
    ]
    if lacks_channels(writer.numbers):
        zh = "接到妇女求助{}件"
        en = "received {} help request[s]"
        # The same words for any number, so that they reveal none.
        items = [Item("help.requests", f"{zh}，均已办结", f"{en}, with none left open")]
        if handled != total:
            items = [Item("help.requests", zh, en)]
        if handled < total:
            items.append(Item("help.resolved", "办结{}件", "closed {}"))
    keywords = ("信访", "求助", "维权", "权益", "法律援助", "调解")
    items = [item for item in items + kinds if writer.numbers[item.figure].value is not None]
    return Statement(items, keywords, (writer.period, "we "), follows_activities=True)


def _children(writer: Writer) -> Statement:
    items = [
        Item("children.children", "关爱帮扶儿童{}人", "helped {} [child|children]"),
        Item("children.gifts", "向儿童赠送价值{}的物品", "gave children gifts worth {}"),
    ]
    # Unless it was entered, this number repeats home visits and activities that are told already.
    if "children.visits" in writer.entered:
        en = "arranged {} [visit or session|visits and sessions] for children"
        items.insert(0, Item("children.visits", "开展儿童慰问与结对活动{}次", en))
    return Statement(items, ("留守", "困境儿童", "关爱儿童", "儿童关爱", "困难", "关爱"))


def _teams(writer: Writer) -> Statement:
    founded = writer.value("teams.founded")
    villages = writer.value("teams.villages")
    covered = writer.value("teams.covered")
    items = [Item("teams.founded", "新成立服务队{}支", "founded {} volunteer team[s]")]
    if not founded:
        items.append(Item("teams.standing", "志愿服务队{}支", "{} volunteer team[s]", _HAD))
    elif founded != writer.value("teams.standing"):
        items.append(Item("teams.standing", "现有{}支", "had {} in all"))
    if covered and villages < writer.material.village_count:  # how many there were is unknown
        items.append(Item("teams.covered", "覆盖{}个村", "had one in {} village[s]"))
    elif 1 < covered == villages:
        items.append(Item("teams.covered", "覆盖全部{}个村", "had one in all {} villages"))
    elif 0 < covered < villages:
        items.append(Item("teams.villages", "覆盖{}个村中的", "had {} villages"))
        items.append(Item("teams.covered", "{}个", "had a team in {} of them", joint=""))
    items += [
        Item("members.new", "新增志愿者{}名", "registered {} new volunteer[s]", joint="；"),
        Item("members.stars", "{}人获评星级志愿者", "saw {} volunteer[s] earn a star"),
    ]
    return Statement(items, ("服务队", "志愿队伍", "志愿者", "志愿"))


def _venues(writer: Writer) -> Statement:
    women, *others = _listed(writer, "homes")
    items = (
        Item("places.model", "打造妇女之家示范点{}个", "set up {} model women's centre[s]"),
        women,
        Item("places.children", "儿童之家{}个", "{} children's centre[s]", _HAD),
        *others,
        *_listed(writer, "models", ("建有", "maintained ")),
    )
    return Statement(items, ("之家", "阵地"), is_divisible=True)


def _listed(writer: Writer, topic: str, verb: Words = _HAD) -> Iterator[Item]:
    for name, clause in writer.clauses.items():
        if name.startswith(f"{topic}."):
            yield Item(name, clause.zh, clause.en, verb)


def _indicators(writer: Writer) -> Iterator[Statement]:
    """Give each indicator a sentence. Those of one custom register share it, and name it once."""
    names = [name for name in writer.clauses if name.startswith("indicators.")]
    for _, (first, *others) in groupby(names, lambda name: writer.clauses[name].register or name):
        if preset := _PRESETS.get(first.removeprefix("indicators.value_")):
            yield Statement([Item(first, *preset[:2])], preset[2])
            continue
        subject = writer.clauses[first].subject
        items: list[Item] = []
        for name in (first, *others):
            clause = writer.clauses[name]
            zh, en = clause.statement or (clause.zh, clause.en)
            items.append(Item(name, zh.removeprefix(subject) if items else zh, en))
        # A plan's title often lacks an indicator's last words: 美丽庭院 for 美丽庭院示范户.
        yield Statement(items, [subject, subject[:4]] if subject else (), ("", ""))
