"""Browse and edit organisations, and pick one in a form."""
