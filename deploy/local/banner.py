"""The banner that ``kindhours run`` prints when the stack is ready."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import segno
from rich.console import Console
from rich.panel import Panel
from rich.table import Table

from deploy.local.network import LOOPBACK, Network, with_port
from deploy.local.service_environment import ROOT

_UNKNOWN_PASSWORD = "(as set earlier)"  # noqa: S105 - a label


@dataclass(frozen=True)
class SignIn:
    """The credentials of an initial account. ``password`` is empty if it is not known here."""

    role: str
    name: str
    phone: str
    password: str
    organisation: str


def print_addresses(console: Console, network: Network, port: int, *, with_code: bool) -> None:
    """Say where nginx listens, unless that is the public URL, and print that URL as a QR code."""
    url = network.url(port)
    if url != f"http://{LOOPBACK}:{port}" and not network.https:
        listening = " and ".join(with_port(address, port) for address in network.listen_addresses)
        console.print(f"Listening on {listening}, without HTTPS.", soft_wrap=True, markup=False)
    if with_code:
        console.print(f"Scan this with a phone on the same network to open {url}", soft_wrap=True)
        for line in qr_code_lines(url):
            console.print(line, style="#000000 on #ffffff", soft_wrap=True)
        if not network.public_url:
            console.print(f"On this machine, use http://{LOOPBACK}:{port}", soft_wrap=True)


def qr_code_lines(text: str) -> list[str]:
    """Draw a QR code in dark block characters, two rows of it to a line."""
    rows = [list(row) for row in segno.make_qr(text).matrix_iter(border=2)]
    rows.append([0] * len(rows))  # a code has an odd number of rows
    return [
        "".join(" ▄▀█"[2 * upper + lower] for upper, lower in zip(top, bottom, strict=True))
        for top, bottom in zip(rows[::2], rows[1::2], strict=True)
    ]


def print_banner(
    console: Console,
    url: str,
    sign_ins: Sequence[SignIn],
    try_first: Mapping[str, str] | None,
    *,
    remove_command: str = "",
) -> None:
    """Print the URL, the accounts and a suggestion for each role.

    ``try_first`` is None if there is no example data.
    """
    if console.is_terminal:
        table = Table(box=None, header_style="dim", pad_edge=False, padding=(0, 3, 0, 0))
        for title in ("role", "name", "organisation", "phone", "password"):
            table.add_column(title)
        for account in sign_ins:
            table.add_row(
                account.role,
                account.name,
                account.organisation,
                account.phone,
                account.password or _UNKNOWN_PASSWORD,
            )
        console.print(Panel(table, title=f"Kindhours 爱心计时  [bold]{url}[/]", expand=False))
    else:
        console.print(f"Kindhours is ready: {url}", soft_wrap=True)
        for account in sign_ins:
            line = (
                f"{account.role:14} {account.name} {account.organisation}  "
                f"{account.phone}  {account.password or _UNKNOWN_PASSWORD}"
            )
            console.print(line, soft_wrap=True)
    console.print(
        f"API: {url}/api/docs   Press Ctrl-C to stop. Your data is kept.",
        soft_wrap=True,
    )
    if try_first is not None:
        program = "./kindhours" if (ROOT / "kindhours").exists() else "kindhours"
        command = remove_command or f"{program} example remove"
        console.print(
            f"The example's people are made up. To delete them: `{command}`", soft_wrap=True
        )
    if try_first:
        console.print("What to try first:")
    for role, sentence in (try_first or {}).items():
        console.print(f"{role:14} {sentence}", soft_wrap=True)
