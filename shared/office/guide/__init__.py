"""The user guide inside the product, rendered on demand from the Markdown files of docs/guide.

A *page* is named like its English file, without ``.md``. Its Chinese twin has the same headings in
the same order, so a section is found in either language by its position. A *how-to* is a page in
the folder ``how-to``, with the steps of one job; the others are *reference* pages.
"""
