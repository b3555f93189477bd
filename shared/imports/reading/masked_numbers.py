"""Leave out phone and ID numbers with hidden digits, without asking.

The only possible answer is to leave them out, so it is applied and shown among the defaults.
"""

from collections.abc import Sequence

from shared.imports.columns import Column
from shared.imports.layout import Layout
from shared.imports.parsing import LEAVE_OUT, MASKED_NUMBERS, is_masked, is_stored_number


def leave_out_masked_numbers(layout: Layout, columns: Sequence[Column]) -> None:
    """Drop numbers such as 138****8000, which can never be stored."""
    fields = [column.name for column in columns if is_stored_number(column)]
    headings = layout.headings_of(*fields)
    texts = (text for heading in headings for text in layout.texts(heading))
    if count := sum(is_masked(text) for text in texts if not text.isdecimal()):
        zh = f"{count} 个号码带星号，不完整，不会导入。以后可以补填。"
        en = f"Numbers with hidden digits ({count}) are left out. You can add them later."
        layout.assume(MASKED_NUMBERS, LEAVE_OUT, (zh, en))
