"""Imports for a release's data: in each service, one that can be undone and one that was."""

import json
from typing import Any

from deploy.county.waiting import wait_for
from services.hours.core.time_credits.domain.journals import volunteer_wallet
from services.hours.core.time_credits.store import WALLETS
from shared.ids import new_id
from tests.browser.sample_office import Person, SampleOffice

UNDOABLE_FILE = "可撤销.csv"
_REASON = {"reason": "表格有误"}


def add_imports(office: SampleOffice) -> None:
    number = office.people["helper"].number
    register = f"custom-registers/{office.known['custom_register_id']}"
    tables = {
        "organisations": "名称,层级\n{name}村妇联,村",
        "volunteers": "姓名,性别,本人同意\n褚{name},女,是",
        "teams": "队伍名称\n{name}服务队",
        "activities": "活动名称,活动类别,日期,已结束的活动\n{name}读书会,助老,2019-04-23,归档",
        "honours": f"志愿者编号,荣誉名称,授予日期,授予单位\n{number},{{name}}奖,2019-05-03,区妇联",
        "places": "名称,类型,地址\n{name}小院,妇女之家,{name}街1号",
        register: "Name,Members\n{name}读书会,9",
    }
    for kind, table in tables.items():
        fields = {"adults": "true"} if kind == "volunteers" else {}
        _undo(office, import_table(office, kind, "有误.csv", table.format(name="海棠"), **fields))
        import_table(office, kind, UNDOABLE_FILE, table.format(name="丹桂"), **fields)
    office.settle()


def add_earlier_hours(office: SampleOffice) -> None:
    """Import a dated attendance and two time-bank accounts, and reverse the second account."""
    dated = office.register_volunteer()
    _import_hours(office, dated, "服务日期,服务时长", "2019-06-01,3")
    account = ("累计存入,已兑换,余额", "40,15,25")
    _import_hours(office, office.register_volunteer(), *account)
    mistaken = office.register_volunteer()
    path = _import_hours(office, mistaken, *account)
    office.post(f"{path}/reverse", _REASON, office.coordinator)
    wait_for(lambda: not office.get("hours/me", mistaken)["minutes"], "the reversal")


def add_half_days(office: SampleOffice) -> None:
    """Import half-days with a typed length, and have the choice of their column remembered."""
    person = office.register_volunteer()
    choices = {"headings": {"服务时长（半天）": "hours"}, "answers": {"length of 半天": "3"}}
    mapping = ("mapping.json", json.dumps(choices))
    _import_hours(
        office,
        person,
        "服务日期,服务时长（半天）",
        "2019-06-02,1",
        mapping=mapping,
        remembered="true",
    )
    assert office.live_system.county.databases.volunteers["imports_layouts"].find_one()


def add_moved_wallet(office: SampleOffice) -> None:
    """Import a balance of time credits as another installation's Move out writes it."""
    person = office.register_volunteer()
    table = f"志愿者编号,服务时长,记录编号,迁出时的时间币\n{person.number},0,{new_id()}-wallet,5"
    path = import_table(office, "hours", "迁入.csv", table, source="原系统")
    office.post(f"{path}/approve", {}, office.coordinator)
    wallets = office.live_system.county.databases.hours[WALLETS]
    query = {"_id": volunteer_wallet(person.volunteer_id), "minutes": 300}
    wait_for(lambda: wallets.count_documents(query), "the carried time credits")


def import_table(office: SampleOffice, kind: str, file_name: str, table: str, **fields: Any) -> str:
    """Import CSV text into the organiser's unit as the administrator, and return the job's path."""
    administrator = office.people["administrator"]
    job = office.client.upload(
        f"/api/v1/imports/{kind}",
        (file_name, table.encode(), "text/csv"),
        token=administrator.token,
        key=table,
        organisation_id=office.organiser.organisation_id,
        **fields,
    )
    path = f"imports/{kind}/{job['id']}"
    wait_for(lambda: office.get(path, administrator)["finished_at"], f"the import of {kind}")
    job = office.get(path, administrator)
    assert job["state"] == "done", job
    return path


def _import_hours(
    office: SampleOffice, person: Person, headings: str, cells: str, **fields: Any
) -> str:
    table = f"志愿者编号,{headings}\n{person.number},{cells}"
    path = import_table(office, "hours", "时长.csv", table, source="青禾时间银行", **fields)
    office.post(f"{path}/approve", {}, office.coordinator)
    wait_for(lambda: office.get("hours/me", person)["minutes"], "the imported hours")
    return path


def _undo(office: SampleOffice, job_path: str) -> None:
    administrator = office.people["administrator"]
    path = f"{job_path}/undo"
    preview = office.post(f"{path}/preview", None, administrator)
    wait_for(lambda: office.get(path, administrator)["state"] == "previewed", "the undo's preview")
    office.post(path, {"preview_id": preview["id"]} | _REASON, administrator)
    wait_for(lambda: office.get(path, administrator)["state"] == "done", "the undo")
