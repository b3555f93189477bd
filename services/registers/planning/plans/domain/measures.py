"""Match a target in a plan's words with a measure, if both the thing and its unit agree.

完成两癌筛查8000人 matches the preset indicator "screened" by name. 举办讲座30场 matches "sessions"
by one of the rules in tie_rules.py. If nothing matches, ``new_name`` and ``new_kind`` propose a new
indicator.

For 举办培训班10期, a target's ``subject`` is 培训班, its ``quantity`` 10期, its ``unit`` 期, and
``source.words`` the whole clause. The user reviews every match.
"""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from services.registers.core.figures.domain.indicators import Indicator
from services.registers.planning.plans.domain import TARGETS
from services.registers.planning.plans.domain.outline import TargetProposal
from services.registers.planning.plans.domain.outline_text import fold, has_chinese, mask_quotes
from services.registers.planning.plans.domain.recorded import MEASURE_FIGURES, TEAM_VILLAGES
from services.registers.planning.plans.domain.target_words import (
    LEVEL,
    NOISE,
    Wording,
    read_wording,
)
from services.registers.planning.plans.domain.tie_rules import (
    ACTIVITY_RULES,
    ORGANISATION_RULES,
    RECORDED_THING,
    TEAM_IN_EACH_VILLAGE,
    TieRule,
)

_ABOUT = re.compile("宣传|宣讲|讲座|培训|志愿|确诊|患[者病]")  # 两癌筛查宣传 screens nobody
_ADDED = re.compile("新[增建]|新?[成建]立|组建")
# A number that holds for each of several units, and is therefore no total: 各村（社区）开展活动4场.
_EACH_UNIT = re.compile(
    "(?:每[个支所]?|各)(?:行政)?(?:村|社区|乡|镇|街道|单位|阵地|站点|服务队|队伍|妇女之家|儿童之家)|村均"
)
_TOTAL = re.compile("全[年县镇乡区市]|累计|[共合总]计")
_DISTINCT = "different:who"
_BY_RULE_ONLY = {rule.key for rule in (*ORGANISATION_RULES, *ACTIVITY_RULES)}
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
    "children": "(?:惠及|受益).{0,4}儿童",
    "posts_county": "[县区]级巾帼文明(?:示范)?岗",
    "posts_city": "市级巾帼文明(?:示范)?岗",
    "posts_province": "省级巾帼文明(?:示范)?岗",
    "screened": "(?:两癌|宫颈癌|乳腺癌).{0,6}(?:[筛普检]查|检测)",
    "loans": "(?:小额|创业|巾帼|贴息).{0,4}贷",
    "donations": "募[集捐]|捐[款赠]|善款",
    "job_posts": "招聘.{0,20}岗位|提供(?:就业)?岗位",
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
    "支": ("个",),
    "小时": ("个小时",),
    "件": ("件次", "起", "宗", "例", "条", "份"),
    "场": ("场次", "次"),
    "场次": ("场", "次"),
    "次": ("场", "场次"),
    "万元": ("元",),
}
"""The other units in which a plan may state a target, by the indicator's unit."""


class Measure(NamedTuple):
    """A measure that a proposed target may turn out to mean."""

    key: str
    name: str
    unit: str
    # Whether a yearly target (每年10场) may be multiplied by the years of the plan.
    adds_up: bool
    is_stock: bool = False
    is_own: bool = False  # whether an office defined it
    has_register: bool = False  # whether the office keeps a register of its own for it
    maximum: int = 0  # of TEAM_VILLAGES: the number of villages


def list_measures(indicators: Iterable[Indicator], villages: int) -> list[Measure]:
    """Describe the counted targets and these indicators for matching."""
    measures = [
        Measure(key, target.zh, target.unit, adds_up=target.aggregate != _DISTINCT)
        for key, target in TARGETS.items()
    ]
    for row in indicators:
        # The same 20 families may be visited in each year of a plan.
        is_distinct = MEASURE_FIGURES.get(row.key, row.figure).aggregate == _DISTINCT
        measure = Measure(
            row.key,
            row.zh,
            row.unit,
            adds_up=row.kind in ("amount", "running") and not is_distinct,
            is_stock=row.kind == "stock",
            is_own=bool(row.organisation_id),
            has_register=bool(row.register_id),
            maximum=villages if row.key == TEAM_VILLAGES else 0,
        )
        measures.append(measure)
    return measures


