"""``kindhours certificate check``: verify a certificate's signature offline."""

import sys
from pathlib import Path

import click

from services.hours.benefits.certificates.domain.signed_text import NotSigned
from services.hours.benefits.certificates.views.signatures import (
    Forged,
    read_key,
    verify_file,
    verify_text,
)


@click.group("certificate")
def command() -> None:
    """Verify service certificates offline."""


@command.command("check")
@click.argument("what")
@click.option(
    "--key",
    "key_file",
    required=True,
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="The organisation's public key, from GET /api/v1/certificates/keys/<id>.pem.",
)
def check(what: str, key_file: Path) -> None:
    """Verify a certificate's signature.

    WHAT is the PDF, its signed text, a file with that text, or - for standard input. The text is
    on the verification page, and in the second QR code of certificates printed before 0.5.
    Genuine means signed with this key and unchanged since. Only the verification page shows whether
    the certificate is still valid.
    """
    try:
        key = read_key(key_file.read_bytes())
        content = _read(what)
        if content.startswith(b"%PDF"):
            text = verify_file(content, key)
        else:
            text = verify_text(content.decode("utf-8-sig").replace("\r\n", "\n").strip(), key)
    except (NotSigned, Forged, UnicodeDecodeError) as error:
        raise click.ClickException(f"NOT GENUINE 不可信: {error}") from None
    click.secho("GENUINE 真实", fg="green", bold=True)
    click.echo(text.rpartition("\n")[0])


def _read(source: str) -> bytes:
    if source == "-":
        return sys.stdin.buffer.read()
    if "\n" not in source and Path(source).is_file():
        return Path(source).read_bytes()
    return source.encode()
