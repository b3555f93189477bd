"""The addresses by which a return fetches the hours service's table of hours by person."""

from urllib.parse import urlencode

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
