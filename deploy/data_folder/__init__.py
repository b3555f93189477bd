"""The contents of a data folder, and the only code that deletes an installation's data."""
