"""Search ignores case, accents, spaces and punctuation in names, titles and addresses."""

from urllib.parse import quote

import pytest

from shared.contracts.volunteers import VolunteerChanged
from shared.ids import id_from
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import PATHS, TOWN, shift_fields, volunteer_state
from tests.integration.activities.scenario import Site

NAMES = (
    ("Anne-Marie Dupont", ["annemariedupont", "amd"]),
    ("O'Brien Mary", ["obrienmary", "om"]),
    ("José Núñez", ["josenunez", "jn"]),
    ("阿依古丽·买买提", ["ayigulimaimaiti", "ayglmmt"]),
    ("王芳", ["wangfang", "wf"]),
    ("Greta Strauß", ["gretastrauss", "gs"]),
)
TYPED = (
    ("Anne-Marie Dupont", "anne‑marie"),
    ("Anne-Marie Dupont", "Anne Marie"),
    ("O'Brien Mary", "o’brien"),
    ("José Núñez", "NÚÑEZ"),
    ("José Núñez", "nunez"),
    ("阿依古丽·买买提", "阿依古丽•买买提"),
    ("阿依古丽·买买提", "古丽・买"),
    ("阿依古丽·买买提", "阿依古丽买买提"),
    ("王芳", "王　芳"),
    ("王芳", "wang fang"),
    ("Greta Strauß", "strauß"),
)


@pytest.fixture
def site(office: Office) -> Site:
    made = Site(office, people=len(NAMES), places=len(NAMES))
    for number, (name, pinyin) in enumerate(NAMES):
        her = id_from("v", str(number))
        state = volunteer_state(her, name=name, pinyin=pinyin, revision=2)
        office.deliver(VolunteerChanged, state)
    return made


def test_volunteers_are_found_on_rosters_and_in_walk_in_search(site: Site) -> None:
    for name, typed in TYPED:
        path = f"/rosters?shift_id={site.shift_id}&q={quote(typed)}"
        answer = site.office.ask("GET", path, by=site.chief())
        assert [one["name"] for one in answer.json["items"]] == [name], typed
        known = site.office.store.on_site.search_volunteers(typed, [], [PATHS[TOWN]], 20)
        assert [one["name"] for one in known] == [name], typed


@pytest.mark.parametrize(
    "typed", ["世界读书日•朗读", "世界读书日朗读", "cafe", "CAFÉ", "新昌 路8号"]
)
def test_activities_are_found_by_title_and_address(office: Office, typed: str) -> None:
    fields = {"title": "“世界读书日”·朗读（Café）", "address": "新昌路 8 号"}
    made = office.published(**fields, shifts=[shift_fields(office)])
    office.published(title="义诊")
    found = office.ask("GET", f"/activities?q={quote(typed)}").json["items"]
    assert [one["activity_id"] for one in found] == [made["activity_id"]]
