"""A batch's page tells what was submitted from what counts today."""

from tests.integration.activities.back_entries.held_activity import ALONE, Held, text
from tests.integration.activities.back_entries.town import at


def open_batch(town, batch):
    return town.browser().get(f"/office/{batch}")


def read_line(page, person):
    """Return the line's status and what is struck through."""
    [row] = [row for row in page.html.select("#lines tbody tr") if person.name in row.text]
    struck = [" ".join(part.text.split()) for part in row.select("del")]
    return row.select(".badge")[-1].text.strip(), struck


def test_a_corrected_date_reads_as_submitted(town):
    held = Held(town)
    page = open_batch(town, held.batch)
    assert "Submitted" not in text(page, ".page-subtitle")
    assert read_line(page, town.fang) == ("Approved", [])

    held.correct(start=at(26, 9), end=at(26, 11))

    page = open_batch(town, held.batch)
    subtitle = text(page, ".page-subtitle")
    assert subtitle.startswith("Submitted for")
    assert "After corrections: 3 lines · 5 h" in subtitle
    status, (times, hours) = read_line(page, town.fang)
    assert (status, hours) == ("Corrected", "3 h")
    assert "09:00–12:00" in times


def test_a_line_that_a_request_corrected_reads_as_corrected(town):
    held = Held(town)
    colleague = town.appoint(town.sun)
    query = {"volunteer_id": town.fang.id, "shift_id": held.shift_id}
    request = town.call(
        "POST corrections",
        town.fang,
        journal_id=town.county.db.hours["journals"].find_one(query)["_id"],
        check_in_at=at(28, 9).isoformat(),
        check_out_at=at(28, 11).isoformat(),
        text="我十一点就走了",
    )
    route = f"POST corrections/{request['correction_id']}"
    town.call(f"{route}/check", finding="情况属实")
    town.call(f"{route}/decide", colleague, decision="accept", reason="情况属实")
    assert town.minutes(town.fang) == 120

    assert read_line(open_batch(town, held.batch), town.fang)[0] == "Corrected"


def test_a_reversed_batch_reads_as_submitted_and_not_counted(town):
    held = Held(town)
    held.correct(end=at(28, 11))

    town.call(f"POST {held.batch}/reverse", reason="拿错了签到表")

    page = open_batch(town, held.batch)
    assert "Submitted, not counted: 3 lines · 7 h" in text(page, ".page-subtitle")
    status, (_, hours) = read_line(page, town.fang)
    assert (status, hours) == ("Reversed", "3 h")


def test_the_reversal_counts_one_person_in_the_singular(town):
    batch = town.submit(town.line(13, town.fang), **ALONE)

    assert "1 person (1 line, 2 h 30 min)" in text(open_batch(town, batch), "main")
