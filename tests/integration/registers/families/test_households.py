"""Count the households that were visited or paired, without naming them."""

from services.registers.core.figures.store.recount import count_households
from tests.integration.registers.desks import VILLAGE

YEAR = f"organisation_id={VILLAGE}&first=2026-01-01&last=2026-12-31"


def record_care(village):
    """Visit two families three times, pair both, and end one pairing."""
    families = [village.add_family(name) for name in ("李秀兰", "王桂英")]
    for family_id, day in zip([*families, families[0]], (20, 21, 22), strict=True):
        village.post("visits", family_id=family_id, day=f"2026-09-{day}", outcome="seen")
    helper = village.add_volunteer("张敏", checked_on="2026-09-01")
    pairings = [village.pair(family_id, helper) for family_id in families]
    village.post(f"pairings/{pairings[0]}/end")
    # Neither a pairing with a whole village nor its visits concern a household.
    whole = village.post("pairings", village_id=VILLAGE, volunteer_id=helper.volunteer_id)
    village.post("visits", helper, pairing_id=whole["pairing_id"], outcome="seen")


def read_figures(village):
    queries = (
        "what=visit",
        "what=visit&take=different:who",
        "what=pairing",
        "what=pairing&when=standing",
        "what=pairing&when=standing&take=different:who",
    )
    figures = [village.get(f"figures?{YEAR}&{query}") for query in queries]
    assert {row["volunteer_id"] for figure in figures for row in figure["items"]} == {None}
    return [figure["value"] for figure in figures]


def test_each_household_counts_once(village):
    record_care(village)
    assert read_figures(village) == [4, 2, 3, 2, 1]


def test_an_upgrade_counts_earlier_visits_and_pairings(village):
    record_care(village)
    database = village.database
    database.lines.update_many({"what": "visit"}, {"$unset": {"who": ""}})
    for name in ("lines", "months"):
        database[name].delete_many({"what": "pairing"})
    for _ in range(2):
        count_households(database, lambda _done, _total: None)
    assert read_figures(village) == [4, 2, 3, 2, 1]


def test_a_pairing_that_is_typed_in_late_counts_from_its_own_day(village):
    def count_last_year():
        period = YEAR.replace("=2026", "=2025")
        return village.get(f"figures?{period}&what=pairing&when=standing")["value"]

    pairing = {"village_id": VILLAGE, "volunteer_id": village.add_volunteer("张敏").volunteer_id}
    assert village.refusal("pairings", started_on="2027-03-01", **pairing) == "date-not-in-past"
    village.post("pairings", started_on="2025-03-01", **pairing)
    assert count_last_year() == 1
    assert village.get(f"figures?{YEAR}&what=pairing")["value"] == 0
