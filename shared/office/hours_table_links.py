"""The addresses by which other services link to the hours service's table of hours."""

from urllib.parse import urlencode

TOTALS_URL = "/office/reports"
PAPER_URL = "/office/reports/paper"
RETURNS_URL = "/desk/returns"


def attach_table_url(
    return_id: str, organisation_id: str, first: str | None, last: str | None
) -> str:
    """Return the page that shows the table and carries it to the return's answer form."""
    query = {"return_id": return_id, "organisation_id": organisation_id}
    if first and last:
        query["period"] = f"{first}_{last}"
    return f"{PAPER_URL}?{urlencode(query)}"
