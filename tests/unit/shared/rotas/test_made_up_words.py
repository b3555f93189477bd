"""A made-up word in any text that governs a rota's turns raises a doubt."""

from dataclasses import replace
from functools import partial

import pytest

from shared.rotas.reading import read_rota
from shared.spreadsheets import read_sheets
from tests.support.made_up_words import Reading, run_trials
from tests.unit.shared.rotas.layouts import LAYOUTS, PEOPLE, build_sheet

SEED = 1
NAMES = [name for name in LAYOUTS if name != "a closing sentence"]  # which puts nobody on duty
# The check takes each line of a message for a title, although these put nobody on duty: a greeting,
# a contact, a vacant shift, and leave, which holds whatever its reason. They need only be listed.
ONLY_LISTED = (
    *("请大家准时到岗", "有事提前说", "例 王芳", "联系人：", "地点：同上"),
    *("下午：休息", "下午：还缺人", "请个假"),
)
SENDER_LINE = "2026/10/30"  # whose nickname may have any words around the name


def read(content, merged):
    sheets = [replace(sheet, merged=merged) for sheet in read_sheets("rota.xlsx", content)]
    turns = read_rota(sheets, PEOPLE).turns
    venues = {turn.venue for turn in turns if turn.venue}
    doubts = venues if len(venues) > 1 else set()  # staff are asked which of several is this duty
    results = []
    for turn in turns:
        if turn.role in ("signer", "note"):
            continue
        doubts.update((text.where, text.words) for text in turn.unused)
        is_listed_as_unplaced = turn.role or not turn.slot.has_days or turn.name not in PEOPLE
        if is_listed_as_unplaced or turn.remark or turn.mark:
            doubts.add((turn.where, turn.name, turn.role, turn.remark, turn.mark, turn.mark_words))
        elif not turn.is_off:
            results.append((turn.name, turn.slot, turn.venue))
    return Reading(results or doubts, doubts)


def try_layout(name, seed):
    text, _, merges = LAYOUTS[name]
    sheet = build_sheet(text, merges)
    book = {"Sheet1": [line.cells for line in sheet.lines]}
    return run_trials(book, partial(read, merged=sheet.merged), seed)


@pytest.mark.parametrize("name", NAMES)
def test_a_made_up_word_is_never_passed_over(name):
    text, _, merges = LAYOUTS[name]
    for trial in try_layout(name, SEED):
        if trial.outcome == "silent" and SENDER_LINE not in trial.spot.text:
            assert any(part in trial.spot.text for part in ONLY_LISTED), trial.changed_text
            changed = build_sheet(text.replace(trial.spot.text, trial.changed_text), merges)
            listed = "".join(unused.words for unused in read_rota([changed], PEOPLE).unused)
            assert set(trial.changed_text) - set(trial.spot.text) - set("（）") <= set(listed)
