"""Restate a published explanation for pages: in their units, and without volunteer numbers."""

import re

from shared.pages.words import minutes, t

_REASON = re.compile("：|: ")
_DURATION = re.compile(r"(\d+) (?:分钟|minutes)|(\d+)(?= more )")
_STAFF_NUMBERS = re.compile(r"由 \w+ 补录，\w+ 批准|back-entered by \w+, approved by \w+")


def restate_durations(explanation: str) -> str:
    """Turn "计 480 分钟" into "计 8小时". A reason, which follows a colon, stays as written."""
    # The entry's own page names the two people.
    explanation = _STAFF_NUMBERS.sub(t("经批准补录", "back-entered with approval"), explanation)
    colon = _REASON.search(explanation)
    end = colon.start() if colon else len(explanation)
    return _DURATION.sub(_restate, explanation[:end]) + explanation[end:]


def _restate(match: re.Match[str]) -> str:
    if match[2]:  # "20 more" would be unclear after "8 h"
        return minutes(int(match[2]))
    count = int(match[1])
    return minutes(count) if count >= 60 else match[0]
