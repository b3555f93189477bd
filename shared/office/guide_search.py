"""Find sections of the guide."""

from shared.office.guide.sources import CONTENTS, page_href, page_names, sections_of
from shared.office.search import Hit, hit
from shared.parsing.keywords import Keywords
from shared.web.problems import language

_EXCERPT_LENGTHS = {"zh": 40, "en": 80}


def find_sections(word: str) -> list[Hit]:
    """Return sections in the reader's language: matches in a heading, then those in the text.

    The words may be in either language.
    """
    keywords = Keywords(word)
    if not keywords.is_specific:
        return []
    own, other = ("zh", "en") if language() == "zh" else ("en", "zh")
    in_heading = list[Hit]()
    in_text = list[Hit]()
    for name in (name for name in page_names() if name != CONTENTS):
        sections = sections_of(name, own)
        for section, twin in zip(sections, sections_of(name, other), strict=False):
            is_title = section is sections[0]
            href = page_href(name, "/office/guide", "" if is_title else section.anchor)
            page_title = "" if is_title else sections[0].heading
            if keywords.occur_in(section.heading) or keywords.occur_in(twin.heading):
                in_heading.append(hit(section.heading, href, page_title, _excerpt(section.text, 0)))
            elif (position := keywords.position_in(section.text)) is not None:
                excerpt = _excerpt(section.text, position)
                in_text.append(hit(section.heading, href, page_title, excerpt))
    return in_heading + in_text


def _excerpt(text: str, position: int) -> str:
    """Return the text around ``position``, cut between words where it has spaces."""
    length = _EXCERPT_LENGTHS[language()]
    start = max(position - length // 4, 0)
    if start:
        start = max(text.find(" ", start, position) + 1, start)
    end = start + length
    if end < len(text) and (space := text.rfind(" ", end - length // 4, end)) > 0:
        end = space
    return ("…" if start else "") + text[start:end] + ("…" if end < len(text) else "")
