"""A rejected nomination is restored, and winners reach the register of their round's year."""

from datetime import UTC, datetime

from tests.integration.registers.awards.awards_helpers import COUNTY, REASON, ROUND, office

__all__ = ["office"]


def read_register(office, year, by="chair"):
    items = office.get(f"registers/honours?organisation_id={COUNTY}&year={year}", by)["items"]
    return [(row["day"], row["name"], row["title"], row["unit"]) for row in items]


def test_a_rejected_nomination_resumes_where_it_stood(office):
    office.open_round()
    new = office.nominate(name="王秀兰")
    published = office.published()
    for path in (new, published):
        office.post(f"{path}/reject", REASON)

    assert office.post(f"{new}/reopen")["status"] == "nominated"
    assert office.post(f"{published}/reopen")["status"] == "vetted"
    assert office.last_days() == []
    assert office.post(f"{published}/publish")["status"] == "on_notice"


def test_restoring_evades_no_objection_repeat_or_closed_round(office):
    round_path = office.open_round()
    first = office.nominate()
    office.post(f"{first}/reject", REASON)
    second = office.published()
    assert office.problem(f"{first}/reopen") == "already-nominated"

    office.post(
        f"{second.replace('nominations', 'awards/notices')}/objections", {"text": "不实"}, None
    )
    [objection] = office.get("award-objections")["items"]
    office.post(f"award-objections/{objection['award_objection_id']}/uphold", {"finding": "属实"})
    assert {office.problem(f"{path}/reopen") for path in (first, second)} == {
        "nominee-disqualified"
    }

    lapsed = office.nominate(name="王秀兰")
    office.post(f"{round_path}/close", {"reject_pending": True})
    assert office.problem(f"{lapsed}/reopen") == "round-closed"
    office.post(f"{round_path}/reopen")
    assert office.problem(f"{lapsed}/reopen") == ""


def test_the_honours_register_has_a_winner_without_an_account_until_she_is_revoked(office):
    office.open_round()
    path = office.winner()
    assert read_register(office, 2026) == [("2026-10-13", "周秀英", "三八红旗手", "county妇联")]

    office.post(f"{path}/revoke", REASON)
    assert read_register(office, 2026) == []


def test_a_round_that_is_awarded_in_january_counts_in_the_year_that_it_is_for(office, clock):
    office.open_round()
    path = office.published()
    clock.now = datetime(2027, 1, 8, 2, tzinfo=UTC)
    office.post(f"{path}/award")

    def is_in_report(year):
        return any(
            "先进个人1人次" in row["text"] for row in office.get(f"reports/{year}")["sentences"]
        )

    assert [is_in_report(year) for year in (2026, 2027)] == [True, False]
    assert [row[0] for row in read_register(office, 2026)] == ["2027-01-08"]
    assert read_register(office, 2027) == []


def test_a_rounds_year_follows_its_dates_unless_it_was_stated(office):
    def correct_start(path, **values):
        body = {name: value for name, value in ROUND.items() if name != "organisation_id"}
        return office.post(path, body | values, method="PUT")["for_year"]

    assert correct_start(office.open_round(starts="2025-09-01"), for_year=2025) == 2026
    assert correct_start(office.open_round(for_year=2025), for_year=2025) == 2025


def test_winners_follow_their_rounds_corrected_year(office):
    path = office.open_round()
    office.winner()
    body = {name: value for name, value in ROUND.items() if name != "organisation_id"}

    office.post(path, body | {"for_year": 2025}, method="PUT")
    office.post(path, body | {"places": 3}, method="PUT")

    assert [len(read_register(office, year)) for year in (2025, 2026)] == [1, 0]
