"""The part of an organiser's summary that the work report quotes."""

import re

_MAX_BYTES = 360  # 120 Chinese characters, or about as much in English
_SENTENCE_END = re.compile(r"(?:[。！？]+|[.!?]+(?=\s))[”’）)]*|$")
_HEADING = re.compile(r"[^。！？.!?，,]{0,30}$")
_PERSONAL_NUMBER = re.compile(r"\d(?:[ -]?\d){6}")


def summary_excerpt(summary: str) -> str:
    """Return the first paragraph's opening sentences, whole and unchanged.

    Headings are skipped. The excerpt stops before anything that may be a phone or ID number.
    """
    lines = [line.strip() for line in summary.strip().splitlines()]
    only_line = lines[0] if len(lines) == 1 else ""
    paragraph = next((line for line in lines if not _HEADING.match(line)), only_line)
    excerpt = ""
    for end in _SENTENCE_END.finditer(paragraph):
        longer = paragraph[: end.end()]
        if len(longer.encode()) > _MAX_BYTES or _PERSONAL_NUMBER.search(longer):
            break
        if longer.count("“") == longer.count("”") and not longer.endswith((":", "：")):
            excerpt = longer
    return excerpt
