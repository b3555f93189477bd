"""Find the numeric targets in a plan's sentences.

A text is cut into sentences and clauses. Each number with a unit is a candidate, and the words
before and after it decide whether it is a target:

>>> def read(text):
...     targets = find_targets(Source(0, 0, text))
...     return [(target.subject, int(target.amount), target.unit) for target in targets]
>>> read("举办培训班10期。")
[('培训班', 10, '期')]
>>> read("去年举办培训班10期。")  # last year's result
[]
>>> read("每人补助500元。")  # a rate per person
[]
>>> read("建设一支有责任心的队伍。")  # 一支 only means "a"
[]

Most patterns run on the result of ``mask_quotes``, which hides quoted names and has ASCII commas,
colons and brackets. It keeps the text's length, so a position in it is valid in the original.

The targets are only proposals, which a coordinator confirms or discards.
"""

import re
from collections.abc import Iterator
from decimal import Decimal

from services.registers.plans.domain.outline import Bound, Source, TargetProposal
from services.registers.plans.domain.outline_text import MASK, mask_quotes
from shared.parsing.numbers import number_in

_HAN = "零一二两三四五六七八九十百千万"
_DIGITS = r"[0-9]{1,9}(?:,[0-9]{3}){0,3}(?:\.[0-9]{1,4})?"
_NUMBER = f"{_DIGITS}|[{_HAN}]{{1,10}}"
# A unit is no unit where it begins another word: 家庭, 期间, 项目.
_UNIT = (
    "%|人次|场次|户次|期次|件次|个百分点|[学课]时|个?小时|节课|人(?![民大才员工口])|名(?!额)|位(?!一体)"
    "|户(?!籍)|家(?![庭长政风教])|个(?![案人体月]|工作日|季度)|场(?![所地])|期(?!间)|次|支(?![部持])"
    "|所(?!有)|项(?!目)|条(?!例)|件|份|册|篇|处|座|套|批|对|例|宗|堂|亩|间|元"
    "|棵|株|本(?![村镇乡县区市级年着])|张|台(?!账)|起(?![草来到点步])|幅(?!度)|平方米"
    "|副(?![主业])|节(?![日假约能目])|回(?![访家乡顾收])"
)
# A quantity with its unit: 10期 or 2至3万元 or 百分之八十 or 500余人次, but not 三家庭.
_CHINESE = re.compile(
    rf"(?<![0-9A-Za-z.+{_HAN}])(?P<percent>百分之)?(?P<low>{_NUMBER})"
    rf"(?:%? ?[-~至到] ?(?P<high>{_NUMBER}))? ?(?P<over>[多余])?(?P<scale>[千万亿]{{1,2}})?"
    rf"(?P<more>[多余])? ?(?(percent)|(?P<unit>{_UNIT}))"
    r"(?P<edge>及?以上|以内|以下|左右)?"
)
_NUMBER_WORDS = "one two three four five six seven eight nine ten eleven twelve".split()  # noqa: SIM905
_STOP = (
    "in|on|at|for|by|to|of|and|or|with|from|per|each|every|a|an|the|who|that|will|is|are|this"
    "|across|before|during|years?|months?|weeks?|days?|percent|hotline"
)
# A percentage, or a number with up to four words after it:
# 80% or "two training courses", but not "3 years".
_ENGLISH = re.compile(
    rf"(?<![\w.,/-])(?P<low>{_DIGITS}|{'|'.join(_NUMBER_WORDS)})(?:(?:-| to )(?P<high>{_DIGITS}))?"
    rf"(?: ?(?P<unit>%|per ?cent)|(?P<noun>(?: (?!(?:{_STOP})\b)[a-z][a-z'’-]{{1,20}}){{1,4}}))"
)
_SENTENCE = re.compile(r"(?:[^。;!?\n.]|\.(?! ))+")
_CLAUSE = re.compile(r"(?:[^,:()]|(?<=[0-9]),(?=[0-9]{3}))+")
# A negation before a comparison: 不超过 or 不得超过.
_NOT = "(?:不(?:[得能宜准要许]|应[当该]?|可以?|允许)?|严禁|禁止)"
_BOUNDS: dict[Bound, str] = {
    "at_least": f"{_NOT}[少低]于|至少|最少|(?<!不)超过|(?<![岁级及])及?以上|≥"
    "|at least|more than|no fewer than|over",
    "at_most": f"{_NOT}(?:超过|[高多]于)|最多|以内|(?<![岁级及])及?以下|≤"
    "|at most|no more than|up to",
    "about": "大约|(?<![预节公签合条相邀])约(?![谈定])|左右|about|around",
}
_EACH = "每(?:个?(?:乡镇|街道|社区|季度|[村镇乡县区校月])|半年|[年周人名户期场次])|年均"
# Words that give a target a deadline, a bound or a scope: 到2030年 or 至少 or 每村, but not 预约.
_QUALIFIER = re.compile(
    rf"(?:到|至|by )(?P<year>20[0-9]{{2}})(?:年[底末]?)?|(?P<deadline>20[0-9]{{2}})年[底末]?前"
    rf"|力争|争取|确保|累计|新增[加设]?|增长(?!率)|(?:提高|下降|降低)(?![到至班])|{_EACH}|各$"
    rf"|\b(?:each|every|per|a) (?:year|quarter|month|village|town)\b|\bannually|"
    + "|".join(f"(?<![a-z])(?P<{bound}>{words})(?![a-z])" for bound, words in _BOUNDS.items()),
    re.IGNORECASE,
)
# The qualifiers that make an amount apply to each year of the plan.
_YEARLY = re.compile("每年|年均| year|annually", re.IGNORECASE)
_ACTION = (
    "举办|举行|开展|组织(?!$)|召开|开办|开设|建立|建成|建设(?!$)|创建|打造|组建|成立|完成|实现"
)
# A verb after which a Chinese numeral is a count: 举办 or 慰问, but not 坚持.
_COUNTING = re.compile(
    f"{_ACTION}|培[训育养树]|评选|表彰|选树|推[荐出]|慰问|走访"
    "|帮扶|[资救]助|发放|招募|新[增建]|结对|办好|[为达]"
)
# A single character is dropped only where it is no part of a word: 和谐, 再就业, 行为.
# Words to drop from the start of a subject: 全年举办 or 继续开展, but not 继续教育.
_FILLER = re.compile(
    r"^(?:[\s、的并与将拟]|和(?![谐美睦])|及(?![时格])|共计|共同|共(?![享建富青读])|要(?![求素])"
    r"|再(?![就创婚生])|各(?![类级种项界村镇乡社街])|在(?![校职线岗园册])|为(?![民老])|使(?!用)"
    r"|对(?![口接象外])|今年|全年(?!龄)|年内|计划(?!生育)|继续(?!教育)|重点(?![人户对家项群])"
    rf"|全[省市县区镇乡](?:范围内?|性)?|(?:{_ACTION})(?![率数]|生活|覆盖)[好起]?)+"
)
# Words to drop between a subject and its number: 达到 or 提高到, but not 行为.
_LINK = re.compile(
    r"(?:[\s的共各从]|(?<![送传表])达|(?<![行作成])为|(?<![自理])由|(?<![人户平])均|分别|达到|总数|数量"
    r"|(?<![纪摘需纲])要|必须|[比较][去上]年|(?:提高|提升|增加|发展|扩大|下降|保持|稳定|控制)[到至在])+$"
)
# The end of a subject that follows its number: 和 or 以及, but not 和谐.
_SUBJECT_END = re.compile(f"[、 ]|(?<!合)并|以及|(?<![{MASK}参普惠涉祥])[和及与](?![谐美睦时])")
# Words after which a number is no target: 第 or 现有 or 坚持, but not 举办.
_NOT_AFTER = re.compile(
    r"(?:[第每这那同另唯统进届由从星期周的分]|以下|下列|上述|如下|现有)$"
    r"|(?:[坚持绕]{2}|围绕)$"
)
_IN_AREA = re.compile("(?:全[省市县区镇乡村]|辖区)$")  # 全县12个乡镇 describes the area
# The start of a clause that states a condition: 凡满3人的.
_CONDITION = re.compile(" ?(?:对于|凡)")
_CONTENTS = re.compile("(?:重点|主要)?(?:工作|任务|措施)")  # 12项工作 counts the plan's own parts
# Words that make a set phrase of the quantity before them: 方面 or 意识, but not 培训班.
_NOT_BEFORE = re.compile(
    "方面|维护|意识|自信|确立|代表|文明|全面|一[百批体]|规定|阶段"
    "|步骤|层面|结合|到位|转变|一$|性|全会|万[户家]"
)
# A clause about results so far: 去年, 截至目前 or 充实现有, but not 比去年. Nor do characters count
# that belong to two words: 原则上年底, 项目前期, 实现有效.
_PAST = re.compile(
    "(?<![比较])(?<!原则)[去上]年|过去|年来|以来|据统计|截[至止]|(?<!项)目前|共有|已经?[有建达]"
    "|(?:(?<!实)|(?<=[落充夯做抓核]实))现有(?![效序])"
    "|[Ll]ast year|[Cc]urrently"
)
# The opening of a review: 五年来 or 回顾, but not 今年.
_REVIEW = re.compile(" ?(?:[一二三四五十近几]{1,2}年来|过去|去年|回顾)")
_FUTURE = re.compile("今年|明年|今后|未来|将|力争|争取|计划|确保|再|到20[0-9]{2}年|will")
# Verbs that turn past results into new work: 巩固去年成果.
_BUILDS_ON = re.compile("巩固|深化|拓展|用好")
# A figure of speech that repeats "one": 成熟一个、发展一个, but not 建立一个.
_IDIOM = re.compile("[一-鿿]{2}一([个批家户名项件次场])(?:[、,]?[一-鿿]{2}一\\1)+")
# The value that a target starts from: 在去年800万元的基础上 or 由目前的60%提高到.
_BASELINE = re.compile(
    "在[^,。;]{1,30}基础上|[由从](?:现[在有]|目前|[去上]年|原来|20[0-9]{2}年)[^,。;]{1,12}?(?=..[到至])"
)
# A rate per person or occasion: 每人 or 户均, but not 每年.
_RATE = re.compile("每[人名位户期场次天日周]|[人户场]均")
_FREQUENCY = re.compile("每个?(?:月|季度?|半年)")
_EACH_PERSON = re.compile(" ?每[名位]")  # the subject of the rest of its sentence
# Words after which a number is no count: "Article " or "aged ", but not "train ".
_ENGLISH_NAME = re.compile(r"(?:[A-Z][a-z]+day|Article|No\.|Phase|Step|aged|the) $")
_ENGLISH_EACH = re.compile(r"\b(?:each|every|per|a) [a-z]+|annually")
_DIVISIBLE_UNITS = ("%", "个百分点", "元", "小时", "亩")
_OCCASIONS = ("期", "场", "次", "场次", "堂")
_COUNTS_ONE = re.compile(f"{_BOUNDS['at_least']}|{_BOUNDS['at_most']}|{_EACH}|新增|各$")
_BECOMES = re.compile("(?:[办变形]成|[成作]为|打造成|建设成|是)$")
_MAX_SUBJECT = 60


