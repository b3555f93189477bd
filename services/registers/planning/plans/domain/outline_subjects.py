"""Find the subject of a target: the words that say what its number counts.

It is 培训班 in both 全年举办培训班10期 and 举办两期培训班.
"""

import re

from services.registers.planning.plans.domain.outline_qualifiers import QUALIFIER
from services.registers.planning.plans.domain.outline_quantities import ACTION, unit_of
from services.registers.planning.plans.domain.outline_text import MASK, mask_quotes

# A single character is dropped only where it is no part of a word: 和谐, 再就业, 行为.
# Words to drop from the start of a subject: 全年举办 or 继续开展, but not 继续教育.
_FILLER = re.compile(
    r"^(?:[\s、的并与将拟]|和(?![谐美睦])|及(?![时格])|共计|共同|共(?![享建富青读])|要(?![求素])"
    r"|再(?![就创婚生])|各(?![类级种项界村镇乡社街])|在(?![校职线岗园册])|为(?![民老])|使(?!用)"
    r"|对(?![口接象外])|今年|全年(?!龄)|年内|计划(?!生育)|继续(?!教育)|重点(?![人户对家项群])"
    rf"|全[省市县区镇乡](?:范围内?|性)?|(?:{ACTION})(?![率数]|生活|覆盖)[好起]?)+"
)
# Words to drop between a subject and its number: 达到 or 提高到, but not 行为.
_LINK = re.compile(
    r"(?:[\s的共各从]|(?<![送传表])达|(?<![行作成])为|(?<![自理])由|(?<![人户平])均|分别|达到|总数|数量"
    r"|(?<![纪摘需纲])要|必须|[比较][去上]年|(?:提高|提升|增加|发展|扩大|下降|保持|稳定|控制)[到至在])+$"
)
# The end of a subject that follows its number: 和 or 以及, but not 和谐.
_SUBJECT_END = re.compile(f"[、 ]|(?<!合)并|以及|(?<![{MASK}参普惠涉祥])[和及与](?![谐美睦时])")
_MAX_SUBJECT = 60


def chinese_subject(match: re.Match[str], before: str, after: str, *, is_last: bool) -> str:
    """Return the thing counted, after the number (两期培训班) or before it (妇女100人).

    The words after the number win, unless they lead straight into the next quantity, as 培训妇女
    does in 举办讲座2场培训妇女100人. A percentage keeps a rate that is named before it, such as
    覆盖率.
    """
    end = _SUBJECT_END.search(mask_quotes(after))
    following = after[: end.start() if end else len(after)].removeprefix("的").strip()
    leading = trim_subject(before)
    if (
        following
        and (is_last or end or not leading)
        and not (unit_of(match) == "%" and "率" in leading)
    ):
        return following[:_MAX_SUBJECT]
    return leading


def trim_subject(words: str) -> str:
    """Return the words before a number without qualifiers and general verbs."""
    words = _LINK.sub("", words[-2 * _MAX_SUBJECT :])
    parts = [_LINK.sub("", part) for part in QUALIFIER.sub("|", words).split("|")]
    last = next((part for part in reversed(parts) if _FILLER.sub("", part)), "")
    return _FILLER.sub("", last.rpartition("实现")[2] or last)[-_MAX_SUBJECT:]


def english_subject(match: re.Match[str], before: str, after: str) -> str:
    if match["noun"]:
        return match["noun"].strip()
    words = after.split()[1:4] if after.startswith(" of ") else before.split()[-5:]
    return " ".join(words).replace(MASK, "").strip(".")
