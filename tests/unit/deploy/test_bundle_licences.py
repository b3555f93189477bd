"""A bundle's licence index names its copyleft parts, including those inside wheels."""

import csv
import json
from importlib.metadata import distribution

import pytest

from deploy.bundle import licences
from deploy.bundle.release import PACKAGES


@pytest.fixture
def read_index(tmp_path, monkeypatch):
    """Return a function that indexes MongoDB and one installed wheel, as {origin: licence}."""
    (tmp_path / ".venv/lib/python/site-packages").mkdir(parents=True)
    (tmp_path / PACKAGES).mkdir()
    record = {"name": "mongodb", "version": "8.0.23", "license": "SSPL-1.0"}
    programs = {"mongodb": {"mongodb.conda": record}}
    (tmp_path / PACKAGES / "programs.json").write_text(json.dumps(programs))
    monkeypatch.setattr(licences, "extract", lambda *_: None)

    def read(wheel):
        monkeypatch.setattr(licences, "distributions", lambda **_: [distribution(wheel)])
        licences.collect(tmp_path)
        with (tmp_path / "licences/index.csv").open(encoding="utf-8") as file:
            return {row["origin"]: row["licence"] for row in csv.DictReader(file)}

    return read


@pytest.mark.parametrize(
    ("wheel", "library", "licence"),
    [
        ("pillow-heif", "x265", "GPL-2.0"),
        ("numpy", "libgfortran", "GPL-3.0"),
        ("lxml", "iconv", "LGPL-2.1"),
    ],
)
def test_index_names_copyleft_inside_a_wheel(read_index, tmp_path, wheel, library, licence):
    entry = read_index(wheel)["PyPI"]
    assert entry.startswith("BSD")
    assert f"{library} ({licence}" in entry
    assert any(library.encode() in text.read_bytes() for text in tmp_path.glob("licences/*/*"))


def test_other_packages_have_the_licence_that_they_declare(read_index):
    assert read_index("fpdf2") == {"PyPI": "LGPL-3.0-only", "conda-forge": "SSPL-1.0"}
