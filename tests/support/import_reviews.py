"""Steps on the review page of an import, for the test browser without JavaScript."""

from typing import Any

_MAX_PROPOSALS = 20


def send(page: Any, **fields: str | bool) -> Any:
    """Submit the review as if these fields were filled in or these buttons pressed."""
    form = page.forms["review"]
    sent = [(name, value) for name, value in form.submit_fields() if name not in fields]
    sent += [(name, "on" if value is True else value) for name, value in fields.items() if value]
    sent += [(name, "") for name, value in fields.items() if value == ""]
    return page.goto(form.action, "post", params=sent, expect_errors=True)


def save(page: Any, **fields: str | bool) -> Any:
    """Send fields, and return the next page."""
    return send(page, **fields).follow()


def press(page: Any, label: str, within: str = "#review") -> Any:
    """Press the first button whose text or accessible name starts with ``label``."""
    for button in page.html.select(f"{within} button[name]"):
        if any(text.startswith(label) for text in (words(button), button.get("aria-label", ""))):
            return save(page, **{button["name"]: button["value"]})
    raise AssertionError(f"no button “{label}” in: {words(page.html.select_one(within))}")


def accept_proposals(page: Any) -> Any:
    """Give the proposed answer for as long as the question that is shown has one."""
    for _ in range(_MAX_PROPOSALS):
        if not (button := page.html.select_one(".answer.is-proposed")):
            return page
        page = save(page, confirm=button["value"])
    raise AssertionError(f"the question returns: {question(page)}")


def question(page: Any) -> str:
    """Return the question that the panel asks, or "" if there is none."""
    legend = page.html.select_one("#questions legend")
    return words(legend) if legend else ""


def chips(page: Any) -> list[str]:
    """List the chips after the first, which count the table's lines by result."""
    return [words(chip) for chip in page.html.select("#review .chip")[1:]]


def row_numbers(page: Any) -> list[int]:
    return [int(row["id"].removeprefix("row-")) for row in page.html.select(".sheet tr[id]")]


def words(element: Any) -> str:
    return " ".join(element.text.split())
