"""The addresses of the hand-over pages."""

from urllib.parse import urlencode

TEMPLATES_URL = "/office/reports/templates"
HANDOVERS_URL = "/office/reports/handovers"


def template_url(template_id: str, month: str = "") -> str:
    query = f"?{urlencode({'month': month})}" if month else ""
    return f"{TEMPLATES_URL}/{template_id}{query}"


def month_file_url(template_id: str, month: str, *, is_reviewed: bool = False) -> str:
    """Return the download of the template filled with a month such as "2026-12".

    Unless it ``is_reviewed``, a file that does not follow its template leads to the month's page.
    """
    query = {"month": month, "reviewed": "1"} if is_reviewed else {"month": month}
    return f"{TEMPLATES_URL}/{template_id}/month?{urlencode(query)}"


def handover_url(handover_id: str) -> str:
    return f"{HANDOVERS_URL}/{handover_id}"
