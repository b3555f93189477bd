"""Helpers that test_topics.py shares with other test files."""

from services.registers.reporting.work_reports.domain.material import Material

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
    awards=[],
    categories={},
    duties=[],
    owners={},
    villages_without_team=[],
    has_returns=False,
    highlights={},
)
