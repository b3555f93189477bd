"""Helpers that test_topics.py shares with other test files."""

from services.registers.work_reports.domain.material import Material

MATERIAL = Material(
    organisation="镇妇联",
    year=2026,
    half=None,
    as_of=None,
    plan=[],
    next_plan=[],
    projects=[],
    former_plan=[],
    former_project_ids=[],
    honours=[],
    awards={},
    categories={},
    planned_categories=(),
    class_sessions={},
    duty_shifts={},
    duty_titles=[],
    highlights={},
)
