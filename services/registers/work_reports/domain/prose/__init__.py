"""The wording of a report's paragraphs, with one module for each kind of paragraph.

The templates state only what a record says: no praise, causes or promises. Alternative phrasings
rotate by position, so the same records always give the same text.

A title may be a noun or a whole sentence, so it stands alone or is quoted, with no verb added.
"""
