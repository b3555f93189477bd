"""The first county's bulk work: it imports hours, exports everything and prints its report."""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import requests
from pymongo import MongoClient

from deploy.county.waiting import wait_for
from shared.spreadsheets import write_xlsx
from shared.storage.mongo import Document
from tests.benchmarks.city.town import BUILT_AT
from tests.benchmarks.decade.builder import find_county, sign_in
from tests.benchmarks.installation import Installation

ROWS_EACH = 50
_HEADINGS = ("姓名", "志愿者编号", "服务日期", "活动名称", "服务时长")
_TIMEOUT_SECONDS = 900


class BulkWork:
    """``running`` holds the steps in progress, and ``seconds`` the time of each finished one."""

    def __init__(
        self,
        system: Installation,
        mongo: MongoClient[Document],
        rows: int,
        say: Callable[[str], object],
    ) -> None:
        self.running: set[str] = set()
        self.seconds: dict[str, float] = {}
        self._system, self._mongo, self._say = system, mongo, say
        self._coordinator, self._county_id = sign_in(system, "coordinator"), find_county(system)
        members = {"ancestors": self._county_id, "grants": []}
        people = list(mongo["kindhours_volunteers"]["people"].find(members)[: rows // ROWS_EACH])
        table = [
            (row["name"], row["number"], f"{2015 + n // 5}-{n % 5 + 3:02}-05", "敬老探访", 2.5)
            for n in range(ROWS_EACH)
            for row in people
        ]
        self.rows, self._workbook = len(table), write_xlsx(_HEADINGS, table, "时长")

    def run(self) -> None:
        """Download the files beside the import, and the hours once they include it."""
        with self._step("everything"), ThreadPoolExecutor(1) as pool:
            imported = pool.submit(self._import)
            for service in ("volunteers", "activities", "registers"):
                self._download(f"exports/{service}")
            self._download(f"reports/{BUILT_AT.year - 1}", format="docx")
            imported.result()
            self._download("exports/hours")

    def _import(self) -> None:
        with self._step("reading the import"):
            form = {"organisation_id": self._county_id, "source": "志愿汇"}
            job = self._request("POST", "imports/hours", form, self._workbook).json()
            path = f"imports/hours/{job['id']}"
            wait_for(lambda: self._is_read(path), "the import", seconds=_TIMEOUT_SECONDS)
        targets = (
            self._mongo["kindhours_registers"]["lines"],
            self._mongo["kindhours_volunteers"]["credits"],
        )
        expected = [(rows, rows.estimated_document_count() + self.rows) for rows in targets]
        with self._step("crediting the import"):
            sign_in(self._system, "administrator").post(f"{path}/approve")
            wait_for(
                lambda: all(rows.estimated_document_count() >= count for rows, count in expected),
                "the imported hours",
                seconds=_TIMEOUT_SECONDS,
            )

    def _is_read(self, path: str) -> bool:
        job = self._coordinator.get(path)
        is_over = job["state"] not in ("waiting", "writing")
        if is_over and job["written"] != self.rows:
            raise RuntimeError(f"the import is incomplete: {str(job)[:2_000]}")
        return is_over

    def _download(self, path: str, **query: str) -> None:
        with self._step(path):
            self._request("GET", path, {"organisation_id": self._county_id, **query})

    def _request(
        self, method: str, path: str, fields: dict[str, str], file: bytes = b""
    ) -> requests.Response:
        """Send a request once. The usual client would repeat one that takes long."""
        response = requests.request(
            method,
            f"{self._system.url}/api/v1/{path}",
            params=None if file else fields,
            data=fields if file else None,
            files={"file": ("hours.xlsx", file)} if file else None,
            headers={"Authorization": f"Bearer {self._coordinator.token()}"},
            timeout=_TIMEOUT_SECONDS,
        )
        if not response.ok:
            raise RuntimeError(f"{path}: {response.status_code} {response.text[:2_000]}")
        return response

    @contextmanager
    def _step(self, name: str) -> Iterator[None]:
        started = time.monotonic()
        self.running.add(name)
        yield
        self.running.remove(name)
        self.seconds[name] = round(time.monotonic() - started, 1)
        self._say(f"{name}: {self.seconds[name]} s")
