"""A weekly series has one card, and each week's page links to the other dates."""

from tests.integration.activities.browsers import reader, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids


def series(office: Office, times: int) -> list[str]:
    first = office.published(title="周六读书会")
    path = f"/activities/{first['activity_id']}/repeat"
    made = office.ask("POST", path, {"times": times, "publish": True}, by=office.organiser()).json
    return [first["activity_id"], *(one["activity_id"] for one in made["items"])]


def test_series_of_eight_weeks_has_one_card(office: Office) -> None:
    weeks = series(office, 7)
    office.published(title="义诊")
    for path in ("/activities", "/"):
        page = reader(office).get(path)
        assert words(page).count("周六读书会") == 1, path
        assert "义诊" in words(page)
    assert "还有 7 个日期" in words(reader(office).get("/activities"))
    page = reader(office).get(f"/activities/{weeks[2]}")
    assert len(page.html.find_all("a", href=lambda one: one and one[12:] in weeks)) == 7


def test_the_card_leads_to_the_next_week_with_a_free_place(office: Office) -> None:
    weeks = series(office, 2)
    first = office.ask("GET", f"/activities/{weeks[0]}").json
    office.sign_up(ids(first)[0], office.volunteer())
    page = reader(office).get("/activities")
    [link] = page.html.find_all("a", href=lambda one: one and one[12:] in weeks)
    assert link["href"].endswith(weeks[1])


def test_a_later_page_does_not_show_the_series_again(office: Office) -> None:
    series(office, 24)
    page = reader(office).get("/activities")
    later = page.html.find("a", rel="next")
    assert later
    assert "周六读书会" not in words(reader(office).get(later["href"]))
