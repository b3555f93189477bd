"""Hand hours over to another platform, in that platform's own template.

A *template* is the platform's empty table, with what each column holds. A *hand-over* is one file's
worth of services; its *lines* record the rows that it sent, so that the next file has only other
people and shifts. A *correction* is a row that the ledger has since reversed, changed or moved to
another profile. A template can also be filled with a calendar month, which records nothing.
Files are never stored, because they may hold ID numbers. Those arrive with each download, in
a signed *ticket* from the volunteers service.
"""
