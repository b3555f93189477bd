"""Move out carries an office's notices, returns, indicators, plans and committees."""

from io import BytesIO
from zipfile import ZipFile

from python_calamine import CalamineWorkbook


def export(county, name):
    """Return the text of each file in the organisation's export, by file name."""
    data = county.ok(name, f"exports/registers?organisation_id={county.ids[name]}")
    with ZipFile(BytesIO(data)) as archive:
        return {file: text_of(file, archive.read(file)) for file in archive.namelist()}


def text_of(name, content):
    if name.endswith(".docx"):
        return ZipFile(BytesIO(content)).read("word/document.xml").decode()
    return str(CalamineWorkbook.from_filelike(BytesIO(content)).get_sheet_by_index(0).to_python())


def test_town_takes_its_returns_but_no_other_towns_and_no_confidential_figures(county):
    own = {"title": "Courtyards", "unit": "户", "kind": "amount"}
    created = county.ok("County", "indicators", own | {"organisation_id": county.ids["County"]})
    key, columns = created["indicator_id"], [{"name": "Contact", "kind": "text"}]
    county.send(indicators=[key, "calls"], columns=columns, text="Count every courtyard")
    for name, number, contact in (("East", 4321, "Zheng"), ("West", 8765, "Sun")):
        answer = {"figures": {key: number, "calls": 97531}, "rows": [[contact]]}
        county.ok(name, f"{county.return_of(name)}/answer", answer)
    entry = {"organisation_id": county.ids["East"], "day": "2026-06-30", "paper": "Bureau"}
    county.ok("East", "reported", entry | {"fact": key, "number": 2468})
    county.ok("East", "reported", entry | {"fact": "calls", "number": 97531})

    files = export(county, "East")
    assert "Count every courtyard" in files["records/notices.xlsx"]
    assert "Answered" in files["records/returns.xlsx"]
    assert all(text in files["records/answers.xlsx"] for text in ("Courtyards", "4321.0", "Zheng"))
    assert "Courtyards" in files["records/indicators.xlsx"]
    assert all(text in files["records/reported-figures.xlsx"] for text in ("Courtyards", "2468.0"))
    assert [text for text in ("8765.0", "Sun", "97531.0", "97,531") if text in str(files)] == []
    everything = str(export(county, "County"))
    assert ("8765.0" in everything, "97531.0" in everything) == (True, False)


def test_county_takes_a_towns_plan_and_committee(county):
    east = {"organisation_id": county.ids["East"]}
    item = {"title": "Hold two classes", "year": 2026, "first_month": 3, "last_month": 5}
    county.ok("East", "tasks", east | item)
    term = east | {"ordinal": 5, "starts": "2026-01-10", "ends": "2031-01-09"}
    term_id = county.ok("East", "committee-terms", term)["committee_term_id"]
    member = {"name": "Wang Fang", "post": "chair", "village_ids": [county.ids["Hill"]]}
    member_id = county.ok("East", "committee-members", member | {"term_id": term_id})[
        "committee_member_id"
    ]
    duty = {"member_id": member_id, "day": "2026-03-08", "kind": "visit", "text": "Met the group"}
    county.ok("East", "committee-duties", duty)

    files = export(county, "County")
    [plan] = [text for name, text in files.items() if name.startswith("records/plans/2026-East")]
    assert "Hold two classes" in plan
    assert "Hold two classes" in files["records/plan-items.xlsx"]
    assert "2031-01-09" in files["records/committee-terms.xlsx"]
    members = files["records/committee-members.xlsx"]
    assert all(text in members for text in ("Wang Fang", "Chair", "Hill", "Term 5", "East"))
    assert all(text in files["records/committee-duties.xlsx"] for text in ("Wang Fang", "Met the"))
    assert "Wang Fang" not in str(export(county, "West"))


def test_a_members_former_post_is_exported_with_its_end(county):
    east = {"organisation_id": county.ids["East"]}
    term = east | {"ordinal": 5, "starts": "2026-01-10", "ends": "2031-01-09"}
    term_id = county.ok("East", "committee-terms", term)["committee_term_id"]
    member = {"name": "Wang Fang", "post": "member"}
    created = county.ok("East", "committee-members", member | {"term_id": term_id})
    county.context.clock.advance(days=1)  # on the day of her entry, an edit is a correction
    promotion = member | {"post": "chair", "post_since": "2026-03-01"}
    response = county.app.test_client().put(
        f"/api/v1/committee-members/{created['committee_member_id']}",
        json=promotion,
        headers={"Authorization": f"Bearer {county.token('East', 'coordinator')}"},
    )
    assert response.status_code == 200, response.json

    posts = export(county, "East")["records/committee-former-posts.xlsx"]
    assert all(text in posts for text in ("Wang Fang", "Committee member", "2026-03-01"))
