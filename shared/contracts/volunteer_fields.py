"""Definitions of the descriptive profile fields of a volunteer, which no business rule uses.

They generate API schemas, forms, and roster and export columns. A record that predates a field
takes the field's ``blank`` value.
"""

from shared.fields import RecordField

FIELDS = (
    RecordField(
        name="skills",
        zh="特长",
        en="skills",
        kind="texts",
        most=50,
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
        most=50,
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
