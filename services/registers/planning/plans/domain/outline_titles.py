"""Find the words of a paragraph that name its work.

``masked`` is the text with quoted names hidden and with ASCII commas, colons and brackets, which is
what the patterns expect. A position in it is valid in the original.
"""

import re

from services.registers.planning.plans.domain.outline import MAX_TITLE_LENGTH, Source
from services.registers.planning.plans.domain.outline_dates import find_periods
from services.registers.planning.plans.domain.outline_targets import find_targets
from services.registers.planning.plans.domain.outline_text import has_chinese, mask_quotes

# Words before the work itself: "为了促进就业," or 我们将, but not 要求各村参加.
_LEAD_IN = re.compile(
    r"(?:为了?|结合|围绕|按照|根据|依托|通过|利用|针对|借(?![阅鉴])|在|以|到20|今年|In |By )"
    r"[^,]{0,40}, ?|要(?!求)"
    r"|(?:首先|其次|再次|最后|同时|此外|另外|因此|20[0-9]{2}年),|另?一方面,?"
    r"|(?:我们|.{0,4}妇联)还?(?:将要?|要(?!求)|打算)"
)
# Exceptions to _LEAD_IN. A clause that ends like 在广泛开展调研基础上 still only leads in.
_TASK_AFTER_LEAD = re.compile(  # 在社区新建妇女之家 is the work itself
    "(?:在|结合|围绕|依托|利用|针对).+(?:开展|举办|召开|新建|建立|成立|设立|组建|创建|发放)"
    "[^,的]{2,}(?<![中上下时后]),"
)
# The end of a sentence, or the start of its details: "。" or (责任部门, but not 1.5.
_TITLE_END = re.compile(r"[。;!?\n]|\.(?= |$)|\((?=责任|牵头|完成|时间)|:$")
_SHORT_TITLE = 30
# A sentence that states a fact: 家庭是社会的细胞 or 近年来, but not 一是举办培训.
_STATEMENT = re.compile(
    "^(?:眼下|当前|目前|如今|现在|近[几些]?年|随着|由于|长期以来|众所周知|只有)"
    "|^[^,]*(?:(?<![一二三四五六七八九十别其凡求点要标务])是|越来越|关系[到着]|事关|离不开|至关重要"
    "|[具有].{0,6}意义)"
)
# A word of intent: 要 or 计划, but not 重要.
_INTENTION = re.compile("(?<![重主需必])要(?!求)|将|计划|打算|开展|举办")


def explains(text: str) -> bool:
    """Return whether a text begins by stating a fact or a reason: 家庭是社会的细胞."""
    sentence = mask_quotes(text[:400]).partition("。")[0]
    return bool(_STATEMENT.search(sentence)) and not _INTENTION.search(sentence.partition(",")[2])


def skip_explanation(text: str) -> str:
    """Return the text from its first sentence that does not only explain, which may be none."""
    while explains(text):
        text = text.partition("。")[2].lstrip()
    return text


def cut_title(text: str) -> str:
    """Return the first words that name the work, ending where a sentence or clause does.

    >>> cut_title("3月，为了促进就业，举办家政培训班。各村组织报名。")
    '举办家政培训班'
    >>> cut_title("家庭是社会的细胞。评选最美家庭。")
    '评选最美家庭'
    """
    text = skip_explanation(text) or text
    masked = mask_quotes(text[:400])
    start = _find_title_start(text, masked)
    preferred_length = _SHORT_TITLE if has_chinese(text) else MAX_TITLE_LENGTH
    end = _find_title_end(masked, start, preferred_length)
    return text[start:end].strip(" ,，、") or text[:MAX_TITLE_LENGTH]


def _find_title_start(text: str, masked: str) -> int:
    """Return the position after an opening date and after the clauses that only lead in."""
    start = 0
    periods = find_periods(text[:40])
    if periods and periods[0].start == 0:
        after_date = masked[periods[0].end :]
        if after_date.strip(" :,。"):
            start = len(masked) - len(after_date.lstrip(" :,"))
    while lead := _LEAD_IN.match(masked, start):
        leaves_too_little = len(masked) - lead.end() < 5
        if _TITLE_END.search(lead[0]) or leaves_too_little or not _only_leads_in(lead[0]):
            break
        start = lead.end()
    return start


def _find_title_end(masked: str, start: int, preferred_length: int) -> int:
    """Return the end of the sentence or, if that is too far away, the best earlier break."""
    stop = _TITLE_END.search(masked, start + 1)
    end = stop.start() if stop else len(masked)
    # Each attempt applies only while the title is longer than the attempt's length.
    attempts = ((",:", preferred_length), (",:", MAX_TITLE_LENGTH), ("、( ", MAX_TITLE_LENGTH))
    for separators, length in attempts:
        if end - start <= length:
            continue
        # A cut must leave a title of at least six characters.
        cuts = [at for at in range(start + 6, start + length) if masked[at] in separators]
        if cuts:
            # Beyond the preferred length, stop at the first clause. Otherwise keep all that fits.
            takes_first = length != preferred_length and "," in separators
            end = cuts[0] if takes_first else cuts[-1]
    while masked[end : end + 1] == ",":
        comma = masked.rfind(",", start, end)
        if comma <= start or not _only_leads_in(masked[comma + 1 : end + 1].lstrip()):
            break
        end = comma  # the last clause only leads into words that were cut off
    return min(end, start + MAX_TITLE_LENGTH)


def _only_leads_in(clause: str) -> bool:
    """Return whether a clause gives a purpose, a means or a place, but no work."""
    is_work = _TASK_AFTER_LEAD.match(clause) or any(find_targets(Source(0, 0, clause)))
    return bool(_LEAD_IN.fullmatch(clause)) and not is_work
