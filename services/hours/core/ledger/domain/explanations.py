"""Explain to a volunteer how the minutes of a credit or reversal were calculated.

Attended 09:02–11:47 (shift 09:00–11:30), 148 minutes credited
09:00–11:30 的场次，09:02 签到、11:47 签退，计 148 分钟

The opening sentence is followed by notes, which are keys of ``_NOTES``. The journal's fields are
described in journal_types.py. Times that are integers are minutes since 1970.
"""

from datetime import tzinfo
from functools import lru_cache

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.times import to_epoch_minute, to_local_time
from services.hours.core.ledger.domain.visits import is_visit
from shared.language.stored_texts import localise

_LATE_CHECK_OUT_MINUTES = 30  # minutes; a slightly late check-out needs no explanation
_NOTES = {
    "void": {"zh": "此考勤已作废：{reason}", "en": "this attendance was voided: {reason}"},
    "outside": {"zh": "在场时间不在场次时间内", "en": "the attendance was outside the shift"},
    "from": {"zh": "自 {start} 起计", "en": "counted from {start}"},
    "until": {"zh": "计至 {end}", "en": "counted until {end}"},
    "longer": {
        "zh": "场次结束后的 {after} 分钟不计",
        "en": "the {after} minutes after the shift ended do not count",
    },
    "overtime": {
        "zh": "含经批准的场次外时间",
        "en": "includes approved time outside the shift",
    },
    "own_word": {
        "zh": "其余时间只有本人证明，经他人核实后计入",
        "en": "only the volunteer vouches for the rest, which counts once a colleague confirms it",
    },
    "overlap": {
        "zh": "另有 {overlap} 分钟已计入较早签到的服务",
        "en": "{overlap} more {counts} towards an earlier check-in",
    },
    "short": {
        "zh": "在场不足所要求的 {needed} 分钟，不计时",
        "en": "attended for less than the required {needed_text}",
    },
    "rest": {"zh": "扣除休息 {rest} 分钟", "en": "{rest_text} deducted for breaks"},
    "step": {"zh": "按 {step} 分钟向下取整", "en": "rounded down to a multiple of {step} minutes"},
    "nearest": {
        "zh": "按 {step} 分钟就近取整",
        "en": "rounded to the nearest multiple of {step} minutes",
    },
    "travel": {"zh": "含路途 {travel} 分钟", "en": "includes {travel_text} of travel time"},
    "held": {
        "zh": "另有 {held} 分钟超出每日 {limit} 分钟的上限，经上级组织批准后计入",
        "en": "{held} more {are} over the limit of {limit_text} a day and will count once approved",
    },
    "forgotten": {
        "zh": "未签退，由系统代为签退",
        "en": "no check-out was recorded, so it was set automatically",
    },
    "moved": {
        "zh": "未签退，由系统按签到时的场次结束时间或最近一次签到时间代为签退",
        "en": "no check-out was recorded, so it was set to the shift's end time as of check-in"
        " or to the latest check-in",
    },
    "ended": {
        "zh": "服务提前结束，由系统代为签退：{reason}",
        "en": "the shift ended early and check-out was automatic: {reason}",
    },
    "back": {
        "zh": "由 {filed} 补录，{approved} 批准",
        "en": "back-entered by {filed}, approved by {approved}",
    },
    "corrected": {"zh": "更正原因：{reason}", "en": "corrected: {reason}"},
}
_DAYS = {
    "zh": {-1: "前一日 ", 0: "", 1: "次日 "},
    "en": {-1: "the day before ", 0: "", 1: "next day "},
}


def explain(journal: Journal, zone: tzinfo, language: str) -> str:
    """Explain a credit or reversal in one language, with times in ``zone``."""
    return explain_in_all_languages(journal, zone)[language]


def explain_in_all_languages(journal: Journal, zone: tzinfo) -> dict[str, str]:
    """Return the explanation of a credit or reversal in each language."""
    minutes = minutes_of(journal)
    if journal["kind"] == "reversal":
        reason = journal["reason"] or "—"
        return {
            "zh": f"冲销 {-minutes} 分钟：{localise(reason, 'zh')}",
            "en": f"{_format_minutes(-minutes)} reversed: {localise(reason, 'en')}",
        }
    times = check_in, check_out, shift_start, shift_end = (
        to_epoch_minute(journal["check_in_at"]),
        to_epoch_minute(journal["check_out_at"]),
        to_epoch_minute(journal["shift_start"]),
        to_epoch_minute(journal["shift_end"]),
    )
    zh, en = _summaries(times, minutes, zone, is_visit(journal), "evidence" in journal)
    window = journal["window"]
    start = to_epoch_minute(window["start"])
    end = to_epoch_minute(window["end"])
    notes = []
    if start < end and not journal["void"]:
        if start > check_in:
            notes.append("from")
        # The opening sentence shows the check-out and the shift's end. Name any other cut-off.
        if end not in (check_out, shift_end):
            notes.append("until")
        if end == shift_end <= check_out - _LATE_CHECK_OUT_MINUTES:
            notes.append("longer")
        if journal.get("has_overtime") and (start < shift_start or end > shift_end):
            notes.append("overtime")
    notes += _note_keys(journal, minutes, end - start)
    if notes:
        zh = "；".join([zh, *_render_notes(notes, journal, (check_in, start, end), zone, "zh")])
        en = "; ".join([en, *_render_notes(notes, journal, (check_in, start, end), zone, "en")])
    return {"zh": zh, "en": en}


