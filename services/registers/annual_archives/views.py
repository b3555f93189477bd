"""A document's table as a section of an archive item."""

from shared.annual_archives.items import Section
from shared.documents.tables import Table


def table_section(table: Table) -> Section:
    return Section(table.title, table.note, table.heads, table.rows_with_total)
