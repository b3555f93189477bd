"""Generate the manual's pictures and the activity illustrations.

python -m deploy.pictures                 draws the architecture diagram and illustrations
python -m deploy.pictures --photographs   also captures a certificate and its verification page
python -m deploy.pictures --pages         also captures the main pages and composes an overview
python -m deploy.pictures --tour          also records the guided tour, for the README and the guide
python -m deploy.pictures NAME...         also captures these pages of catalogue.py
"""

from pathlib import Path

import click

from deploy.pictures.architecture import diagram
from deploy.pictures.catalogue import HOW_TOS, REFERENCE
from deploy.pictures.diagram_labels import LABELS
from deploy.pictures.scenes import scenes
from deploy.pictures.screenshots import capture_certificate, capture_pages, capture_tour

ROOT = Path(__file__).resolve().parents[2]
PICTURES = ROOT / "docs" / "pictures"
ILLUSTRATIONS = ROOT / "services" / "activities" / "core" / "news" / "static"


def drawings() -> dict[Path, str]:
    """Return the SVG source of each drawing, by path."""
    parts = {PICTURES / f"parts.{name}.svg": diagram(labels) for name, labels in LABELS.items()}
    return parts | {ILLUSTRATIONS / name: svg for name, svg in scenes().items()}


@click.command()
@click.option("--photographs", "with_certificate", is_flag=True, help="Also capture a certificate.")
@click.option("--pages", "with_pages", is_flag=True, help="Also capture the main pages.")
@click.option("--tour", "with_tour", is_flag=True, help="Also record the guided tour.")
@click.argument(
    "names",
    nargs=-1,
    type=click.Choice([shot.name for shot in (*HOW_TOS, *REFERENCE)]),
    metavar="[NAME]...",
)
def main(with_certificate: bool, with_pages: bool, with_tour: bool, names: tuple[str, ...]) -> None:
    """Write the pictures."""
    for path, svg in drawings().items():
        _write(path, svg.encode())
    if with_certificate:
        for name, png in capture_certificate().items():
            _write(PICTURES / name, png)
    if with_tour:
        for name, picture in capture_tour():
            _write(PICTURES / name, picture)
    if with_pages or names:
        for name, png in capture_pages(names):
            _write(PICTURES / name, png)


def _write(path: Path, content: bytes) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)
    click.echo(path)


if __name__ == "__main__":
    main()
