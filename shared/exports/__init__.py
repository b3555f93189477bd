"""The export of all of an organisation's data, of which each service builds its own archive."""
