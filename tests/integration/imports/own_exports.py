"""An office with a little of everything, and its downloads."""

import io
from datetime import timedelta
from zipfile import ZipFile

from tests.integration.imports.lists import card
from tests.support.pages import open_browser

TREE = "名称,层级,上级\n东镇,镇,\n青禾村,村,东镇\n"
_TABLES = {
    "volunteers": "姓名,身份证号,手机,同意,所属组织,技能\n"
    f"王芳,{card(2)},13800000002,是,青禾村,急救、手语\n"
    f"李梅,{card(4)},13800000004,是,东镇,\n",
    "teams": "队伍名称,所属组织,队长,队员,成立日期\n助老队,青禾村,王芳,李梅,2020-05-01\n",
    "qualifications": "姓名,证书,有效期\n李梅,急救员,2090.6.30\n",
    "hours": "姓名,手机号,服务日期,服务时长,活动名称\n李梅,13800000004,2026-02-03,95分钟,扫雪\n",
    "trainings": "姓名,课程,日期,时长,主办单位\n李梅,应急救护,2026-02-04,50分钟,红十字会\n",
    "honours": "姓名,奖项,日期,颁发单位,级别\n王芳,三八红旗手,2026-03-08,市妇联,市级\n",
    "places": "名称,类型,所属组织,地址,建成时间,负责人,示范级别\n"
    "暖心屋,妇女之家,青禾村,村口,2016-03-08,李梅,市级\n旧站,妇女之家,东镇,桥头,2016-03-08,,\n",
    "activities": "日期,名称,类型,主办单位,时间,志愿者人数,受益人数,发放物资,慰问金,已结束的活动\n"
    "2026-03-05,敬老,助老,青禾村,09:00-11:00,12,80,口罩N95×50、大米×20,500.5,归档\n"
    "2026-02,清扫,环保,东镇,,7,,,,归档\n",
}


class ExportingOffice:
    """Fills an ``Installation``, and downloads its files."""

    def __init__(self, installation):
        self._installation = installation
        self.ids = {"root": installation.root}

    def fill(self):
        installation = self._installation
        installation.load("organisations", TREE)
        for kind, table in _TABLES.items():
            installation.load(kind, table)
        database = installation.database("volunteers")
        for row in (*database["organisations"].find(), *database["people"].find()):
            self.ids[row["name"]] = row["_id"]
        self._log_past_activities()
        self._hold_activities()
        self.ids["term"] = self.add_term()
        member = {"name": "赵兰", "post": "chair", "workplace": "区小学教师"}
        self._post("registers", "committee-members", term_id=self.ids["term"], **member)
        self._add_ended_records()
        self._add_custom_register()
        installation.work()

    def add_term(self):
        term = {"ordinal": 6, "starts": "2024-01-01", "ends": "2029-01-01"}
        root = self._installation.root
        created = self._post("registers", "committee-terms", organisation_id=root, **term)
        return created["committee_term_id"]

    def download(self, service, url, language):
        """Return a file, or the file of an archive whose name starts as the URL's fragment does."""
        installation = self._installation
        path, _, member = url.partition("#")
        token = installation.headers["Authorization"].removeprefix("Bearer ")
        headers = installation.headers | {"Accept-Language": language}
        if path.startswith("/api/"):
            response = installation.apps[service].test_client().get(path, headers=headers)
            assert response.status_code == 200, response.text
            data = response.data
        else:
            data = open_browser(installation.apps[service], token, language).get(path).body
        if not member:
            return data
        with ZipFile(io.BytesIO(data)) as archive:
            return archive.read(next(n for n in archive.namelist() if n.startswith(member)))

    def _post(self, service, path, **body):
        response = self._installation.call(service, "POST", path, json=body or None)
        assert response.status_code < 300, (path, response.json)
        return response.json

    def _add_ended_records(self):
        """Add a committee member who has left, and a venue that is out of use."""
        member = {"term_id": self.ids["term"], "name": "孙红", "post": "member"}
        member_id = self._post("registers", "committee-members", **member)["committee_member_id"]
        self._post(
            "registers", f"committee-members/{member_id}/leave", day="2026-06-01", reason="调离"
        )
        venue = self._installation.database("registers")["places"].find_one({"title": "旧站"})
        self._post("registers", f"places/{venue['_id']}/leave")

    def _add_custom_register(self):
        columns = [{"name": "名称"}, {"name": "面积", "kind": "number", "unit": "亩"}]
        settings = {"title": "基地", "unit": "个", "levels": ["town"], "counting": "stock"}
        register = self._post(
            "registers",
            "custom-registers",
            organisation_id=self.ids["root"],
            columns=columns,
            **settings,
        )
        self.ids["register"] = register["custom_register_id"]
        self._post(
            "registers",
            f"custom-registers/{self.ids['register']}/rows",
            organisation_id=self.ids["东镇"],
            values={"c1": "茶园", "c2": "2.5"},
        )

    def _period(self, hours_from_now):
        start = self._installation.clock() + timedelta(hours=hours_from_now)
        return {"start": start.isoformat(), "end": (start + timedelta(minutes=150)).isoformat()}

    def _log_past_activities(self):
        """Log activities after the event: one with a back-entry, and one that trained somebody."""
        common = {"kind": "宣传", "organisation_id": self.ids["青禾村"]}
        installation = self._installation
        held = self._post(
            "activities", "activities/held", title="普法", **common, **self._period(-48)
        )
        line = {"shift_id": held["shifts"][0]["shift_id"], "volunteer_id": self.ids["王芳"]}
        batch = self._post("activities", "attendances/batches", lines=[line], reason="签到表遗失")
        installation.work()
        path = f"back-entries/batches/{batch['batch_id']}"
        seen = {"proof_sha256": installation.call("hours", "GET", path).json["proof_sha256"]}
        approval = installation.call(
            "hours", "POST", f"{path}/approve", headers=installation.colleague, json=seen
        )
        assert approval.status_code < 300, approval.json
        installation.work()
        self._post(
            "activities",
            "activities/held",
            title="家政课",
            trainee_ids=[self.ids["李梅"]],
            results={"guests": 30},
            **common,
            **self._period(-72),
        )

    def _hold_activities(self):
        """Publish an activity and a course, and let both volunteers attend their first shifts."""
        common = {"kind": "健康", "description": "量血压", "risks": "无", "address": "村口"}
        common |= {"contact": "13800000002", "organisation_id": self.ids["青禾村"]}
        service = {"name": "引导", "places": 5}
        self.ids["activity"] = self._hold(service, title="义诊", **common)
        training = {"name": "学员", "places": 5, "gives": "training"}
        course = {"qualification": "救护员", "share": 50}
        self.ids["course"] = self._hold(training, title="急救课", course=course, **common)

    def _hold(self, role, **fields):
        installation = self._installation
        shifts = [self._period(hours) | {"roles": [role]} for hours in (1, 169)]
        activity = self._post("activities", "activities", shifts=shifts, **fields)
        activity_id = activity["activity_id"]
        self._post("activities", f"activities/{activity_id}/publish")
        first, second = (f"shifts/{shift['shift_id']}" for shift in activity["shifts"])
        people = [{"written": name} for name in ("王芳", "李梅")]
        for shift in (first, second):
            self._post("activities", f"{shift}/entries", people=people, word="电话中同意")
        installation.call("activities", "GET", f"{first}/sheet")
        installation.clock.advance(hours=4)
        times = {"came_at": shifts[0]["start"], "left_at": shifts[0]["end"]}
        self._post("activities", f"{first}/sheet", rows=[person | times for person in people])
        installation.work()
        return activity_id
