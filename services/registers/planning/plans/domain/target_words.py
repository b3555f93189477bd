"""Cut out the words that say what one target counts.

>>> from services.registers.planning.plans.domain.stated_targets import stated_targets
>>> text = "全年新建妇女之家不少于3个、儿童之家2个"
>>> [read_wording(target, "").thing for target in stated_targets(text)]
['新建妇女之家', '新建儿童之家']
"""

import re
from typing import NamedTuple

from services.registers.planning.plans.domain.outline import TargetProposal
from services.registers.planning.plans.domain.outline_quantities import CHINESE_QUANTITY
from services.registers.planning.plans.domain.outline_text import fold

# Words for a level to reach (a stock) rather than an amount to add: 达到, 提高到.
LEVEL = re.compile("达到|达(?=[0-9])|保持在?|稳定在|(?:提[高升]|发展|增加|扩大)[到至]")
NOISE = re.compile(r"[“”\"'‘’\s]")
# Words of time, scope and resolve, which do not change what is counted.
_PADDING = re.compile(
    "(?:[到至]?20[0-9]{2}|[全今明本每])年度?[底末]?[前内]?|年[底末]前?|年内|[0-9]+月底?前"
    "|在?全[县镇乡区市](?:范围)?内?|力争|争取|确保|计划|继续|努力|累计|[共合总]计|总数|数量"
    "|积极|深入|大力|广泛|持续|进一步"
    "|不[少低]于|至少|以上|左右|超过|突破|^[使共并拟再]|[共约的]$"
)
# A verb that holds for a whole list: 新建 in 新建妇女之家3个、儿童之家2个.
_LIST_VERB = re.compile("新[建增]|建[成立]|成立|组建|表彰|评选")
_VERB = re.compile(
    f"{_LIST_VERB.pattern}|举办|开展|组织|发[展放]|招募|培[训育]|走访|慰问|结对|服务群众"
)


class Wording(NamedTuple):
    """The words of one target."""

    own: str  # its part of the clause, as written
    thing: str  # the same without the quantity and padding: 走访困难家庭
    sentence: str  # its sentence up to the end of its clause
    is_level: bool  # whether it states how many there shall be, rather than how many more


def sentence_before(text: str, start: int) -> str:
    """Return the part of a sentence that precedes the clause at ``start``, or at most its end."""
    return re.split("[。\n]", text[max(start - 80, 0) : start])[-1].replace("；", "，")


def read_wording(target: TargetProposal, earlier: str) -> Wording:
    """Return a target's words. ``earlier`` is the part of its sentence before its clause."""
    clause = _plain(target.source.words)
    own = _own_part(clause, _plain(target.quantity), _plain(target.subject))
    thing = _thing(own, _plain(target.quantity))
    verb = _LIST_VERB.match(_PADDING.sub("", clause))
    is_level = bool(LEVEL.search(own) or "累计" in own)
    if verb and not (is_level or _VERB.match(thing) or clause.startswith(own)):
        thing = verb[0] + thing
    return Wording(own, thing, _plain(earlier) + clause, is_level and not thing.startswith("新"))


def _plain(words: str) -> str:
    return NOISE.sub("", fold(words)).casefold()


def _own_part(clause: str, quantity: str, subject: str) -> str:
    """Leave out the words of the clause's other targets, so that none takes a neighbour's measure.

    The subject is added if it stands elsewhere, as in 举办培训班，不少于10期 or in a table.
    """
    if len(CHINESE_QUANTITY.findall(clause)) > 1:
        parts = [
            part for part in re.split("、|并且?", clause) if quantity in part and subject in part
        ]
        is_alone = len(parts) == 1 and len(CHINESE_QUANTITY.findall(parts[0])) == 1
        return parts[0] if is_alone else subject
    return clause if subject in clause else subject + clause


def _thing(own: str, quantity: str) -> str:
    words = LEVEL.sub("", own).replace(quantity, "")
    # Twice, because some padding counts only at either end: 共 in 全年共走访.
    return _PADDING.sub("", _PADDING.sub("", words))
