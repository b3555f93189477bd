"""Decide whose a phone, an ID number or an address is, if it follows a second person's name.

In 姓名 (name) | 结对儿童 (paired child) | 电话 (phone), the phone is taken to be the child's, and
the uploader confirms that. A name's ``block`` is the columns from it to the next name.
"""

import re
from collections.abc import Sequence

from shared.imports.choices import Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Tick
from shared.imports.reading.person_headings import (
    BACKGROUND,
    DETAIL,
    PERSON,
    join_heading,
    quote_column,
    starts_with,
)

SOMEONE_ELSE = "other"
# An upper heading that names no other person: 基本信息 (basic details), but not 家长信息.
_NOBODYS_GROUP = re.compile("(?:基本|其他|个人|本人|联系|家庭)(?:信息|情况|方式)?")
_GUARDIAN = re.compile("监护|家[长属]|[父母]|^[爸妈]|parent|guardian", re.I)


def hold_back_details(layout: Layout, block: Sequence[Heading]) -> None:
    """Neither use nor propose a block's details while it is open whom the row is about."""
    for heading in block:
        if starts_with(DETAIL, heading):
            layout.assign(heading, "")
            layout.needs_no_proposal.add(heading.name)


def drop_details_in_group(layout: Layout, own_name: Heading, other_name: Heading) -> None:
    """Leave out what stands under another person's upper heading: 爱心妈妈信息 / 联系电话."""
    group = other_name.parts[:-1]
    if not group or group == own_name.parts[:-1] or other_name.name in layout.fields:
        return
    if _NOBODYS_GROUP.fullmatch("".join(group)):
        return
    for heading in (item for item in layout.headings if item.parts[:-1] == group):
        is_detail = starts_with(DETAIL, heading) or starts_with(BACKGROUND, heading)
        field = layout.fields.get(heading.name)
        is_confirmed = layout.choices.confirmed.get(f"{other_name.name} / {heading.name}") == field
        if is_detail and field and not is_confirmed and heading.position > other_name.position:
            layout.assign(heading, "")
            layout.needs_no_proposal.add(heading.name)


def drop_anothers_guardian(layout: Layout, own_name: Heading, other_name: Heading) -> None:
    """Leave out the guardian of another person: 结对儿童 / 监护人电话, beside 爱心妈妈 / 姓名.

    Such a column is under that person's upper heading, or between that person's name and the row's
    own.
    """
    if other_name.name in layout.fields or _GUARDIAN.search(other_name.label):
        return
    group = other_name.parts[:-1]
    has_own_group = group not in ((), own_name.parts[:-1])
    has_own_group &= not _NOBODYS_GROUP.fullmatch("".join(group))
    for heading in layout.headings:
        is_in_group = has_own_group and heading.parts[:-1] == group
        is_between = other_name.position < heading.position < own_name.position
        is_guardians = layout.fields.get(heading.name, "").startswith("guardian_")
        if is_guardians and (is_in_group or is_between):
            layout.assign(heading, "")
            layout.needs_no_proposal.add(heading.name)


def guess_owner(
    layout: Layout,
    own_name: Heading,
    other_name: Heading,
    block: Sequence[Heading],
    *,
    is_looked_up: bool,
) -> None:
    """Guess whose the details in another person's block are, and have the guess confirmed.

    ``is_looked_up`` means that the row only finds a stored person, instead of creating one.
    """
    details, repeated = _list_unclear_details(layout, own_name, other_name, block)
    if not details:
        return
    is_person_heading = bool(PERSON.fullmatch(join_heading(other_name)))
    follows_name = _is_first_detail(layout, details[0], block)
    # A second phone column is probably the other person's, as is one directly after her name.
    seems_others = bool(repeated) or (follows_name and is_person_heading and not is_looked_up)

    key = f"details after {other_name.name}"
    layout.offers += _assign_details(
        layout, own_name, other_name, details, key, seems_own=not seems_others
    )


def _list_unclear_details(
    layout: Layout, own_name: Heading, other_name: Heading, block: Sequence[Heading]
) -> tuple[list[Heading], list[Heading]]:
    """List a block's columns that could be about either person.

    The second list has those of them whose field also has a filled column outside the block.
    """
    is_before_own = other_name.position < own_name.position
    fields_elsewhere = {
        layout.fields.get(heading.name)
        for heading in layout.headings
        if heading not in block and layout.sample(heading)
    }
    details = []
    repeated = []
    for heading in block:
        field = layout.fields.get(heading.name)
        if field is None or not layout.sample(heading):
            continue  # nothing is imported from it
        if layout.is_chosen(heading) or field.startswith("guardian_"):
            continue  # its owner is known
        is_repeated = field in fields_elsewhere
        is_unclear_background = starts_with(BACKGROUND, heading) and (is_before_own or is_repeated)
        if starts_with(DETAIL, heading) or is_unclear_background:
            details.append(heading)
            if is_repeated:
                repeated.append(heading)
    return details, repeated


def _is_first_detail(layout: Layout, detail: Heading, block: Sequence[Heading]) -> bool:
    """Check that no used column or other detail precedes this one, apart from background."""
    for heading in block[: block.index(detail)]:
        is_used_or_detail = heading.name in layout.fields or DETAIL.search(heading.name)
        if is_used_or_detail and not starts_with(BACKGROUND, heading):
            return False
    return True


def _assign_details(
    layout: Layout,
    own_name: Heading,
    other_name: Heading,
    details: Sequence[Heading],
    block_key: str,
    *,
    seems_own: bool,
) -> list[Tick]:
    """Apply the uploader's answer or else the guess to each column. Return a tick per guess."""
    confirmed = layout.choices.confirmed
    own_label = quote_column(layout, own_name)
    other_label = quote_column(layout, other_name)
    is_guardian = layout.fields.get(other_name.name) == "guardian_name"
    ticks = []
    for heading in details:
        field = layout.fields[heading.name]
        column_key = f"{other_name.name} / {heading.name}"
        # An answer equal to the field means "her own". Any other, such as SOMEONE_ELSE, means not
        # hers.
        answer = confirmed.get(column_key) or confirmed.get(block_key)
        is_own = (answer == field) if answer else seems_own
        if is_own:
            layout.assign(heading, field)
        elif is_guardian and field == "phone":
            layout.assign(heading, "guardian_phone")
        else:
            layout.assign(heading, "")
        layout.needs_no_proposal.add(heading.name)
        if answer:
            continue
        label = f"“{heading.label}” ({heading.letter})"
        tick = Tick(
            zh=f"{label}是{own_label}本人的，不是{other_label}的",
            en=f"{label} is that of {own_label}, rather than of {other_label}",
            on=Choices(confirmed={column_key: field}),
            off=Choices(confirmed={column_key: other_name.label}),
            is_on=is_own,
            # This overrides ``is_on``: the uploader must answer for a doubtful phone number.
            is_open=is_own and field == "phone",
        )
        ticks.append(tick)
    return ticks
