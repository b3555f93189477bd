"""What a data folder holds, and the only code that deletes an installation's data."""
