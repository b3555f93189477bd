"""Every template, static file and Bootstrap class that a service names literally exists.

A group names only its own templates and static files, and those of the groups below it.
"""

import re
from pathlib import Path

import pytest

from shared.pages.bootstrap import OMITTED
from tests.architecture.groups import get_group, list_groups
from tests.architecture.sources import ROOT, SERVICES, find, name_in_service, name_of, static_files

TEMPLATE = re.compile(r"""["'](\w+/[\w/]+\.html)["']""")
ASSET = re.compile(r"""asset\(["']([\w.-]+)["']\)""")
QUOTED_FILE = re.compile(r"""["'`]([\w./-]+\.(?:html|js|css|svg|png))["'`]""")


def list_templates(service: str) -> dict[str, Path]:
    """Return the service's templates by the names under which they are loaded."""
    paths = find(f"services/{service}/**/templates/**/*.html")
    return {name_in_service(path).replace("templates/", "", 1): path for path in paths}


@pytest.mark.parametrize("service", list(filter(list_groups, SERVICES)))
def test_no_group_names_a_template_or_static_file_of_a_higher_group(service):
    groups = list_groups(service)
    named = list_templates(service) | {path.name: path for path in static_files(service)}
    owners = {name: get_group(path.relative_to(ROOT).parts) for name, path in named.items()}
    upward = [
        f"{name_of(path)} names {name} of {owners[name]}"
        for rank, group in enumerate(groups)
        for path in find(f"services/{service}/{group}/**/*.*")
        if path.suffix in (".py", ".html", ".js", ".css")
        for name in QUOTED_FILE.findall(path.read_text(encoding="utf-8"))
        if owners.get(name) in groups[rank + 1 :]
    ]
    assert upward == []


@pytest.mark.parametrize("service", SERVICES)
def test_named_templates_and_static_files_exist(service):
    own = list_templates(service)
    assets = {path.name for path in (*static_files(service), *find("shared/pages/static/*"))}
    assets.add("bootstrap.min.css")
    missing = []
    for path in find(f"services/{service}/**/*.py", f"services/{service}/**/*.html"):
        text = path.read_text()
        missing += [f"{name_of(path)}: {name}" for name in set(ASSET.findall(text)) - assets]
        for name in TEMPLATE.findall(text):
            shared = (ROOT / "shared").glob(f"*/templates/{name}")
            if name not in own and not any(shared):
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
