"""The API of notices (/api/v1/office-notices) and returns (/api/v1/returns)."""
