"""A county's register of workshops. The day is 28 September 2026."""

from io import BytesIO
from types import SimpleNamespace

import pytest

from deploy.verify.series import check_custom_registers
from services.registers.workspace.import_export.cases.jobs import run_imports
from shared.ids import new_id
from tests.integration.registers.notices_and_returns.conftest import county as county
from tests.support.import_answers import import_agreeing

COLUMNS = [
    {"name": "名称", "required": True},
    {"name": "成立日期", "kind": "counting_date"},
    {"name": "产值", "kind": "number", "unit": "万元"},
    {"name": "类别", "kind": "choice", "choices": ["手工", "种植（露天）", "无"]},
    {"name": "备注"},
]
SETTINGS = {"title": "共富工坊台账", "unit": "家", "counting": "stock", "levels": ["town"]}


def problem(response):
    assert response.status_code >= 400, response.json
    return response.json["type"].rpartition("/")[2]


def recount(county):
    databases = SimpleNamespace(registers=county.database, scope=SimpleNamespace(checkpoint=None))
    return [*check_custom_registers(databases)]


class Workshops:
    def __init__(self, county, *columns, office="County", **settings):
        self.county, self.settings = county, SETTINGS | settings
        body = {"organisation_id": county.ids[office], "columns": [*COLUMNS, *columns]}
        created = county.ok(office, "custom-registers", self.settings | body)
        self.id, self.indicators = created["custom_register_id"], created["indicators"]
        self.path, self.url = f"custom-registers/{self.id}", f"/desk/registers/custom/{self.id}"
        self.columns = {column["key"]: column for column in created["columns"]}

    def send(self, method, path, by="County", headers=(), **request):
        headers = {"Authorization": f"Bearer {self.county.token(by)}", **dict(headers)}
        client = self.county.app.test_client()
        return client.open(f"/api/v1/{path}", method=method, headers=headers, **request)

    def post(self, name="竹编坊", office="Hill", by="County", **values):
        body = {"organisation_id": self.county.ids[office], "values": {"c1": name, **values}}
        return self.county.call(by, f"{self.path}/rows", body)

    def add(self, *arguments, **values):
        response = self.post(*arguments, **values)
        assert response.status_code == 201, response.json
        return f"{self.path}/rows/{response.json['custom_row_id']}"

    def edit(self, row, **values):
        response = self.send("PATCH", row, json={"values": values})
        assert response.status_code == 200, response.json

    def values(self, row):
        return self.county.ok("County", row)["values"]

    def names(self, query="", by="County"):
        rows = self.county.ok(by, f"{self.path}/rows?{query}")["items"]
        return sorted(row["values"]["c1"] for row in rows)

    def change(self, **settings):
        return self.send("PUT", self.path, json=self.settings | settings)

    def change_column(self, key, **changes):
        return self.change(columns=[self.columns[key] | changes])

    def figure(self, key="rows", office="County", half=None):
        return self.county.figure(self.indicators[key], office, half)

    def upload(self, content, name="list.csv", **flags):
        data = content.encode() if isinstance(content, str) else content
        form = {"organisation_id": self.county.ids["County"], "file": (BytesIO(data), name)}
        return self.send("POST", f"imports/{self.path}", data=form | flags)

    def finish(self, response):
        assert response.status_code == 202, response.json
        run_imports(context=self.county.context)
        return self.county.ok("County", f"imports/{self.path}/{response.json['id']}")

    def import_table(self, content, name="list.csv", mapping=None, **flags):
        """Import a file, agreeing with whatever is proposed, and return the last job."""

        def send(mapping):
            files = {"mapping": (BytesIO(mapping), "a.json")} if mapping else {}
            return self.finish(self.upload(content, name, **flags, **files))

        return import_agreeing(send, mapping)

    def add_person(self, name):
        person = {"_id": new_id(), "name": name, "status": "active"}
        person |= {"number": f"V{self.county.database.people.count_documents({}):08}"}
        person |= {"organisation_path": self.county.paths["Hill"]}
        return self.county.database.people.insert_one(person).inserted_id


@pytest.fixture(autouse=True)
def sums_agree_with_rows(county):
    yield
    assert recount(county) == []


@pytest.fixture
def workshops(county):
    return Workshops(county)
