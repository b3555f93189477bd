"""The READMEs of the services, shared/ and tests/ name every package, and only files that exist."""

import re

import pytest

from tests.architecture.groups import list_groups
from tests.architecture.sources import ROOT, SERVICES, files

FOLDERS = (*(f"services/{service}" for service in SERVICES), "shared", "tests")
NAME = re.compile(r"`(\w+)`")
LINK = re.compile(r"\]\(([^)#]+)")


def read_readme(folder: str) -> str:
    return (ROOT / folder / "README.md").read_text(encoding="utf-8")


def read_table(folder: str) -> list[list[str]]:
    """Return the cells of the README's table, without its heading."""
    lines = [line for line in read_readme(folder).splitlines() if line.startswith("|")]
    return [line.strip("|").split("|") for line in lines[2:]]


def list_named_packages(folder: str) -> list[str]:
    """Return the packages in the table's last column, each after its group if the row has one."""
    return [
        "/".join([*NAME.findall(row[0]), name])
        for row in read_table(folder)
        for name in NAME.findall(row[-1])
    ]


def list_packages(folder: str) -> set[str]:
    """Return the folder's packages, or those of its groups. A service's store is no feature."""
    groups = list_groups(folder.removeprefix("services/"))
    packages = set()
    for path in files(folder):
        parents = path.relative_to(ROOT / folder).parts[:-1]
        depth = 2 if parents and parents[0] in groups else 1
        if len(parents) >= depth:
            packages.add("/".join(parents[:depth]))
    return packages - {"store"}


@pytest.mark.parametrize("folder", FOLDERS)
def test_a_readme_names_each_package_once_and_in_its_group(folder: str) -> None:
    assert sorted(list_named_packages(folder)) == sorted(list_packages(folder))


@pytest.mark.parametrize("service", SERVICES)
def test_a_readme_lists_the_groups_in_their_order(service: str) -> None:
    named = [name for row in read_table(f"services/{service}") for name in NAME.findall(row[0])]
    assert named == list_groups(service)


@pytest.mark.parametrize("folder", FOLDERS)
def test_the_files_that_a_readme_links_to_exist(folder: str) -> None:
    links = LINK.findall(read_readme(folder))
    assert links
    assert [link for link in links if not (ROOT / folder / link).is_file()] == []