def looks_back(heading: str) -> bool:
    """Return whether a heading introduces past results: 五年来成绩显著."""
    is_ahead = _FUTURE.search(heading) or _BUILDS_ON.match(heading)
    return bool(_REVIEW.search(heading)) and not is_ahead


def find_targets(
    source: Source, *, is_introduction: bool = False, is_review: bool = False
) -> Iterator[TargetProposal]:
    """Yield the targets in the words of ``source``.

    Idioms, rates per person and figures about the past are not targets. Nor are the figures of an
    introduction or a review, until it looks ahead.
    """
    plain = _blank_baselines(source.words)
    masked = _IDIOM.sub(lambda idiom: MASK * len(idiom[0]), mask_quotes(plain))
    starts_in_past = is_review or is_introduction
    for sentence in _SENTENCE.finditer(masked):
        yield from _read_sentence(sentence, source, plain, is_past=starts_in_past)
        # Each sentence of an introduction starts in the past. Elsewhere, a review lasts from a
        # sentence that opens one until a sentence that looks ahead.
        if not is_introduction:
            is_in_review = starts_in_past or bool(_REVIEW.match(sentence[0]))
            starts_in_past = is_in_review and not _FUTURE.search(sentence[0])


def _read_sentence(
    sentence: re.Match[str], source: Source, plain: str, *, is_past: bool
) -> Iterator[TargetProposal]:
    """Yield a sentence's targets. ``plain`` is the source's text with its baselines blanked."""
    shared: list[re.Match[str]] = []  # 到2025年 holds for the rest of its sentence
    previous_subject = ""  # for a clause that does not say what it counts
    is_per_person = False
    for clause in _CLAUSE.finditer(sentence.string, *sentence.span()):
        masked = clause[0]
        words = plain[clause.start() : clause.end()]
        if is_past or _PAST.search(masked):
            is_past = not _FUTURE.search(masked)
        is_per_person = is_per_person or bool(_EACH_PERSON.match(masked))
        target = None
        if not (is_past or is_per_person or _CONDITION.match(masked)):
            blanked = source._replace(start=source.start + clause.start(), words=words)
            as_written = blanked._replace(words=source.words[clause.start() : clause.end()])
            for target in _read_clause(masked, blanked, shared, previous_subject):
                yield target._replace(source=as_written)
        qualifiers = _QUALIFIER.finditer(masked)
        shared = [match for match in qualifiers if _is_shared(match)][:2] or shared
        if target:
            previous_subject = target.subject
        elif words.strip() and not _RATE.search(masked):
            previous_subject = words


