"""Restate the minutes of a published explanation in the units that pages use."""

import re

from shared.pages.words import minutes

_REASON = re.compile("：|: ")
_DURATION = re.compile(r"(\d+) (?:分钟|minutes)|(\d+)(?= more )")


def restate_durations(explanation: str) -> str:
    """Turn "计 480 分钟" into "计 8小时". A reason, which follows a colon, stays as written."""
    colon = _REASON.search(explanation)
    end = colon.start() if colon else len(explanation)
    return _DURATION.sub(_restate, explanation[:end]) + explanation[end:]


def _restate(match: re.Match[str]) -> str:
    if match[2]:  # "20 more" would be unclear after "8 h"
        return minutes(int(match[2]))
    count = int(match[1])
    return minutes(count) if count >= 60 else match[0]
