"""Later releases and a conda channel, made from a server's unpacked bundle with hard links."""

import json

from deploy.bundle import checksums
from deploy.bundle.release import PACKAGES
from shared.version import VERSION

HOLD = "/media/hold"
"""While this file exists, the faulty migration does not end."""
MIGRATED = "/var/lib/kindhours/logs/migrated"
_FORMAT = "services/hours/store/format.py"
_MIGRATION = """

def _work(database, progress):
    import pathlib, time
    {statement}
    pathlib.Path("{migrated}").touch()
    while pathlib.Path("{hold}").exists():
        time.sleep(0.1)


FORMAT = Format(FORMAT.indexes, (*STEPS, Migration(FORMAT.version + 1, "a trial", _work)))
"""
DELETE_JOURNALS = 'database["journals"].delete_many({})'


def derive(server, name, version, statement="pass"):
    """Make a bundle whose hours service has one more migration. Returns its upgrade command."""
    server.sh(f"cp -al /root/bundle /root/{name}")
    folder = server.path(f"/root/{name}")
    texts = {
        file: (folder / file).read_text().replace(f'"{VERSION}"', f'"{version}"', 1)
        for file in ("pyproject.toml", "shared/version.py", "release.json")
    }
    migration = _MIGRATION.format(statement=statement, migrated=MIGRATED, hold=HOLD)
    texts[_FORMAT] = (folder / _FORMAT).read_text() + migration
    listing = (folder / checksums.FILE).read_text()
    for file, text in texts.items():
        before = checksums.digest(folder / file)
        replace(folder / file, text)
        listing = listing.replace(before, checksums.digest(folder / file))
    replace(folder / checksums.FILE, listing)
    return f"/root/{name}/kindhours upgrade"


def replace(file, text):
    file.unlink()  # other bundles share its content
    file.write_text(text)


def make_channel(server, program):
    """Offer the bundle's packages, ``program`` as a later patch. Returns the URL and version."""
    server.sh("mkdir -p /root/mirror/conda-forge/noarch")
    server.sh(f"cp -al /root/bundle/{PACKAGES} /root/mirror/conda-forge/linux-64")
    channel = server.path("/root/mirror/conda-forge")
    index = json.loads((channel / "linux-64/programs.json").read_text())
    records = {name: record for files in index.values() for name, record in files.items()}
    [patched] = (record for record in records.values() if record["name"] == program)
    patched["version"] = f"{patched['version'].rpartition('.')[0]}.99"
    packages = {
        key: {name: record for name, record in records.items() if name.endswith(suffix)}
        for key, suffix in (("packages", ".tar.bz2"), ("packages.conda", ".conda"))
    }
    (channel / "linux-64/repodata.json").write_text(json.dumps(packages))
    (channel / "noarch/repodata.json").write_text(json.dumps({key: {} for key in packages}))
    return "file:///root/mirror", patched["version"]