def _blank_baselines(words: str) -> str:
    """Replace the figure that a target starts from with spaces: 在去年800万元的基础上."""
    characters = [*words]
    for baseline in _BASELINE.finditer(mask_quotes(words)):
        characters[baseline.start() : baseline.end()] = " " * len(baseline[0])
    return "".join(characters)


def _is_shared(qualifier: re.Match[str]) -> bool:
    """Return whether a qualifier also applies to the later clauses of its sentence.

    A deadline does, and so does 每年 as a clause of its own: 每年，举办培训2期，慰问10户.
    """
    stands_alone = qualifier[0] == qualifier.string.strip() and _YEARLY.search(qualifier[0])
    return bool(qualifier["year"] or qualifier["deadline"] or stands_alone)


def _read_clause(
    masked: str, source: Source, shared: list[re.Match[str]], previous: str
) -> Iterator[TargetProposal]:
    """Yield the targets of one clause.

    ``shared`` holds the matches of _QUALIFIER that carry over from earlier clauses. A quantity
    without a subject takes that of the quantity before it, or else ``previous``: in
    举办培训班，不少于10期 it is 培训班.
    """
    is_english = masked.replace(MASK, "").replace("’", "").isascii()
    matches = list((_ENGLISH if is_english else _CHINESE).finditer(masked))
    subject = _trim(previous)
    is_area = False
    for at, match in enumerate(matches):
        # A quantity's words reach to its neighbours, but at most 80 characters to each side.
        is_last = at + 1 == len(matches)
        previous_end = matches[at - 1].end() if at else 0
        next_start = len(masked) if is_last else matches[at + 1].start()
        start = max(previous_end, match.start() - 80)
        end = min(next_start, match.end() + 80)
        before = masked[start : match.start()]
        after = masked[match.end() : end]
        if is_english:
            amounts = _read_english(match, before)
            subject = _english_subject(match, before, after)
        else:
            before_number = before.rstrip()
            # In 全县12个乡镇、200个村, the second number describes the area too.
            is_listed = is_area and before_number.endswith("、")
            is_area = match["unit"] != "%" and bool(is_listed or _IN_AREA.search(before_number))
            amounts = None if is_area else _read_chinese(match, before_number, after.lstrip())
            before = before.rpartition("、")[2] if at else before
            leading = source.words[match.start() - len(before) : match.start()]
            following = source.words[match.end() : end]
            subject = _subject(match, leading, following, is_last=is_last) or subject
        if amounts:
            # "|" stands for the quantity, so that no qualifier matches across it. It is removed
            # after 各, which is a qualifier only at the end of the text.
            around = f"{before.rstrip()}|{match.groupdict().get('edge') or ''}"
            if is_english and (each := _ENGLISH_EACH.search(after)):
                around += each[0]
            stated = [*_QUALIFIER.finditer(around.replace("各|", "各"))]
            yield _qualify(
                TargetProposal(amounts[0], _unit(match), subject, source), match, [*shared, *stated]
            )._replace(upper=amounts[1], quantity=source.words[slice(*match.span())])


