"""The page that shows the example's creation, until the site takes its place."""

import shutil
from pathlib import Path

from jinja2 import Environment, FileSystemLoader

from deploy.local.service_environment import ROOT

_SOURCES = Path(__file__).with_name("progress")
_ICON = ROOT / "shared/pages/static/icon.svg"
_STARTS = (0, 34, 41, 48, 64, 82, 88, 96, 100)
"""The percentage of the usual wait at which each step begins. Step 0 starts the services."""


class ProgressPage:
    """The page's files, in the folder from which the waiting room's nginx serves them."""

    def __init__(self, data_folder: Path) -> None:
        self._folder = data_folder / "nginx"
        self._folder.mkdir(exist_ok=True)
        shutil.copyfile(_SOURCES / "page.css", self._folder / "waiting.css")
        shutil.copyfile(_ICON, self._folder / "waiting.svg")
        templates = Environment(loader=FileSystemLoader(_SOURCES), autoescape=True)
        self._template = templates.get_template("page.html")
        self._shown: tuple[int, int] | None = None
        self.show(0, 0.1)

    def show(self, step: int, share: float = 0) -> None:
        """Show that this ``share`` of the step, from 0 to 1, is done."""
        percent = round(_STARTS[step] + share * (_STARTS[step + 1] - _STARTS[step]))
        if self._shown == (step, percent):
            return
        self._shown = (step, percent)
        fresh = self._folder / "waiting.new"
        fresh.write_text(self._template.render(step=step, percent=percent), encoding="utf-8")
        fresh.replace(self._folder / "waiting.html")  # atomic for nginx
