"""Find the column of a time bank's account holders."""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.reading.bank.figure_columns import (
    holds_figures,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.words import (
    Role,
    read_bank_heading,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    unchosen,
)
from shared.imports.layout import Layout

# Matches "户名", "储户姓名" (both the account holder); not "账户余额" (account balance).
_HOLDER = re.compile("(?:储户|会员|账户|存折)(?:姓?名)?|户名")


def name_holders(layouts: Sequence[Layout]) -> None:
    """Read 户名 as the person where a table has a balance, and no other column of names."""
    for layout in (item for item in layouts if not item.headings_of("name", "number")):
        meanings = filter(None, map(read_bank_heading, layout.headings))
        if any(meaning.role is Role.BALANCE for meaning in meanings):
            holders = (item for item in unchosen(layout) if _HOLDER.fullmatch(item.name))
            for heading in [item for item in holders if not holds_figures(layout, item)][:1]:
                layout.assign(heading, "name")
                layout.needs_no_proposal.add(heading.name)
