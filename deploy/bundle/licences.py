"""Collect the licences of everything that a bundle carries."""

import csv
import json
import shutil
import tempfile
from importlib.metadata import Distribution, distributions
from pathlib import Path

from rattler.package_streaming import extract

from deploy.bundle.release import PACKAGES

# A wheel's metadata names only the licence of its own source. These wheels also contain compiled
# copyleft libraries, which the licence file named above each entry lists.
_COPYLEFT_IN_WHEELS = {
    # LICENSES.txt
    "lxml": "iconv (LGPL-2.1)",
    # LICENSE.txt
    "numpy": (
        "libgfortran (GPL-3.0-or-later WITH GCC-exception-3.1) "
        "and, on x86-64, libquadmath (LGPL-2.1-or-later)"
    ),
    # LICENSES_bundled.txt
    "pillow-heif": (
        "libheif (LGPL-3.0), libde265 (LGPL-3.0) and x265 (GPL-2.0), and is GPL-2.0 as a whole"
    ),
}


def collect(bundle: Path) -> None:
    """Write ``licences/index.csv``, and each package's licence texts into a folder beside it."""
    folder = bundle / "licences"
    folder.mkdir()
    rows = [*_conda_packages(bundle / PACKAGES, folder), *_python_packages(bundle, folder)]
    with (folder / "index.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([("package", "version", "licence", "origin"), *sorted(rows)])


def _conda_packages(packages: Path, folder: Path) -> list[tuple[str, ...]]:
    programs = json.loads((packages / "programs.json").read_text())
    records = {name: record for files in programs.values() for name, record in files.items()}
    rows: list[tuple[str, ...]] = []
    for file_name, record in records.items():
        with tempfile.TemporaryDirectory(dir=folder) as scratch:
            extract(packages / file_name, Path(scratch))
            if (texts := Path(scratch, "info/licenses")).is_dir():
                target = folder / f"{record['name']}-{record['version']}"
                shutil.copytree(texts, target, dirs_exist_ok=True)
        rows.append((record["name"], record["version"], record.get("license", ""), "conda-forge"))
    return rows


def _python_packages(bundle: Path, folder: Path) -> list[tuple[str, ...]]:
    rows: list[tuple[str, ...]] = []
    for package in distributions(path=[str(next(bundle.glob(".venv/lib/*/site-packages")))]):
        for file in package.files or []:
            if any(word in str(file).upper() for word in ("LICEN", "COPYING", "NOTICE")):
                target = folder / f"{package.name}-{package.version}" / "-".join(file.parts[1:])
                if file.suffix not in (".py", ".pyc") and len(file.parts) > 1:
                    target.parent.mkdir(exist_ok=True)
                    shutil.copyfile(str(file.locate()), target)
        rows.append((package.name, package.version, _describe_licences(package), "PyPI"))
    return rows


def _describe_licences(package: Distribution) -> str:
    """Return the package's own licence, followed by the copyleft libraries in its wheel."""
    own_licence = _licence_name(package)
    libraries = _COPYLEFT_IN_WHEELS.get(package.name.lower().replace("_", "-"))
    if libraries is None:
        return own_licence
    return f"{own_licence}; the wheel contains {libraries}"


def _licence_name(package: Distribution) -> str:
    """Return the licence from the most exact metadata field that the package has."""
    metadata = package.metadata
    classifiers = metadata.get_all("Classifier") or []
    names = [
        *(metadata.get_all("License-Expression") or []),
        *(line.rpartition(" :: ")[2] for line in classifiers if line.startswith("License ::")),
        *(text.strip().partition("\n")[0] for text in metadata.get_all("License") or []),
    ]
    return next(iter(names), "")