def _unit(match: re.Match[str]) -> str:
    unit = match["unit"] or ("" if match.re is _ENGLISH else "%")
    return "%" if unit.startswith("per") else unit


def _qualify(
    target: TargetProposal, match: re.Match[str], qualifiers: list[re.Match[str]]
) -> TargetProposal:
    """Add the bound and deadline that the qualifiers state.

    Of conflicting bounds, the first in _BOUNDS wins. Of several years the last wins, so a clause's
    own year overrides an earlier clause's.
    """
    bounds = [bound for bound in _BOUNDS for qualifier in qualifiers if qualifier[bound]]
    if match.re is _CHINESE and (match["over"] or match["more"]):
        bounds.append("at_least")
    years = [
        year for qualifier in qualifiers if (year := qualifier["year"] or qualifier["deadline"])
    ]
    return target._replace(
        bound=bounds[0] if bounds else "exact",
        qualifiers=tuple(dict.fromkeys(qualifier[0] for qualifier in qualifiers)),
        is_yearly=any(_YEARLY.search(qualifier[0]) for qualifier in qualifiers),
        by_year=int(years[-1]) if years else None,
    )


def _read_chinese(
    match: re.Match[str], before: str, after: str
) -> tuple[Decimal, Decimal | None] | None:
    """Return the amount and the upper end of its range, unless the words are no target.

    ``before`` and ``after`` are the words of the clause on either side of the quantity.
    """
    amounts = _parse_chinese_range(match)
    if amounts is None:
        return None
    low, high = amounts
    unit = _unit(match)
    if low % 1 and unit not in _DIVISIBLE_UNITS:  # 3.8节 is Women's Day
        return None
    if _is_other_phrase(match, low, before, after):
        return None
    is_qualified = bool(match["edge"] or _QUALIFIER.search(before))
    if unit.endswith("小时") and not (is_qualified or "时长" in before):  # 24小时热线
        return None
    if _is_rate_or_share(unit, before, after) or _is_article(match, before, after):
        return None
    is_in_chinese_numerals = not match["low"][0].isdigit() and not match["percent"]
    if is_in_chinese_numerals and not (is_qualified or _is_count(low, unit, before, after)):
        return None
    return _without_zeros(low), high and _without_zeros(high)


