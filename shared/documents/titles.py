"""Break the title of a paper into lines."""

import re

_TITLE_LINE = 20  # in characters
_TITLE_JOINT = re.compile(
    r"(?<=[一-鿿）])(?=20\d\d\S{0,5}年\S{0,3}工作(?:总结|计划|规划)$)|(?=(?:(?:公益|服务)*项目)?结项报告$)"
)


def break_title(title: str) -> str:
    """Break a title that needs two lines between its subject and its kind of paper."""
    joint = _TITLE_JOINT.search(title)
    if "\n" in title or not joint or not 0 < joint.start() <= _TITLE_LINE < len(title):
        return title
    return f"{title[: joint.start()]}\n{title[joint.start() :]}"
