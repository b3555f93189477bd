"""What release 0.9 first stored means the same when it is opened. test_data.py explains ``old``."""

from datetime import datetime, timedelta
from io import BytesIO
from typing import Any

import pytest

from shared.contracts.catalogue import SERVICES
from shared.replicas.left_off_names import LeftOffNames
from tests.browser.sample_office import PASSWORD, Plain
from tests.releases import counted_hours, dated_records, personal_choices, recalled_choices
from tests.releases.earlier import released_set
from tests.releases.in_process import InProcess
from tests.releases.natures import CLASS_TITLE, LEARNER_NAME, STATED_NATURES
from tests.releases.praise import ROUND_TITLE
from tests.releases.reporting import TICKED_ITEM, UNTICKED_ITEM
from tests.releases.selection import since
from tests.releases.waiting_powers import CODE_USER_NAME, FORMER_CADRE_NAME

pytestmark = [pytest.mark.timeout(600), since("0.9")]


def read(old: InProcess, route: str) -> Any:
    return old.call("GET", route, old.token("coordinator"))


def recorded_at(old: InProcess) -> datetime:
    return datetime.fromisoformat(released_set(old.release)["now"])


def id_of(old: InProcess, name: str) -> str:
    [volunteer_id] = old.databases.volunteers["people"].distinct("_id", {"name": name})
    return str(volunteer_id)


def sign_in(old: InProcess, name: str) -> str:
    phone = old.databases.volunteers["people"].find_one({"name": name})["phone"]
    return str(old.call("POST", "sessions", phone=phone, password=PASSWORD)["access_token"])


def unit_of(old: InProcess, role: str) -> str:
    return str(old.call("GET", "volunteers/me", old.token(role))["organisation_id"])


def minutes_of(old: InProcess, name: str) -> int:
    return int(read(old, f"hours/volunteers/{id_of(old, name)}")["minutes"])


def read_register(old: InProcess, name: str, *, years_ago: int) -> list[Plain]:
    year = recorded_at(old).year - years_ago
    query = f"organisation_id={unit_of(old, 'coordinator')}&year={year}"
    return list(read(old, f"registers/{name}?{query}")["items"])


def read_last_two_years(old: InProcess, register: str, title: str, column: str) -> list[Any]:
    """Return a record's value in last year's register and in this year's, if it is there."""
    rows = (row for ago in (1, 0) for row in read_register(old, register, years_ago=ago))
    return [row[column] for row in rows if row["title"] == title]


@pytest.mark.parametrize("service", SERVICES)
def test_every_service_knows_a_name_that_she_left_off_and_an_erased_one(
    old: InProcess, service: str
) -> None:
    own, erased = personal_choices.LEFT_OFF_NAME, personal_choices.ERASED_NAME
    left_off = LeftOffNames(old.databases.of(service)).load()
    assert left_off.find_names([f"{erased}老师剪纸课"]) == {erased}
    # No staff have confirmed her own choice, so the name means her only in her own offices.
    assert unit_of(old, "organiser") in left_off.find_scoped_names([f"{own}老师剪纸课"])[own]
    assert id_of(old, own) in left_off.ids


def test_her_own_choice_and_an_erasure_hide_their_names_in_an_earlier_message(
    old: InProcess,
) -> None:
    volunteer_id = id_of(old, personal_choices.LEFT_OFF_NAME)
    assert read(old, f"volunteers/{volunteer_id}/name-choice")["is_left_off"]
    assert LeftOffNames(old.databases.activities).load().own_ids == {volunteer_id}
    messages = old.call("GET", "messages", sign_in(old, personal_choices.READER_NAME))["items"]
    [text] = [message["body"] for message in messages if "带好纸箱" in message["body"]]
    assert personal_choices.LEFT_OFF_NAME not in text
    assert personal_choices.ERASED_NAME not in text


def test_a_volunteer_keeps_her_background_and_her_notification_settings(old: InProcess) -> None:
    name = personal_choices.DETAILED_NAME
    assert read(old, f"volunteers/{id_of(old, name)}/background") == personal_choices.BACKGROUND
    chosen = old.call("GET", "preferences", sign_in(old, name))["chosen"]
    assert chosen == personal_choices.PREFERENCES


@pytest.mark.parametrize("title", STATED_NATURES, ids=STATED_NATURES.get)
def test_an_activity_keeps_its_stated_nature(old: InProcess, title: str) -> None:
    [activity_id] = old.databases.activities["activities"].distinct("_id", {"title": title})
    assert read(old, f"activities/{activity_id}")["nature"] == STATED_NATURES[title]
    replica = old.databases.registers["activities"].find_one(activity_id)
    assert replica["nature"] == STATED_NATURES[title]


