"""The addresses of the hours service's table of hours, and of the actions on ticked people."""

from urllib.parse import urlencode

TOTALS_URL = "/office/reports"
PAPER_URL = "/office/reports/paper"
RETURNS_URL = "/desk/returns"
COMMENDATIONS_URL = "/office/records/commendations"
COMMEND_URL = f"{COMMENDATIONS_URL}/new"
STAR_CERTIFICATES_URL = "/office/records/star-certificates"


def year_table_url(year: int) -> str:
    """Return the year's table, which lists people in order of hours for ticking."""
    return f"{TOTALS_URL}?period={year}"


def attach_table_url(
    return_id: str, organisation_id: str, first: str | None, last: str | None
) -> str:
    """Return the page that shows the table and carries it to the return's answer form."""
    query = {"return_id": return_id, "organisation_id": organisation_id}
    if first and last:
        query["period"] = f"{first}_{last}"
    return f"{PAPER_URL}?{urlencode(query)}"
