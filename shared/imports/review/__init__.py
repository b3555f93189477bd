"""The review of an import: the sheet as it was understood, its open questions and its repairs.

A check stores the review in parts, so that a page never reads the file again. A repair adds choices
to the mapping and replaces the preview with a new one, which is checked in turn.

A *card* is one decision that the page asks for. A *position* is a column's index in the sheet.
Texts are *masked*: asterisks hide ID numbers and other secret values.
"""
