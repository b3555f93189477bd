"""One importer for each kind of record, and the exports in the same columns."""
