"""The work report's page (/desk/report)."""
