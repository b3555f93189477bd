"""The download of a service's export, which the API and the pages both send."""

from typing import Any

from flask import Response

from shared.exports.exporter import Exporter
from shared.web import current
from shared.web.files import FileName, serve_file
from shared.web.problems import language

_CONTENTS = {"volunteers": "志愿者", "activities": "活动", "hours": "时长", "registers": "工作记录"}
ZIP = "application/zip"


def download(exporter: Exporter, args: dict[str, Any]) -> Response:
    name = FileName(f"导出数据-{_CONTENTS[exporter.service]}", f"{exporter.service}.zip")
    return serve_file(exporter.run(current(), language(), **args), ZIP, name)
