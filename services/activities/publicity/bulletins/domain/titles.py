"""Turn an activity's title into a Chinese headline or sentence for a bulletin.

A sentence needs a verb, and Chinese has different verbs for holding a meeting, a ceremony and a
class. The title's last word decides which one fits.
"""

import re
from typing import NamedTuple

_HAN = re.compile("[\u3400-\u9fff]")
_WIDE = {",": "，", ":": "：", ";": "；", "!": "！", "?": "？", "(": "（", ")": "）"}
# Half-width punctuation: the colon of "主题:敬老", but not that of "9:30".
_NARROW_PUNCTUATION = re.compile(r"[;!?()]|(?<!\d)[,:]|[,:](?!\d)")
_QUOTATION = re.compile("“[^“”]*”|《[^《》]*》|「[^「」]*」|【[^【】]*】")
_STRAIGHT_QUOTATION = re.compile(r'"([^"]*)"')
_SINGLE_QUOTES = str.maketrans("“”", "‘’")
# The town or village at the start of a location or an office: 东河村 in 东河村文化礼堂.
_AREA = re.compile("[\u3400-\u9fff]{2,6}?(?:村|社区|镇|乡|街道)")
# What is left of 东河村的春天, 东河村民议事, 青山镇长跑 or 敬老院行 without the location.
_NEEDS_ITS_START = re.compile(r"[的里之与和及民长级委、，·]|.?$|(?:活动|工作|服务)$")
_MIN_LOCATION = 3  # characters; fewer, such as 中心, are also common in other words
# A verb for holding an event. 组织 is one in 组织义诊, but part of a noun in 组织生活会.
_VERB = re.compile("组织开展|开展|举办|举行|召开|^组织(?!生活|建设|部|员)")
# A remark in brackets at the end, such as （第二期）, "second session".
_NOTE = re.compile("（[^（）]*）$")
# The pause in a slogan: "情暖夕阳，爱在重阳" and "情暖夕阳 爱在重阳", but not "AI 体验".
_SLOGAN_BREAK = re.compile("[，！？：；·|—]|(?<=[\u3400-\u9fff]) (?=[\u3400-\u9fff])")
# The first match wins, so 座谈会 is a meeting before the last row can take its 会 for a show. A
# title that matches none gets the general 开展…活动 ("carry out the … activity").
_VERBS_BY_ENDING = (
    ("召开", re.compile("(?:会议|座谈会|例会|推进会|部署会|生活会)$")),  # meetings
    ("举行", re.compile("(?:仪式|典礼)$")),  # ceremonies
    ("开展", re.compile("(?:活动|行动|服务|工作|值班|值守|演练)$")),  # activities and work
    ("举办", re.compile("(?:讲座|培训|班|课|课堂|课程|讲堂|沙龙|论坛|营)$")),  # classes
    ("举办", re.compile("(?:赛|演出?|(?<!社)会|[画影品果]展|展览)$")),  # shows; 社会 is "society"
)
# A headline may break after a closing quotation mark, a space or a verb.
_JOINT = re.compile("[”》 ]|开展|举办|举行|召开")
_LINE = 20  # in characters
_MIN_OWN_SUBJECT = 3  # characters before a title's verb; fewer are an adverb such as 联合


def widen_punctuation(text: str) -> str:
    """Restore the Chinese punctuation that a one-line field stores at half width."""
    if not _HAN.search(text):
        return text
    quoted = _STRAIGHT_QUOTATION.sub(r"“\1”", text)
    return _NARROW_PUNCTUATION.sub(lambda match: _WIDE[match[0]], quoted)


def tidy_title(title: str, host: str) -> str:
    """Return the title without a leading host and a final full stop."""
    text = widen_punctuation(title).rstrip("。！. ")
    return text.removeprefix(host).lstrip("：， ") or text


def is_quoted(text: str) -> bool:
    return bool(_QUOTATION.fullmatch(text))


def quote(text: str) -> str:
    """Put a title in quotation marks, unless it is in some. Those inside it become single.

    >>> quote("“情暖夕阳”，爱在重阳"), quote("《民法典》")
    ('“‘情暖夕阳’，爱在重阳”', '《民法典》')
    """
    text = _STRAIGHT_QUOTATION.sub(r"“\1”", text)
    return text if is_quoted(text) else f"“{text.translate(_SINGLE_QUOTES)}”"


def _blank_quotations(text: str) -> str:
    """Blank out the quotations at their own length, so that positions still fit ``text``."""
    return _QUOTATION.sub(lambda quotation: "_" * len(quotation[0]), text)


