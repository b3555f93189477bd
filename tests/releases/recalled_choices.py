"""Names in a list and in a rota that the office said mean another woman, for a release's data."""

import json

from deploy.county.waiting import wait_for
from tests.browser.sample_office import SampleOffice
from tests.releases.imports import import_table

NAMESAKE = "轩辕阿英"
NAMESAKE_FILE = "第二批.csv"
NAMESAKE_TABLE = f"序号,姓名,性别,本人同意\n1,{NAMESAKE},女,是"
RECALLING_DUTY_TITLE = "图书室值班"
WRITTEN_NAME = "钟离春花"
MEANT_NAME = "钟离春华"


def add_recalled_namesake(office: SampleOffice) -> None:
    """Import a list whose row was taken for a listed woman, and say that she is someone else."""
    first = f"姓名,性别,本人同意\n{NAMESAKE},女,是"
    import_table(office, "volunteers", "第一批.csv", first, adults="true")
    administrator = office.people["administrator"]
    preview = office.client.upload(
        "/api/v1/imports/volunteers",
        (NAMESAKE_FILE, NAMESAKE_TABLE.encode(), "text/csv"),
        token=administrator.token,
        key="namesake's preview",
        organisation_id=office.organiser.organisation_id,
        adults="true",
        preview="true",
    )
    path = f"imports/volunteers/{preview['id']}"
    wait_for(lambda: office.get(path, administrator)["finished_at"], "the preview")
    [row] = office.get(f"{path}/review", administrator)["rows"]
    [question] = row["settled"]
    [option] = [option for option in question["options"] if "Someone else" in option["en"]]
    office.post(f"{path}/decision", {"discard": True}, administrator)
    mapping = ("mapping.json", json.dumps(option["choices"]))
    import_table(
        office, "volunteers", NAMESAKE_FILE, NAMESAKE_TABLE, adults="true", mapping=mapping
    )
    people = office.live_system.county.databases.volunteers["people"]
    assert people.count_documents({"name": NAMESAKE}) == 2


def add_recalled_rota_name(office: SampleOffice) -> None:
    """Paste a rota for the tenth of next month, and say that its name means another member."""
    organiser = office.organiser
    duty = {
        "title": RECALLING_DUTY_TITLE,
        "address": "青禾村图书室",
        "risks": "无特殊风险。",
        "organisation_id": organiser.organisation_id,
        "weekdays": ["mon", "tue", "wed", "thu", "fri", "sat", "sun"],
        "on_holidays": True,
        "times": [{"start": "09:00", "end": "11:00"}],
        "places": 2,
        "starts_on": f"{office.known['duty_month']}-10",
        "ends_on": f"{office.known['duty_month']}-11",
    }
    path = f"schedule/duties/{office.post('schedule/duties', duty, organiser)['duty_id']}"
    written_id = office.register_volunteer(WRITTEN_NAME).volunteer_id
    meant_id = office.register_volunteer(MEANT_NAME).volunteer_id
    office.post(f"{path}/people", {"volunteer_ids": [written_id, meant_id]}, organiser)
    rotas_path = f"{path}/months/{office.known['duty_month']}/rotas"
    [rota] = office.post(rotas_path, {"text": f"10日 {WRITTEN_NAME}"}, organiser)["items"]
    [person] = rota["people"]
    answer = {"rota_id": rota["rota_id"], "key": person["key"], "value": meant_id}
    office.post(f"{rotas_path}/answers", answer, organiser)
    office.post(f"{rotas_path}/close", {"rota_id": rota["rota_id"]}, organiser)
