"""A document's table as a section of an archive item."""

from services.registers.documents.views.tables import Table
from shared.annual_archives.items import Section


def table_section(table: Table) -> Section:
    return Section(table.title, table.note, table.heads, table.rows_with_total)
