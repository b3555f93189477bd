"""Match a target in a plan's words with an indicator or a counted figure.

完成两癌筛查8000人 matches the preset indicator "screened". 举办讲座30场 matches "sessions", which
is counted from activities. If nothing matches, ``new_name`` and ``new_kind`` propose a new
indicator.

For 举办培训班10期, a target's ``subject`` is 培训班, its ``quantity`` 10期, its ``unit`` 期, and
``source.words`` the whole clause. The user reviews every match.
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from services.registers.plans.domain.outline import TargetProposal
from services.registers.plans.domain.outline_text import has_chinese, mask_quotes

_TRAINING = re.compile("培训|轮训|学员|course|train", re.IGNORECASE)
_VOLUNTEERS = re.compile("志愿者|volunteer", re.IGNORECASE)
# Recruiting 100 volunteers is not the figure "volunteers", which counts those who served.
_CHANGE = re.compile("招募|发展|新增|注册|recruit", re.IGNORECASE)
_ABOUT = re.compile("宣传|宣讲|讲座|培训|志愿者")  # 两癌筛查宣传 screens nobody
# Words for a level to reach (a stock) rather than an amount to add: 达到, 提高到.
_LEVEL = re.compile("达到|保持|稳定在|(?:提[高升]|发展|增加|扩大)[到至]")
_NOISE = re.compile(r"[“”\"'‘’\s]")
# The ending of an indicator's name that is ignored in matching: 人数 in 筛查人数.
_NAME_ENDING = re.compile("[(（].*|(?<=..)(?:[人户场次个总]?数量?|金额|总额)$")
# When and who, before the thing counted: 年底前 or 我们将. The lookaheads keep words such as
# 3年级, 计划生育 and 再就业 whole.
_BEFORE_NAME = re.compile(
    "^(?:.*(?:期间|前夕|之际|[月底日节]前(?!后)|前后|半年|季度|[0-9今明全]年(?!级)[度内底末]?前?|[0-9]月[份底初]?前?"
    "|打算|准备|预计|力求|努力|我[们会镇乡村县区市]|妇联(?=[将要拟还]|计划|联合|帮扶|[资救]助|慰问))"
    "(?:[将要拟还]|计划(?!生育)|再(?![就创]))*|其中)"
)
# Everything up to a verb of founding or holding: 在社区建成 in 在社区建成妇女之家.
# The lookaheads keep nouns such as 建设项目 and 建成率 whole.
_FOUNDING = re.compile(
    "^.*(?:建成|建立|建好|建设(?!施|示范|项目|试点)|[新创]建(?![立成好]|设(?!施))|成立|设立|打造|[举开]办|开[展设])"
    "(?!率|工作|活动$)(?=..)"
)
# Everything before the last verb such as 培训. It is dropped only from a name that is too long.
_LAST_ACTION = re.compile(".*(?=(?:发放|培[训育养]|评选|表彰|选树|慰问|帮扶|[资救]助|招募|提供)..)")
# Leftovers that are no name: 以上, 县妇联 or a bare verb such as 覆盖.
_FRAGMENT = re.compile(
    "^(?:[的了等]|以[上下内]|左右)|[的了在把将]$|^[省市县区镇乡]妇联$"
    "|^(?:覆盖|参[加与]|服务|改造|集体|个人|受益|惠及|带动|帮助|发[展放]|评选|表彰|培[育养]|人数|增加)$"
)
# A word that introduces those served, but not the end of 成为, 作为, 针对, 结对 or 面向.
_SERVING = "(?:(?<![成作针结面])[为对向给]|帮助|带动|动员|扶持)"
_MAX_NAME = 16
_SYNONYMS = {
    "legal_aid": "法律(?:援助|救助|帮助)",
    "mediated": "调[解处]|化解.{0,8}(?:纠纷|矛盾)",
    "consolation_money": "慰问(?:资?金|款)",
    "children": "(?:惠及|受益).{0,4}儿童",
    "posts_county": "[县区]级巾帼文明(?:示范)?岗",
    "posts_city": "市级巾帼文明(?:示范)?岗",
    "posts_province": "省级巾帼文明(?:示范)?岗",
    "screened": "(?:两癌|宫颈癌|乳腺癌).{0,6}(?:[筛普检]查|检测)",
    "loans": "(?:小额|创业|巾帼|贴息).{0,4}贷",
    "donations": "募[集捐]|捐[款赠]|善款",
    "job_posts": "(?:提供|招聘).{0,12}岗位",
    "proposals": "[议提]案",
    "handled_rate": "(?:信访|来[信访电]|求助|诉求)(?:案?件|事项)?的?(?:处理|办理|办结)率",
    "units_rate": "(?:两新|单位).{0,8}(?:组建|建会)率",
}
"""The usual words for the presets, besides their names."""
_ALSO_COUNTS = {
    "人": ("名", "位"),
    "名": ("人", "位"),
    "人次": ("人", "名", "位"),
    "个": ("家", "所", "支", "处"),
    "家": ("个",),
    "所": ("个",),
    "件": ("件次", "起", "宗", "例", "条", "份"),
    "场": ("场次", "次"),
    "场次": ("场", "次"),
    "次": ("场", "场次"),
    "万元": ("元",),
}
"""The other units in which a plan may state a target, by the indicator's unit."""


