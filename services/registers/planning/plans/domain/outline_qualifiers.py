"""Read the words that give a target a deadline, a bound or a scope.

In 到2030年，每村至少建1个阵地, the qualifiers are 到2030年, 每村 and 至少.
"""

import re
from collections.abc import Sequence

from services.registers.planning.plans.domain.outline import Bound, TargetProposal

# A negation before a comparison: 不超过 or 不得超过.
_NOT = "(?:不(?:[得能宜准要许]|应[当该]?|可以?|允许)?|严禁|禁止)"
BOUNDS: dict[Bound, str] = {
    "at_least": f"{_NOT}[少低]于|至少|最少|(?<!不)超过|(?<![岁级及])及?以上|≥"
    "|at least|more than|no fewer than|over",
    "at_most": f"{_NOT}(?:超过|[高多]于)|最多|以内|(?<![岁级及])及?以下|≤"
    "|at most|no more than|up to",
    "about": "大约|(?<![预节公签合条相邀])约(?![谈定])|左右|about|around",
}
EACH = "每(?:个?(?:乡镇|街道|社区|季度|[村镇乡县区校月])|半年|[年周人名户期场次])|年均"
# Words that give a target a deadline, a bound or a scope: 到2030年 or 至少 or 每村, but not 预约.
QUALIFIER = re.compile(
    rf"(?:到|至|by )(?P<year>20[0-9]{{2}})(?:年[底末]?)?|(?P<deadline>20[0-9]{{2}})年[底末]?前"
    rf"|力争|争取|确保|累计|新增[加设]?|增长(?!率)|(?:提高|下降|降低)(?![到至班])|{EACH}|各$"
    rf"|\b(?:each|every|per|a) (?:year|quarter|month|village|town)\b|\bannually|"
    + "|".join(f"(?<![a-z])(?P<{bound}>{words})(?![a-z])" for bound, words in BOUNDS.items()),
    re.IGNORECASE,
)
# The qualifiers that make an amount apply to each year of the plan.
_YEARLY = re.compile("每年|年均| year|annually", re.IGNORECASE)


def is_shared(qualifier: re.Match[str]) -> bool:
    """Return whether a qualifier also applies to the later clauses of its sentence.

    A deadline does, and so does 每年 as a clause of its own: 每年，举办培训2期，慰问10户.
    """
    stands_alone = qualifier[0] == qualifier.string.strip() and _YEARLY.search(qualifier[0])
    return bool(qualifier["year"] or qualifier["deadline"] or stands_alone)


def qualify(
    target: TargetProposal, qualifiers: Sequence[re.Match[str]], *, is_minimum: bool
) -> TargetProposal:
    """Add the bound and deadline that the qualifiers state. ``is_minimum`` is for 500余人次.

    Of conflicting bounds, the first in BOUNDS wins. Of several years the last wins, so a clause's
    own year overrides an earlier clause's.
    """
    bounds = [bound for bound in BOUNDS for qualifier in qualifiers if qualifier[bound]]
    if is_minimum:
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


def find_qualifiers(before: str, after: str) -> list[re.Match[str]]:
    """Return the qualifiers in the words on either side of a quantity."""
    # "|" stands for the quantity, so that no qualifier matches across it. It is removed after 各,
    # which is a qualifier only at the end of the text.
    around = f"{before.rstrip()}|{after}"
    return [*QUALIFIER.finditer(around.replace("各|", "各"))]