def _parse_chinese_range(match: re.Match[str]) -> tuple[Decimal, Decimal | None] | None:
    """Return both ends of a quantity, or None if it is unreadable or its range does not rise.

    The scale holds for both ends: 2至3万元 is 20,000 to 30,000. A single number has no upper end.
    """
    scale = match["scale"] or ""
    low_text = "一百" if match["low"] == "百" else match["low"]  # 百名 is 100 people
    low = number_in(low_text + scale)
    if low is None:
        return None
    if not match["high"]:
        return low, None
    high = number_in(match["high"] + scale)
    if high is None or high <= low:
        return None
    return low, high


def _is_other_phrase(match: re.Match[str], amount: Decimal, before: str, after: str) -> bool:
    """Return whether the neighbouring words give the number another role than that of a target."""
    unit = _unit(match)
    if _NOT_AFTER.search(before[-2:]) and unit != "%":  # 第3期, 现有20个
        return True
    if before.endswith(("由", "从")):  # the starting point in 由60%提高到80%
        return True
    if unit == "项" and _CONTENTS.match(after):
        return True
    # 两个文明 is a set phrase, but 20个文明家庭 counts families.
    is_clearly_count = match["low"].isdigit() and amount > 9
    return bool(_NOT_BEFORE.match(after)) and not is_clearly_count