def match_measure(
    target: TargetProposal, earlier: str, measures: Sequence[Measure]
) -> Measure | None:
    """Return the measure whose thing and unit agree with a target, or None.

    ``earlier`` is the part of the sentence before the target's clause. A recorded figure comes
    before an indicator of the same name, which would have to be entered by hand. An indicator comes
    before the counts of activities.
    """
    wording = read_wording(target, earlier)
    by_key = {row.key: row for row in measures}
    if is_team_in_each_village(target, earlier):
        villages = by_key.get(TEAM_VILLAGES)
        return villages if villages and villages.maximum else None
    if _is_for_each_unit(wording):
        return None
    named = _named_indicator(target.unit, wording, measures)
    if named and named.has_register:
        return named
    recorded = by_key.get(_first_accepted(ORGANISATION_RULES, target.unit, wording))
    counted = by_key.get(_first_accepted(ACTIVITY_RULES, target.unit, wording))
    return recorded or named or counted


def is_team_in_each_village(target: TargetProposal, earlier: str) -> bool:
    sentence = read_wording(target, earlier).sentence
    return target.unit == "支" and bool(TEAM_IN_EACH_VILLAGE.search(sentence))


def has_unit(measure: Measure, unit: str) -> bool:
    """Check whether a plan may state a target in this measure in the given unit."""
    rules = (rule for rule in (*ORGANISATION_RULES, *ACTIVITY_RULES) if rule.key == measure.key)
    units = [measure.unit, *_ALSO_COUNTS.get(measure.unit, ())]
    return unit in units or any(unit in rule.units for rule in rules)


def _is_for_each_unit(wording: Wording) -> bool:
    """Check for 各村 in the sentence, unless a later clause returns to the total: ，全年举办2期."""
    earlier, _, clause = wording.sentence.rpartition(",")
    return bool(
        _EACH_UNIT.search(clause) or (_EACH_UNIT.search(earlier) and not _TOTAL.search(clause))
    )


def _first_accepted(rules: Iterable[TieRule], unit: str, wording: Wording) -> str:
    return next((rule.key for rule in rules if rule.accepts(unit, wording)), "")


def _named_indicator(unit: str, wording: Wording, measures: Iterable[Measure]) -> Measure | None:
    """Return the indicator that the words name most fully. The exact unit breaks a tie."""
    scores = {
        row: _score(row, wording)
        for row in measures
        if row.key not in _BY_RULE_ONLY and has_unit(row, unit)
    }
    best = max(scores, key=lambda row: (scores[row], row.unit == unit), default=None)
    return best if best and scores[best] else None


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
    """Propose the kind of an indicator made from a target's words, or "" if they are too few.

    None is proposed for what a register holds, as it would stay empty beside those records.
    """
    if len(new_name(target)) < 2 or not target.unit:
        return ""
    wording = read_wording(target, "")
    is_recorded = _first_accepted(ORGANISATION_RULES, target.unit, wording)
    if is_recorded or RECORDED_THING.fullmatch(wording.thing):
        return ""
    is_level = LEVEL.search(target.source.words) and target.unit not in ("人次", "场", "期", "次")
    return "stock" if target.unit == "%" or is_level else "amount"


def _score(indicator: Measure, wording: Wording) -> int:
    """Return the length of an indicator's name if it is used, 1 for a synonym, or else 0.

    A name may be used in two parts: 推进美丽庭院建设，创建示范户100户 names 美丽庭院示范户.
    """
    name = _NAME_ENDING.sub("", NOISE.sub("", fold(indicator.name))).casefold()
    halves = ((name[:at], name[at:]) for at in range(2, len(name) - 1))
    is_split = any(head in wording.sentence and tail in wording.own for head, tail in halves)
    if _ABOUT.search(wording.own) and indicator.key in _SYNONYMS:
        return 0
    # 新建妇女小组10个 says nothing about how many there shall be in all.
    is_added = _ADDED.search(wording.own) and not (wording.is_level or _ADDED.search(name))
    if indicator.is_stock and indicator.unit != "%" and is_added:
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
