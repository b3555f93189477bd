"""Errors for news items, and the choice of a default illustration by title or category."""

from shared.refusal import NotFound

MAX_TITLE = 60
MAX_TEXT = 3000
MAX_ABOUT = 100
TEXT_FIELDS = ("title", "text", "about")
ILLUSTRATION_KEYWORDS: tuple[tuple[str, tuple[str, ...]], ...] = (
    ("health", ("医", "诊", "健康", "急救", "献血", "health", "clinic")),
    ("law", ("法", "维权", "反诈", "反家暴", "law", "legal")),
    ("children", ("童", "亲子", "孩", "托管", "学生", "child", "kids")),
    ("learning", ("课", "培训", "技能", "教", "course", "training")),
    ("elderly", ("老", "长者", "elder", "old people")),
    ("green", ("环", "清洁", "河", "垃圾", "绿", "庭院", "green", "clean")),
    ("large", ("大型", "节", "夜市", "集市", "赛", "fair", "festival")),
    ("culture", ("文化", "文艺", "体育", "舞", "书", "展", "culture", "dance")),
)
DEFAULT_ILLUSTRATION = "kindness"
ILLUSTRATIONS = (*(name for name, _ in ILLUSTRATION_KEYWORDS), DEFAULT_ILLUSTRATION)


class NoSuchNews(NotFound):
    """Raised when a news item does not exist or is hidden from the caller."""

    zh = "该新闻不存在或已撤回。"
    en = "This news item does not exist or has been withdrawn."


def choose_illustration(title: str, kind: str) -> str:
    """Return the name of the first matching illustration, trying the title first."""
    for text in (title.lower(), kind.lower()):
        for name, keywords in ILLUSTRATION_KEYWORDS:
            if any(keyword in text for keyword in keywords):
                return name
    return DEFAULT_ILLUSTRATION
