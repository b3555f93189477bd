"""``make bundle``: build one archive that installs without a network or Python."""

import platform
import shutil
import tempfile
from pathlib import Path

import click

from deploy.bundle import bytecode, checksums, licences
from deploy.bundle.archive import write_archive
from deploy.bundle.release import (
    RELEASE_BYTES,
    ReleaseError,
    assemble,
    require_space,
    version_of,
    write_description,
)
from deploy.local import host, programs
from deploy.local.service_environment import ROOT


def build(clone: Path, output: Path, processor: str) -> Path:
    """Write the archive and its checksum into ``output``, and return the archive's path."""
    name = f"kindhours-{version_of(clone)}"
    archive = output / f"{name}-linux-{processor}.tar.gz"
    require_space(output, RELEASE_BYTES)
    output.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=output.resolve()) as scratch:
        folder = Path(scratch, name)
        partial = Path(scratch, archive.name)
        folder.mkdir()
        release = assemble(clone, folder, "python", processor=processor)
        write_description(folder, release)
        (folder / "processor").write_text(f"{processor}\n")  # ./kindhours compares it
        for server in sorted(programs.SETTINGS.keys() - release.programs.keys()):
            click.echo(f"left out {server}: the server needs {programs.SETTINGS[server]}", err=True)
        licences.collect(folder)
        if processor == platform.machine():  # otherwise its Python cannot run here
            bytecode.pack(folder)
        # This copy of Python only runs the installer, which installs Python at its final path.
        unused = [folder / ".venv" / part for part in ("include", "share", "conda-meta")]
        for path in [*unused, *folder.rglob("__pycache__")]:
            shutil.rmtree(path, ignore_errors=True)
        (folder / checksums.FILE).write_text(checksums.listing(folder), encoding="utf-8")
        write_archive(folder, partial)
        partial.replace(archive)
    Path(f"{archive}.sha256").write_text(f"{checksums.digest(archive)}  {archive.name}\n")
    return archive


@click.command()
@click.argument("output", type=click.Path(file_okay=False, path_type=Path), default="var/bundle")
@click.option(
    "--processor",
    type=click.Choice(list(host.CONDA_PLATFORMS)),
    default=platform.machine(),
    help="What `uname -m` prints on the server.",
)
def main(output: Path, processor: str) -> None:
    """Build the archive in the folder OUTPUT, and print its path."""
    click.echo("collecting Python, the packages and the servers", err=True)
    try:
        click.echo(build(ROOT, output, processor))
    except (ReleaseError, OSError) as error:
        raise click.ClickException(str(error)) from None


if __name__ == "__main__":
    main()