def _find_verb(text: str) -> re.Match[str] | None:
    """Find a verb such as 开展 that is outside quotations and has an object."""
    verb = _VERB.search(_blank_quotations(text))
    # 活动 ("activity") alone is no object: 开展活动 has no verb in this sense.
    return verb if verb and text[verb.end() :].removeprefix("活动") else None


class Predicate(NamedTuple):
    """A title as a verb with its object: 开展, 包饺子, 活动 and （第二期）."""

    verb: str
    name: str
    ending: str
    note: str

    def __str__(self) -> str:
        return "".join(self)


def build_predicate(title: str, host: str) -> Predicate:
    """Return the title as a verb with its object. A slogan is put in quotation marks.

    >>> for title in ("包饺子", "普法讲座（第二期）", "情暖夕阳，爱在重阳", "东河村义诊"):
    ...     print(build_predicate(title, "东河村妇联"))
    开展包饺子活动
    举办普法讲座（第二期）
    开展“情暖夕阳，爱在重阳”活动
    开展义诊活动
    """
    text = tidy_title(title, host)
    verb = _find_verb(text)
    # ``subject`` is what is held. Any words before the title's own verb are dropped.
    subject = text[verb.end() :] if verb else text
    name = _NOTE.sub("", subject) or subject
    note = subject[len(name) :]
    if area := _AREA.match(host):
        name = _remove_start(name, area[0])
    fitting = next((word for word, ending in _VERBS_BY_ENDING if ending.search(name)), "")
    has_pause = _SLOGAN_BREAK.search(_blank_quotations(name))
    is_slogan = not _HAN.search(name) or (not fitting and has_pause)
    # Add 活动 ("activity"), unless the name already ends with a kind of event or its verb needs
    # none.
    ending = "" if fitting or (verb and verb[0] in ("组织", "召开")) else "活动"
    word = verb[0] if verb else fitting or "开展"
    return Predicate(word, quote(name) if is_slogan else name, ending, note)


def is_gathering(title: str) -> bool:
    """Check whether people attend an event, such as a meeting or a fair, rather than being served.

    >>> [is_gathering(title) for title in ("女性专场招聘会", "普法讲座活动", "义诊")]
    [True, True, False]
    """
    name = _NOTE.sub("", tidy_title(title, "")).removesuffix("活动").rstrip("”")
    return any(ending.search(name) for verb, ending in _VERBS_BY_ENDING if verb != "开展")


def separate_location(predicate: Predicate, location: str) -> tuple[Predicate, str]:
    """Return the predicate and the location, so that a sentence with both names the location once.

    >>> for title in ("敬老院包饺子", "青山镇义诊", "走进敬老院"):
    ...     predicate, rest = separate_location(build_predicate(title, "县妇联"), "青山镇敬老院")
    ...     print(predicate, rest or "-")
    开展包饺子活动 青山镇敬老院
    开展义诊活动 青山镇敬老院
    开展走进敬老院活动 -
    """
    if location in str(predicate):
        return predicate, ""
    name = predicate.name
    if area := _AREA.match(location):
        name = _remove_start(name, area[0])
    endings = (location[start:] for start in range(len(location) - _MIN_LOCATION + 1))
    venue = next((ending for ending in endings if ending in name), "")
    name = _remove_start(name, venue)
    if venue and venue in name:
        return predicate, ""
    return predicate._replace(name=name), location


def _remove_start(name: str, start: str) -> str:
    """Remove the start of a name, unless the rest could not stand alone."""
    rest = name.removeprefix(start).lstrip()
    return name if _NEEDS_ITS_START.match(rest) else rest


def build_headline(title: str, host: str) -> str:
    """Return the host with the predicate, or a title that is a sentence already.

    东湖村开展义诊 names who acts, and stays as it is. 义诊 becomes 县妇联开展义诊活动.
    """
    text = tidy_title(title, host)
    verb = _find_verb(text)
    if verb and verb.start() >= _MIN_OWN_SUBJECT:
        return text
    return f"{host}{build_predicate(title, host)}"


def break_headline(headline: str) -> str:
    """Break a Chinese headline of two lines after its verb or a quotation, not within a word."""
    length = len(headline)
    ends = [joint.end() for joint in _JOINT.finditer(headline)]
    # Break only a headline that is longer than a line, and only where both halves fit.
    fitting = [end for end in ends if length - _LINE <= end <= _LINE < length]
    if not fitting or not _HAN.match(headline):
        return headline
    end = min(fitting, key=lambda end: abs(length - 2 * end))  # nearest to the middle
    return f"{headline[:end].rstrip()}\n{headline[end:]}"
