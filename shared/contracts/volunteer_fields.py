"""Definitions of the descriptive profile fields of a volunteer, which no business rule uses.

They generate API schemas, forms, and roster and export columns. A record that predates a field
takes the field's ``blank`` value.
"""

from shared.fields import RecordField

ERASED_NAME = "已注销志愿者"  # replaces the name of a deleted account

FIELDS = (
    RecordField(
        name="skills",
        zh="特长",
        en="skills",
        kind="texts",
        maximum=50,
        longest=40,
        blank=[],
        hint=(
            "例如：急救、手语。用顿号或逗号隔开。",
            "Separate with commas, for example: first aid, sign language.",
        ),
    ),
    RecordField(
        name="service_kinds",
        zh="服务类别",
        en="kinds of service",
        kind="texts",
        maximum=50,
        longest=40,
        blank=[],
        label=("愿意参加的服务", "Volunteering interests"),
        hint=(
            "例如：助老、儿童。用顿号或逗号隔开。",
            "Separate with commas, for example: older people, children.",
        ),
    ),
)
ON_ROSTER = tuple(field for field in FIELDS if field.on_roster)

WEEKDAYS = {
    "mon": ("周一", "Monday"),
    "tue": ("周二", "Tuesday"),
    "wed": ("周三", "Wednesday"),
    "thu": ("周四", "Thursday"),
    "fri": ("周五", "Friday"),
    "sat": ("周六", "Saturday"),
    "sun": ("周日", "Sunday"),
}
DAY_PARTS = {
    "morning": ("上午", "morning"),
    "afternoon": ("下午", "afternoon"),
    "evening": ("晚上", "evening"),
}
WEEKLY_SLOTS = {
    f"{day}_{part}": (day_zh + part_zh, f"{day_en} {part_en}")
    for day, (day_zh, day_en) in WEEKDAYS.items()
    for part, (part_zh, part_en) in DAY_PARTS.items()
}
"""The values of a volunteer's weekly availability. Afternoon is from 12:00 to 18:00."""
PAST_FIELDS = (
    *("former_organisations", "former_merges", "former_account_ids"),
    *("role_losses", "deactivated_at"),
)
"""The published fields on a volunteer's past, which decide access to confidential cases."""
MERGE_FIELDS = ("merged_into", "merge_chain", "merge_targets", "merged_ids")
"""The published fields from which services follow merges; see ``VolunteerState``."""

MAX_LINKED_CHILDREN = 8  # of one guardian; their ids must fit her access token
