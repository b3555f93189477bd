"""The banner that ``kindhours run`` prints when the stack is ready."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from rich.console import Console
from rich.panel import Panel
from rich.table import Table

from deploy.local.service_environment import ROOT


@dataclass(frozen=True)
class SignIn:
    """The credentials of an initial account."""

    role: str
    name: str
    phone: str
    password: str
    organisation: str


def print_banner(
    console: Console, url: str, sign_ins: Sequence[SignIn], try_first: Mapping[str, str] | None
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
                account.role, account.name, account.organisation, account.phone, account.password
            )
        console.print(Panel(table, title=f"Kindhours 爱心计时  [bold]{url}[/]", expand=False))
    else:
        console.print(f"Kindhours is ready: {url}", soft_wrap=True)
        for account in sign_ins:
            line = (
                f"{account.role:14} {account.name} {account.organisation}  "
                f"{account.phone}  {account.password}"
            )
            console.print(line, soft_wrap=True)
    console.print(
        f"API: {url}/api/<service>/docs   Press Ctrl-C to stop. Your data is kept.",
        soft_wrap=True,
    )
    if try_first is not None:
        program = "./kindhours" if (ROOT / "kindhours").exists() else "kindhours"
        console.print(
            f"All people and hours are made up. To delete them: `{program} example remove`"
        )
    if try_first:
        console.print("What to try first:")
    for role, sentence in (try_first or {}).items():
        console.print(f"{role:14} {sentence}", soft_wrap=True)
