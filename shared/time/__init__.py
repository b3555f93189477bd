"""The clock and calendar arithmetic."""