def test_a_class_of_several_days_is_one_course_and_gives_no_hours(old: InProcess) -> None:
    courses = read_register(old, "courses", years_ago=0)
    assert [row["learners"] for row in courses if row["title"] == CLASS_TITLE] == [21]
    trainings = read(old, f"trainings?volunteer_id={id_of(old, LEARNER_NAME)}")["items"]
    assert sum(training["minutes"] for training in trainings) == 3 * 120
    assert minutes_of(old, LEARNER_NAME) == 0


def test_a_single_back_entry_is_a_batch_that_can_be_reversed(old: InProcess) -> None:
    name = counted_hours.BACK_ENTERED_NAME
    entry = old.databases.hours["back_entries"].find_one({"volunteer_id": id_of(old, name)})
    path = f"back-entries/batches/{entry['batch_id']}"
    batch = read(old, path)
    assert (batch["status"], batch["line_count"], len(batch["photos"])) == ("approved", 1, 1)
    assert minutes_of(old, name) == 120
    old.call("POST", f"{path}/reverse", old.token("coordinator"), reason="签到表拿错了")
    old.wait_for(lambda: minutes_of(old, name) == 0, "the reversal")


@pytest.mark.parametrize(
    ("name", "minutes", "overlap_minutes"),
    [
        (counted_hours.SAME_SERVICE_NAME, 180, 120),
        (counted_hours.OTHER_SERVICE_NAME, 300, 0),
        (counted_hours.OVERLAPPING_NAME, 240, 60),
    ],
    ids=["same", "other", "timed"],
)
def test_an_imported_minute_counts_once(
    old: InProcess, name: str, minutes: int, overlap_minutes: int
) -> None:
    """Each woman has three imported hours, and two recorded ones on the same day."""
    assert minutes_of(old, name) == minutes
    row = read(old, f"hours/volunteers/{id_of(old, name)}/statement")["imported"][0]
    assert (row["overlap_minutes"], row["held_minutes"]) == (overlap_minutes, 0)


def test_doubtful_imported_minutes_are_held_until_the_office_answers(old: InProcess) -> None:
    name = counted_hours.UNDECIDED_NAME
    row = read(old, f"hours/volunteers/{id_of(old, name)}/statement")["imported"][0]
    assert (minutes_of(old, name), row["held_minutes"]) == (180, 120)
    [finding] = read(old, "findings?kind=same_day_import&status=open")["items"]
    path = f"findings/{finding['finding_id']}/dismiss"
    old.call("POST", path, old.token("coordinator"), reason="下午另有探访")
    old.wait_for(lambda: minutes_of(old, name) == 300, "the held minutes")


def test_a_team_has_the_hours_that_its_member_served_while_she_belonged(old: InProcess) -> None:
    [team_id] = old.databases.volunteers["teams"].distinct("_id", {"name": counted_hours.TEAM_NAME})
    periods = read(old, f"teams/{team_id}/periods")["items"]
    assert sorted(bool(period["until"]) for period in periods) == [False, True]
    today = recorded_at(old).date()
    query = f"organisation_id={unit_of(old, 'organiser')}&from={today - timedelta(30)}&to={today}"
    groups = read(old, f"hours/by-person?{query}&group_by=team")["groups"]
    assert [group["minutes"] for group in groups if group["id"] == team_id] == [120]
    assert minutes_of(old, counted_hours.TEAM_MEMBER_NAME) == 240


def test_a_list_that_comes_again_still_means_the_second_namesake(old: InProcess) -> None:
    token = old.token("administrator")
    form = {
        "file": (BytesIO(recalled_choices.NAMESAKE_TABLE.encode()), recalled_choices.NAMESAKE_FILE),
        "organisation_id": unit_of(old, "organiser"),
        **dict.fromkeys(("adults", "preview", "remembered"), "true"),
    }
    client = old.apps["volunteers"].test_client()
    response = client.post(
        "/api/v1/imports/volunteers", data=form, headers={"Authorization": f"Bearer {token}"}
    )
    path = f"imports/volunteers/{response.get_json()['id']}"
    old.wait_for(lambda: old.call("GET", path, token)["finished_at"], "the preview")
    review = old.call("GET", f"{path}/review", token)
    [row] = review["rows"]
    assert (row["result"], review["questions"]) == ("repeated", [])
    _, second = old.databases.volunteers["people"].find(
        {"name": recalled_choices.NAMESAKE}, sort=[("_id", 1)]
    )
    assert second["number"] in row["settled"][0]["en"]


def test_a_rota_that_comes_again_still_means_the_chosen_woman(old: InProcess) -> None:
    title = recalled_choices.RECALLING_DUTY_TITLE
    duty = old.databases.activities["duties"].find_one({"title": title})
    path, token = (
        f"schedule/duties/{duty['_id']}/months/{duty['starts_on'][:7]}",
        old.token("organiser"),
    )
    old.call("POST", f"{path}/rotas", token, text=f"10日：{recalled_choices.WRITTEN_NAME}")
    shifts = old.call("GET", path, token)["shifts"]
    names = [seat["name"] for shift in shifts for seat in shift["people"]]
    assert names == [recalled_choices.MEANT_NAME]


