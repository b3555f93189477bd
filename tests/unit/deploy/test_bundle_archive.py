"""A bundle's archive unpacks with tar, and its conda packages are not compressed again."""

import subprocess

from deploy.bundle.archive import write_archive
from deploy.bundle.release import PACKAGES

_SIZE = 100_000


def test_only_the_packages_are_stored_as_they_are(tmp_path):
    folder = tmp_path / "kindhours-1.0"
    (folder / PACKAGES).mkdir(parents=True)
    contents = {"LICENSE": b"a", f"{PACKAGES}/nginx.conda": b"b", "uv.lock": b"c"}
    for name, letter in contents.items():
        (folder / name).write_bytes(letter * _SIZE)
    archive = tmp_path / "bundle.tar.gz"
    write_archive(folder, archive)
    assert _SIZE < archive.stat().st_size < 1.1 * _SIZE

    unpacked = tmp_path / "unpacked"
    unpacked.mkdir()
    subprocess.run(["tar", "-xzf", archive, "-C", unpacked], check=True)
    for name, letter in contents.items():
        assert (unpacked / folder.name / name).read_bytes() == letter * _SIZE
