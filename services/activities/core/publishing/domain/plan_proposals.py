"""Propose the plan item that an activity or a duty belongs to, from its title.

Two titles agree if they name the same field of work, or share a phrase of three characters:

>>> best_match("反家暴宣传", ["加强普法维权", "抓好技能培训"])
0
>>> best_match("志愿服务活动", ["加强普法维权", "抓好技能培训"]) is None
True

A title also agrees with an item whose text names it:

>>> best_match("渔嫂学堂第一课", ["学习理论", "守护海岸"], ["举办“渔嫂学堂”4场。", "净滩2次。"])
0

If two items agree about equally, neither is proposed. Staff see a proposal before it is saved.
"""

import re
from collections.abc import Iterable, Sequence
from itertools import zip_longest
from typing import NamedTuple

from services.activities.core.replicas.domain import CaseReplica
from shared.contracts.activity_fields import CLASS, CULTURE, SUPPORT_VISIT

_TOPIC_POINTS = 2
_MIN_POINTS = 2
_MIN_LEAD = 2
# A centre's name says nothing about children or families: 儿童之家值班 is no care for children.
_CENTRE = re.compile(r"(?:妇女|儿童|妇儿)*(?:之家|微家|驿站|活动中心)")
_VENUES = r"阵地"
_DUTY = r"值班|值守|\bduty\b"
_FIELDS_OF_WORK = (
    _VENUES,
    _DUTY,
    r"安全|平安|溺水|巡[河逻]|\bsafety\b",
    r"普法|法律|法治|维权|家暴|家庭暴力|民法典|宪法|权益|诈|禁毒|调解|\b(?:legal|law|rights)\b",
    r"就业|创业|招聘|春风行动|\b(?:jobs?|employment)\b",
    r"培训|技能|\b(?:training|skills?|courses?)\b",
    r"敬老|助老|爱老|养老|老人|老年|重阳|\b(?:elderly|seniors?)\b",
    r"儿童|六一|爱心妈妈|春蕾|助学|未成年|\bchild",
    r"困难|困境|慰问|走访|帮扶|送温暖",
    r"家庭教育|家教|家风|亲子|家长|最美家庭|\bparent",
    r"两癌|健康|义诊|体检|\bhealth",
    r"庭院|环境|垃圾分类|清洁|植树|\b(?:courtyards?|clean)",
    r"执委|妇联干部|妇干",
    r"宣讲|思想|党史|理论学习",
    r"文体|文艺|汇演|广场舞|运动会",
    r"三八|妇女节",
)
_NATURE_TOPICS = {CLASS: "培训", SUPPORT_VISIT: "慰问", CULTURE: "文体"}
_TOPICS = [re.compile(pattern) for pattern in _FIELDS_OF_WORK]
# These occur in the titles of any work, so sharing them means nothing.
_GENERAL = re.compile(
    "志愿者|志愿|服务|活动|工作|行动|项目|主题|专题|专项|系列|宣传|讲座|知识|建设|关爱|关心|常态化"
    "|妇女|妇联|巾帼|女性|全年|年度|开展|举办|组织|实施|落实|加强|强化|深化|推进|促进|提升|持续"
    "|[抓做用办][好实]|庆祝"
    r"|\b(?:the|and|for|with|day|women|volunteers?|services?|activity|activities|work|talks?)\b"
)
# The words of a plan's text are compared only as phrases, because it touches on many things.
_PHRASE = re.compile(r"(?=([\u4e00-\u9fff]{4}))")
_PHRASE_POINTS = 3
_CHINESE_PAIR = re.compile(r"(?=([\u4e00-\u9fff]{2}))")
_ENGLISH_WORD = re.compile(r"\b([a-z]{3,}?)s?\b")


class Proposal(NamedTuple):
    """An item, and the field that it fits: "title", "kind" or "nature"."""

    item: CaseReplica
    source: str


def propose_item(
    title: str, category: str, nature: str, host_path: str, items: Iterable[CaseReplica]
) -> Proposal | None:
    """Propose one of a year's items that fits the title, or else the category or the nature.

    Only the nearest plan at or above the host is searched.
    """
    depths = {key: depth for depth, key in enumerate(host_path.split("/"))}
    above = [item for item in items if item["organisation_id"] in depths]
    nearest = max((item["organisation_id"] for item in above), key=depths.__getitem__, default="")
    plan = [item for item in above if item["organisation_id"] == nearest]
    titles = [item["title"] for item in plan]
    texts = [item.get("imported_text") or "" for item in plan]
    topic = _NATURE_TOPICS.get(nature, "")
    sources = (
        ("title", _points(title, titles, texts)),
        ("kind", _points(category, titles, ())),
        ("nature", _points(topic, titles, ())),
        ("nature", [_TOPIC_POINTS if topic and topic in text else 0 for text in texts]),
    )
    for source, points in sources:
        # A later source must not decide between items that an earlier one fits equally.
        if max(points, default=0) >= _MIN_POINTS:
            index = _clear_winner(points)
            return None if index is None else Proposal(plan[index], source)
    return None


def best_match(title: str, item_titles: Sequence[str], texts: Sequence[str] = ()) -> int | None:
    """Return the index of the item that clearly agrees best, if it agrees well enough."""
    return _clear_winner(_points(title, item_titles, texts))


def _points(title: str, item_titles: Sequence[str], texts: Sequence[str]) -> list[int]:
    return [
        _score(title, item_title) + _PHRASE_POINTS * _is_named(title, text.replace(item_title, " "))
        for item_title, text in zip_longest(item_titles, texts, fillvalue="")
    ]


def _clear_winner(points: list[int]) -> int | None:
    best, second, *_ = sorted([*points, 0, 0], reverse=True)
    has_rival = second >= _MIN_POINTS and best - second < _MIN_LEAD
    return None if best < _MIN_POINTS or has_rival else points.index(best)


def _is_named(title: str, text: str) -> bool:
    """Check whether a text has a phrase of the title that says more than 志愿服务 or 妇女之家."""
    phrases = (phrase for phrase in _PHRASE.findall(_CENTRE.sub(" ", title)) if phrase in text)
    # A phrase may cut a general word in two, as 愿服务活 does, so whole words are removed first.
    _, words = _read(title)
    return any(words.intersection(_CHINESE_PAIR.findall(phrase)) for phrase in phrases)


def _score(title: str, item_title: str) -> int:
    topics, words = _read(title)
    item_topics, item_words = _read(item_title)
    if topics - {_VENUES, _DUTY} and _VENUES not in title:
        topics.discard(_VENUES)  # in 妇女之家家政培训班, the centre is only the room
    points = _TOPIC_POINTS * len(topics & item_topics) + len(words & item_words)
    # An item such as 做好消防工作 has only one word to share.
    has_all_words = bool(item_words) and item_words <= words
    return points + int(has_all_words)


def _read(title: str) -> tuple[set[str], set[str]]:
    """Return a title's fields of work, and its English words and pairs of Chinese characters."""
    text = _CENTRE.sub(" 阵地 ", title.casefold())
    topics = {topic.pattern for topic in _TOPICS if topic.search(text)}
    # A centre is often only the room, so it scores as a field of work but not as a word too.
    text = _GENERAL.sub(" ", text.replace(" 阵地 ", " "))
    return topics, {*_CHINESE_PAIR.findall(text), *_ENGLISH_WORD.findall(text)}