def test_a_family_keeps_last_years_situation(old: InProcess) -> None:
    last_year, this_year = (
        {row["types"] for row in read_register(old, "families", years_ago=ago)} for ago in (1, 0)
    )
    assert last_year == {"残疾"}
    assert "特困供养" in this_year
    assert "残疾" not in this_year


def test_venues_keep_their_earlier_address_and_their_day_of_closing(old: InProcess) -> None:
    addresses = read_last_two_years(old, "places", dated_records.VENUE_TITLE, "address")
    assert addresses == ["河西路1号", "河西路9号"]
    places = read(old, "places?status=done")["items"]
    [closed] = [place for place in places if place["title"] == dated_records.CLOSED_VENUE_TITLE]
    assert closed["done"]["day"] == f"{recorded_at(old).year - 1}-06-30"


def test_a_project_keeps_each_years_budget_with_its_fen(old: InProcess) -> None:
    budgets = read_last_two_years(old, "projects", dated_records.PROJECT_TITLE, "yuan")
    assert budgets == [1000.8, 2000.8]


def test_a_committee_member_keeps_her_earlier_post(old: InProcess) -> None:
    year = recorded_at(old).year
    days = (f"{year - 1}-12-31", f"{year}-01-01")
    members = (member for day in days for member in read(old, f"committee?day={day}")["items"])
    posts = [member["post"] for member in members if member["name"] == dated_records.MEMBER_NAME]
    assert posts == ["member", "vice_chair"]


def test_a_custom_row_keeps_last_years_value(old: InProcess) -> None:
    registers = read(old, "custom-registers")["items"]
    [register] = [row for row in registers if row["title"] == dated_records.REGISTER_TITLE]
    path = f"custom-registers/{register['custom_register_id']}/rows"
    this_year = recorded_at(old).year
    for year, output in ((this_year - 1, "55"), (this_year, "88")):
        [row] = read(old, f"{path}?period={year}-01-01_{year}-12-31")["items"]
        assert row["values"]["c3"] == output


def test_an_award_round_keeps_its_year_and_its_restored_nomination(old: InProcess) -> None:
    [award] = [award for award in read(old, "awards")["items"] if award["title"] == ROUND_TITLE]
    assert award["for_year"] == recorded_at(old).year - 2
    nominations = read(old, "nominations")["items"]
    [nomination] = [row for row in nominations if row["award_id"] == award["award_id"]]
    assert nomination["reopened"]
    assert nomination["status"] == "nominated"


def test_a_typed_total_includes_its_part_and_a_figure_keeps_its_decimals(old: InProcess) -> None:
    indicators = read(old, f"figures/indicators?year={recorded_at(old).year}")["items"]
    values = {indicator["key"]: indicator["value"] for indicator in indicators}
    assert (values["job_posts"], values["loans"]) == (300, 12.5)


def test_a_work_report_states_only_its_ticked_target(old: InProcess) -> None:
    report = read(old, f"reports/{recorded_at(old).year - 1}")
    texts = [row["text"] for section in report["sections"] for row in section["paragraphs"]]
    states = {
        row["title"]: (row["is_ticked"], row["text"] in texts) for row in report["shortfalls"]
    }
    assert states == {TICKED_ITEM: (True, True), UNTICKED_ITEM: (False, False)}


def test_a_former_cadres_pairing_stays_suspended_until_it_is_confirmed(old: InProcess) -> None:
    cadre_id, token = id_of(old, FORMER_CADRE_NAME), sign_in(old, FORMER_CADRE_NAME)
    [pairing] = [row for row in read(old, "pairings")["items"] if row["volunteer_id"] == cadre_id]
    family_path = f"/api/v1/families/{pairing['family_id']}"
    assert old.send("GET", family_path, token).status_code in (403, 404)
    path = f"pairings/{pairing['pairing_id']}/confirm_visitor"
    old.call("POST", path, old.token("coordinator"), volunteer_id=cadre_id)
    assert old.send("GET", family_path, token).ok


def test_a_role_given_to_an_account_in_use_by_code_waits_for_her_check_number(
    old: InProcess,
) -> None:
    path = f"volunteers/{id_of(old, CODE_USER_NAME)}"
    token = sign_in(old, CODE_USER_NAME)
    duties = "/api/v1/schedule/duties"
    assert old.send("GET", duties, token).status_code == 403
    profile = read(old, path)
    assert (profile["unconfirmed"], profile["needs_check_number"]) == (["shared"], True)
    confirmation = {
        "check_number": old.call("GET", "volunteers/me/confirmation", token)["check_number"],
        "evidence_version": profile["evidence_version"],
    }
    old.call("POST", f"{path}/vouch", old.token("coordinator"), **confirmation)
    assert old.send("GET", duties, sign_in(old, CODE_USER_NAME)).ok
