"""Every template, static file and Bootstrap class that a service names literally exists."""

import re

import pytest

from shared.pages.bootstrap import OMITTED
from tests.architecture.sources import ROOT, SERVICES, find, name_of, static_files

TEMPLATE = re.compile(r"""["'](\w+/[\w/]+\.html)["']""")
ASSET = re.compile(r"""asset\(["']([\w.-]+)["']\)""")


@pytest.mark.parametrize("service", SERVICES)
def test_named_templates_and_static_files_exist(service):
    folder = ROOT / "services" / service
    assets = {path.name for path in (*static_files(service), *find("shared/pages/static/*"))}
    assets.add("bootstrap.min.css")
    missing = []
    for path in find(f"services/{service}/**/*.py", f"services/{service}/**/*.html"):
        text = path.read_text()
        missing += [f"{name_of(path)}: {name}" for name in set(ASSET.findall(text)) - assets]
        for name in TEMPLATE.findall(text):
            feature, _, rest = name.partition("/")
            shared = (ROOT / "shared").glob(f"*/templates/{name}")
            places = (folder / feature / "templates" / rest, *shared)
            if not any(place.exists() for place in places):
                missing.append(f"{name_of(path)}: {name}")
    assert missing == []


def test_no_template_uses_a_bootstrap_class_that_is_not_served():
    templates = find("services/**/*.html", "shared/**/*.html")
    omitted = [
        f"{name_of(path)}: {name}"
        for path in templates
        for classes in re.findall(r'class="([^"]*)"', path.read_text())
        for name in re.findall(r"[\w-]+", classes)
        if OMITTED.match(f".{name}")
    ]
    assert omitted == []
