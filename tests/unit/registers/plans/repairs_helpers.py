"""Helpers that test_repairs.py shares with other test files."""

from datetime import UTC, datetime
from itertools import count

from services.registers.planning.plans.domain.document import full_text
from services.registers.planning.plans.domain.drafts import new_draft
from services.registers.planning.plans.domain.outline_reader import read_text
from services.registers.planning.plans.domain.repairs import apply_repair
from services.registers.planning.plans.domain.spans import Span

PAST = "一、服务妇女就业\n全年举办烘焙培训18期。\n二、关爱儿童\n新建儿童之家7个。"
BODY = "一、做实家庭教育\n1、办好家长课堂。举办家长讲座30场。\n2、建好指导队伍。充实讲师力量。"


def read(text):
    return new_draft(
        "key",
        map(str, count()),
        read_text(text),
        "town",
        Span(2040),
        [],
        datetime(2030, 1, 1, tzinfo=UTC),
    )


def repair(draft, action, words="", **arguments):
    block_id = next(row["id"] for row in draft["blocks"] if words in full_text(row))
    return apply_repair(
        draft, {"action": action, "block_id": block_id, "words": words, **arguments}, []
    )