class Measure(NamedTuple):
    """An indicator that a proposed target may turn out to mean."""

    key: str
    name: str
    unit: str
    # Whether a yearly target (每年10场) may be multiplied by the years of the plan.
    adds_up: bool


class Wording(NamedTuple):
    """The words that belong to one target alone, and their sentence up to there."""

    own: str
    sentence: str


def match_measure(
    target: TargetProposal, wording: Wording, indicators: Iterable[Measure]
) -> Measure | None:
    """Return the indicator that the words name most fully, or else the counted target.

    Only indicators with a fitting unit compete. Any score above 0 beats a counted figure, and the
    exact unit breaks a tie.
    """
    plain = Wording(*(_NOISE.sub("", words).casefold() for words in wording))
    scores = {
        row: _score(row, plain)
        for row in indicators
        if target.unit in (row.unit, *_ALSO_COUNTS.get(row.unit, ()))
    }
    best = max(scores, key=lambda row: (scores[row], row.unit == target.unit), default=None)
    return best if best and scores[best] else _counted_measure(target)


def new_name(target: TargetProposal) -> str:
    """Propose an indicator's name: the thing counted, without who plans it, when or where.

    Returns "" if the words hold no such name. They are never cut to a length.
    """
    if not has_chinese(name := target.subject):
        return name
    for lead in (_BEFORE_NAME, _FOUNDING, _LAST_ACTION):
        is_needed = lead is not _LAST_ACTION or len(name) > _MAX_NAME
        if is_needed and (match := lead.match(mask_quotes(name))):
            name = name[match.end() :]
    served = f"{_SERVING}(?=(?:{re.escape(target.quantity)})?{re.escape(name)})"
    if len(name) > 4 and (preposition := re.search(served, target.source.words)):
        name = preposition[0] + name  # 为200名妇女提供体检
    name = re.sub('[“”"]|(?:等|新建|建成)$', "", name)
    return name if 2 <= len(name) <= _MAX_NAME + 4 and not _FRAGMENT.search(name) else ""


def new_kind(target: TargetProposal) -> str:
    """Propose the kind of an indicator made from a target's words, or "" if they are too few."""
    if len(new_name(target)) < 2 or not target.unit:
        return ""
    is_level = _LEVEL.search(target.source.words) and target.unit not in ("人次", "场", "期", "次")
    return "stock" if target.unit == "%" or is_level else "amount"


def _score(indicator: Measure, wording: Wording) -> int:
    """Return the length of an indicator's name if it is used, 1 for a synonym, or else 0.

    A name may be used in two parts: 推进美丽庭院建设，创建示范户100户 names 美丽庭院示范户.
    """
    name = _NAME_ENDING.sub("", _NOISE.sub("", indicator.name)).casefold()
    halves = ((name[:at], name[at:]) for at in range(2, len(name) - 1))
    is_split = any(head in wording.sentence and tail in wording.own for head, tail in halves)
    if _ABOUT.search(wording.own) and indicator.key in _SYNONYMS:
        return 0
    if name and (name in wording.own or is_split):
        return len(name)
    if not (synonyms := _SYNONYMS.get(indicator.key)):
        return 0
    # A later clause may repeat only the last word: 推进两癌免费筛查，完成筛查8000人.
    is_resumed = any(
        used[0][-2:] in wording.own for used in re.finditer(synonyms, wording.sentence)
    )
    return int(is_resumed or bool(re.search(synonyms, wording.own)))


def _counted_measure(target: TargetProposal) -> Measure | None:
    """Match a figure that is counted from activities: 培训班10期 is "courses"."""
    words = f"{target.subject} {target.source.words}"
    unit = target.unit
    is_training = _TRAINING.search(words)
    is_people = unit in ("人", "人次", "名")
    if is_people and _VOLUNTEERS.search(target.subject) and not is_training:
        is_serving = unit != "人次" and not _CHANGE.search(words)
        return Measure("volunteers", "", unit, adds_up=False) if is_serving else None
    if is_training and (is_people or unit in ("期", "班", "场", "场次", "次")):
        return Measure("learners" if is_people else "courses", "", unit, adds_up=True)
    if unit in ("场", "场次") or (
        unit in ("次", "期") and re.search("活动|讲座|宣讲|志愿服务", words)
    ):
        return Measure("sessions", "", unit, adds_up=True)
    return Measure("people", "", unit, adds_up=True) if unit == "人次" else None
