"""Build Word files with tables, as offices keep their lists and rotas."""

import io

import docx


def build_word_file(*blocks: str | list[list[str]]) -> bytes:
    """Write paragraphs and tables. A cell "<" is merged to the left, and "^" upwards."""
    document = docx.Document()
    for block in blocks:
        if isinstance(block, str):
            document.add_paragraph(block)
            continue
        table = document.add_table(len(block), len(block[0]))
        for row, texts in enumerate(block):
            for column, text in enumerate(texts):
                cell = table.cell(row, column)
                if text == "<":
                    table.cell(row, column - 1).merge(cell)
                elif text == "^":
                    table.cell(row - 1, column).merge(cell)
                else:
                    cell.text = text
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()