def _is_rate_or_share(unit: str, before: str, after: str) -> bool:
    """Recognise 每人500元, 每月1次, 500元/人 and 10个试点之一."""
    if _RATE.search(before) or (unit == "次" and _FREQUENCY.search(before)):
        return True
    return after.startswith("/") or "之一" in after[:12]


def _is_article(match: re.Match[str], before: str, after: str) -> bool:
    """Return whether 一个 only means "a", even after 确保 or 力争.

    It does in 确保办成一个鼓舞人心的盛会, but not in 每村至少建一个有特色的阵地.
    """
    if match["low"] != "一" or match["high"] or match["scale"] or _unit(match) in _OCCASIONS:
        return False
    is_counted = match["edge"] or _COUNTS_ONE.search(before)
    return not is_counted and bool("的" in after or _BECOMES.search(before))


def _without_zeros(amount: Decimal) -> Decimal:
    return amount if amount % 1 else Decimal(int(amount))


def _is_count(amount: Decimal, unit: str, before: str, after: str) -> bool:
    """Return whether a Chinese numeral counts something. 一个 and 一支 mostly just mean "a"."""
    if amount == 1 and unit not in _OCCASIONS:
        is_described = "的" in after or _QUALIFIER.match(after)  # 一支有责任心的队伍
        is_founded = re.search("(?:建立|建成|创建|组建|成立|新建|培育)$", before)
        return bool(is_founded) and not is_described and unit != "批"
    is_plain = unit in ("期", "场", "人次", "场次") or (len(before) > 3 and not after)
    return bool(_COUNTING.search(before)) or (amount > 1 and is_plain)


def _subject(match: re.Match[str], before: str, after: str, *, is_last: bool) -> str:
    """Return the thing counted, after the number (两期培训班) or before it (妇女100人).

    The words after the number win, unless they lead straight into the next quantity, as 培训妇女
    does in 举办讲座2场培训妇女100人. A percentage keeps a rate that is named before it, such as
    覆盖率.
    """
    end = _SUBJECT_END.search(mask_quotes(after))
    following = after[: end.start() if end else len(after)].removeprefix("的").strip()
    leading = _trim(before)
    if (
        following
        and (is_last or end or not leading)
        and not (_unit(match) == "%" and "率" in leading)
    ):
        return following[:_MAX_SUBJECT]
    return leading


def _trim(words: str) -> str:
    """Return the words before a number without qualifiers and general verbs."""
    words = _LINK.sub("", words[-2 * _MAX_SUBJECT :])
    parts = [_LINK.sub("", part) for part in _QUALIFIER.sub("|", words).split("|")]
    last = next((part for part in reversed(parts) if _FILLER.sub("", part)), "")
    return _FILLER.sub("", last.rpartition("实现")[2] or last)[-_MAX_SUBJECT:]


def _read_english(match: re.Match[str], before: str) -> tuple[Decimal, Decimal | None] | None:
    low = match["low"]
    # Years are no counts, and neither is 12338, the women's rights hotline.
    if re.fullmatch("(?:19|20)[0-9]{2}|12338", low) or _ENGLISH_NAME.search(before[-12:]):
        return None
    amount = Decimal(_NUMBER_WORDS.index(low) + 1) if low in _NUMBER_WORDS else number_in(low)
    return None if amount is None else (amount, number_in(match["high"] or ""))


def _english_subject(match: re.Match[str], before: str, after: str) -> str:
    if match["noun"]:
        return match["noun"].strip()
    words = after.split()[1:4] if after.startswith(" of ") else before.split()[-5:]
    return " ".join(words).replace(MASK, "").strip(".")
