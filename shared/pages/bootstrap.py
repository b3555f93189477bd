"""Bootstrap's stylesheet without the parts that no page uses, which would delay a slow phone."""

import re

OMITTED = re.compile(
    r"\.(accordion|carousel|modal|offcanvas|navbar|nav-|(bs-)?popover|(bs-)?tooltip|toast"
    r"|drop(down|up|end|start)|spinner|placeholder|list-group|pagination|page-(link|item)"
    r"|btn-(close|group|check)|form-(floating|range|switch)|was-validated|link-|offset-"
    r"|(?!container)[a-z-]+-(lg|xl|xxl)-)|\[data-bs-theme=dark\]"
)
"""The classes that are left out: whole components, the dark theme, and utilities for
breakpoints above ``md``."""

# Enough for this one minified file, in 8 ms. tinycss2 would add 0.3 s to each web process's start.
_RULE = re.compile(r"([^{}]+)\{[^{}]*\}")
_NEGATION = re.compile(r":not\([^()]*\)")


def trim(stylesheet: str) -> str:
    """Remove the rules all of whose selectors need something in ``OMITTED``."""

    def keep_if_needed(rule: re.Match[str]) -> str:
        selectors = _NEGATION.sub("", rule[1]).split(",")
        return "" if all(map(OMITTED.search, selectors)) else rule[0]

    return _RULE.sub(keep_if_needed, stylesheet)
