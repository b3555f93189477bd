"""Hand hours over to another platform, in that platform's own template.

A *template* is the platform's empty table, with what each column holds. A *hand-over* is one file's
worth of services; its *lines* record each attendance as it was handed over, so that the next file
has only what is new. A *correction* is a line that the ledger has since reversed, changed or moved
to another profile. Files are never stored, because they may hold ID numbers.
"""
