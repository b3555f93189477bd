"""Let a stand-in take another person's turn, and put that person off duty.

吴芳替王芳 (吴芳 for 王芳) names that person. 改成吴芳 (changed to 吴芳) means whoever has the
shift. If that is unclear, every candidate gets the words as her ``remark``, for staff to decide.
"""

from collections.abc import Sequence
from dataclasses import replace

from shared.rotas.overlaps import TurnIndex, list_parts_of_day, take_shifts
from shared.rotas.records import Turn


def seat_stand_ins(turns: Sequence[Turn]) -> list[Turn]:
    """Give each stand-in the shift of the person whom she replaces, and put that person off."""
    listed = TurnIndex()
    for turn in turns:
        listed.add(turn)
    for at, turn in enumerate(turns):
        if turn.replaces is not None:
            listed.rows[at] = replace(listed.rows[at], replaces=None)
            if turn.slot.has_days and not turn.role:
                _stand_in(at, turn.replaces, listed)
    return listed.rows


def _stand_in(position: int, names: tuple[str, ...], listed: TurnIndex) -> None:
    """Let the turn at ``position`` replace one of ``names``, or anyone if that is empty."""
    rows = listed.rows
    turn = rows[position]
    candidates = _find_replaceable(turn, names, listed)
    name = _choose_replaced(turn, [rows[at] for at in candidates], is_named=bool(names))
    if name is None:
        if turn.remark:  # copy it to every candidate, so that each is asked about
            for at in candidates:
                _amend(listed, at, turn, remark=turn.remark)
        return

    for at in candidates:
        if rows[at].remark == turn.remark:  # it is understood now, and needs no question
            rows[at] = replace(rows[at], remark="")
    replaced = [at for at in candidates if rows[at].name == name]
    # A stand-in who is given only a day takes the shifts of the person whom she replaces.
    shifts = dict.fromkeys(shift for at in replaced for shift in rows[at].slot.shifts)
    slot = replace(turn.slot, shifts=turn.slot.shifts or tuple(shifts))
    rows[position] = replace(turn, slot=slot, remark="").with_unused(
        text for at in replaced for text in rows[at].unused if text.where == rows[at].where
    )

    count_before = len(rows)
    for at in replaced:
        _amend(listed, at, rows[position], remark="")
    added = range(count_before, len(rows))
    listed.covered.update(at for at in (*replaced, *added) if rows[at].is_off)


def _find_replaceable(stand_in: Turn, names: tuple[str, ...], listed: TurnIndex) -> list[int]:
    """Return the positions of the other people's turns that a stand-in could take."""
    positions = []
    for at in listed.find(stand_in.slot):
        other = listed.rows[at]
        if other.name == stand_in.name or other.role:
            continue
        if at in listed.covered or other.replaces is not None:
            continue  # already replaced, or a stand-in who is not placed yet
        if not names or other.name in names:
            positions.append(at)
    return positions


def _choose_replaced(stand_in: Turn, candidates: Sequence[Turn], *, is_named: bool) -> str | None:
    """Return the name of the only candidate, or of the only one on leave, or else None."""
    dates = {turn.slot.first for turn in candidates}
    if len(dates) > 1 and not stand_in.slot.first:
        return None  # "on Monday", in a rota with several Mondays
    people = {turn.name for turn in candidates}
    if len(people) == 1:
        return people.pop()
    absent = {turn.name for turn in candidates if turn.is_off}
    if not is_named:  # 改成吴芳 replaces only someone who was listed for duty and also took leave
        absent &= {turn.name for turn in candidates if not turn.is_off}
    return absent.pop() if len(absent) == 1 else None


def _amend(listed: TurnIndex, at: int, change: Turn, *, remark: str) -> None:
    """Put a remark on the turn at ``at`` or, if ``remark`` is empty, put its person off.

    A turn that covers more days or shifts than the change stays, and an exception is added.

    If 王芳 has 2-6日 and is replaced on the 3rd, her range stays and an "off" turn for the 3rd is
    appended.
    """
    turn = listed.rows[at]
    if turn.is_off:
        return
    amended = replace(turn, is_off=not remark, remark=remark)
    is_longer = change.slot.shifts and not list_parts_of_day(turn.slot) <= list_parts_of_day(
        change.slot
    )
    if turn.slot.last or is_longer or bool(turn.slot.first) != bool(change.slot.first):
        slot = take_shifts(change.slot, turn.slot)
        listed.add(replace(amended, where=change.where, slot=slot, replaces=None))
    else:
        listed.rows[at] = amended
