"""Records that began two years ago and have changed this year, for a release's data."""

from tests.browser.sample_office import Plain, SampleOffice

VENUE_TITLE = "河西妇女之家"
CLOSED_VENUE_TITLE = "桥头妇女之家"
PROJECT_TITLE = "邻里守望"
MEMBER_NAME = "东方丽华"
REGISTER_TITLE = "共富工坊台账"


def add_changed_family(office: SampleOffice) -> None:
    """Visit a family last year, whose recorded situation has changed this year."""
    coordinator = office.coordinator
    year = office.clock.now().year
    family = {"name": "申屠阿凤", "types": ["disability"], "consent": "self"}
    unit = {"organisation_id": coordinator.organisation_id}
    family_id = office.post("families", family | unit, coordinator)["family_id"]
    visit = {"family_id": family_id, "day": f"{year - 1}-09-20", "outcome": "seen"}
    office.post("visits", visit, coordinator)
    _edit(office, f"families/{family_id}", family | {"types": ["destitute"]})


def add_changed_venues(office: SampleOffice) -> None:
    """Move one venue this year, and close another on a day of last year."""
    year = office.clock.now().year
    unit = {"organisation_id": office.organiser.organisation_id}
    venue = {"type": "women", "address": "河西路1号", "opened_on": str(year - 2)}
    moved = venue | {"title": VENUE_TITLE}
    moved_id = office.post("places", moved | unit, office.coordinator)["place_id"]
    _edit(office, f"places/{moved_id}", moved | {"address": "河西路9号"})
    closed = venue | {"title": CLOSED_VENUE_TITLE, "address": "桥头路3号"}
    closed_id = office.post("places", closed | unit, office.coordinator)["place_id"]
    office.post(f"places/{closed_id}/leave", {"day": f"{year - 1}-06-30"}, office.coordinator)


def add_changed_project(office: SampleOffice) -> None:
    """Raise a project's budget, which has fen, this year."""
    year = office.clock.now().year
    project = {"title": PROJECT_TITLE, "starts": f"{year - 2}-03-01", "ends": f"{year}-12-31"}
    first = project | {"budget": "场地 1000.50\n交通 0.30"}
    unit = {"organisation_id": office.organiser.organisation_id}
    project_id = office.post("projects", first | unit, office.coordinator)["project_id"]
    _edit(office, f"projects/{project_id}", project | {"budget": "场地 2000.50\n交通 0.30"})


def add_changed_post(office: SampleOffice) -> None:
    """Make a committee member a vice-chair from this year on."""
    term = {"term_id": office.known["committee_term_id"]}
    member = {"name": MEMBER_NAME, "post": "member"}
    added = office.post("committee-members", member | term, office.coordinator)
    promoted = member | {"post": "vice_chair", "post_since": f"{office.clock.now().year}-01-01"}
    path = f"/api/v1/committee-members/{added['committee_member_id']}"
    office.client.send_ok("PUT", path, promoted, token=office.coordinator.token)


def add_changed_row(office: SampleOffice) -> None:
    """Raise the output in a custom register's row from this year on."""
    coordinator = office.coordinator
    year = office.clock.now().year
    unit = {"organisation_id": coordinator.organisation_id}
    columns = [
        {"name": "名称"},
        {"name": "成立日期", "kind": "counting_date"},
        {"name": "产值", "kind": "number", "unit": "万元"},
    ]
    register = {"title": REGISTER_TITLE, "unit": "家", "counting": "stock", "columns": columns}
    created = office.post("custom-registers", register | unit, coordinator)
    path = f"custom-registers/{created['custom_register_id']}/rows"
    values = {"c1": "草编坊", "c2": f"{year - 2}-03-01", "c3": "55"}
    row_id = office.post(path, unit | {"values": values}, coordinator)["custom_row_id"]
    edit = {"values": {"c3": "88"}, "changed_on": f"{year}-01-01"}
    office.client.send_ok("PATCH", f"/api/v1/{path}/{row_id}", edit, token=coordinator.token)


def _edit(office: SampleOffice, path: str, values: Plain) -> None:
    """Save values that hold from the start of this year."""
    edit = values | {"changed_on": f"{office.clock.now().year}-01-01"}
    office.client.send_ok("PUT", f"/api/v1/{path}", edit, token=office.coordinator.token)