@lru_cache(maxsize=512)
def _summaries(
    times: tuple[int, int, int, int], minutes: int, zone: tzinfo, visit: bool, back_entry: bool
) -> tuple[str, str]:
    """Return the opening sentence in Chinese and English. Many people at a shift share it.

    ``times`` are the check-in, the check-out, and the shift's start and end.
    """
    check_in, check_out, starts, ends = _format_times(times, zone, "zh")
    attended = (
        f"补录 {check_in}–{check_out}" if back_entry else f"{check_in} 签到、{check_out} 签退"
    )
    zh = f"{check_in}–{check_out} 走访" if visit else f"{starts}–{ends} 的场次，{attended}"
    check_in, check_out, starts, ends = _format_times(times, zone, "en")
    span = f"{check_in}–{check_out}"
    en = f"Visited {span}" if visit else f"Attended {span} (shift {starts}–{ends})"
    return f"{zh}，计 {minutes} 分钟", f"{en}, {_format_minutes(minutes)} credited"


def _render_notes(
    notes: list[str], journal: Journal, times: tuple[int, int, int], zone: tzinfo, language: str
) -> list[str]:
    """Render the notes. ``times`` are the check-in and both ends of the credited window."""
    _, first, last = _format_times(times, zone, language)
    rest = journal.get("rest", 0)
    travel = journal.get("travel", 0)
    held = journal.get("held", 0)
    limit = journal.get("limit", 0)
    values = {
        # The rules as they were when it was credited, which supply {step} and {needed}.
        **journal["rules"],
        "start": first,
        "end": last,
        "overlap": journal["overlap"],
        "reason": localise(journal["reason"] or "—", language),
        "counts": _count_verb(journal["overlap"]),
        "after": to_epoch_minute(journal["check_out_at"]) - to_epoch_minute(journal["shift_end"]),
        "needed_text": _format_minutes(journal["rules"]["needed"]),
        "rest": rest,
        "rest_text": _format_minutes(rest),
        "travel": travel,
        "travel_text": _format_minutes(travel),
        "limit": limit,
        "limit_text": _format_minutes(limit),
        "held": held,
        "are": "is" if held == 1 else "are",
    }
    if evidence := journal.get("evidence"):
        values |= {"filed": evidence["filed_number"], "approved": evidence["approved_number"]}
    return [_NOTES[note][language].format_map(values) for note in notes]


def _format_times(times: tuple[int, ...], zone: tzinfo, language: str) -> list[str]:
    """Format minutes since 1970, adding the day where it differs from that of the first."""
    clocks = [to_local_time(minute, zone) for minute in times]
    today = clocks[0][0]
    days = _DAYS[language]
    return [
        clock if day == today else days.get((day - today).days, f"{day:%m-%d} ") + clock
        for day, clock in clocks
    ]


def _note_keys(credit: Journal, minutes: int, inside: int) -> list[str]:
    """Return the keys of the notes to append. ``inside`` is the window's length in minutes."""
    if credit["void"]:
        return ["void"]
    notes = []
    if "vouched" in credit:
        notes.append("own_word")
    elif not inside:
        notes.append("outside")
    if credit["overlap"]:
        notes.append("overlap")
    if credit["short"]:
        notes.append("short")
    else:
        notes += _adjustment_note_keys(credit, minutes, inside)
    # On a first revision, an automatic check-out's reason says why the shift ended early.
    ended = credit["checked_out_by"] == "system" and credit["reason"] and not _is_corrected(credit)
    if ended:
        notes.append("ended")
    elif credit["checked_out_by"] == "system":
        # An automatic check-out is normally at the shift's end. An earlier one is explained by the
        # end having moved after the check-in.
        early = credit["check_out_at"] < credit["shift_end"]
        notes.append("moved" if early else "forgotten")
    if "evidence" in credit:
        notes.append("back")
    if credit["reason"] and not ended:
        notes.append("corrected")
    return notes


def _is_corrected(credit: Journal) -> bool:
    return credit["attendance_revision"] > 1


def _adjustment_note_keys(credit: Journal, minutes: int, inside: int) -> list[str]:
    """Return the note keys for breaks, rounding, travel time and held minutes."""
    rest = credit.get("rest", 0)
    travel = credit.get("travel", 0)
    held = credit.get("held", 0)
    notes = ["rest"] if rest else []
    # Journals do not store the rounding. It is whatever the other adjustments leave unexplained.
    if minutes + held - travel != inside - credit["overlap"] - rest:
        notes.append("nearest" if credit["rules"].get("nearest") else "step")
    if travel:
        notes.append("travel")
    if held:
        notes.append("held")
    return notes


def _format_minutes(number: int) -> str:
    return f"{number} minute{'' if number == 1 else 's'}"


def _count_verb(number: int) -> str:
    return "counts" if number == 1 else "count"
