"""Read models for the staff pages: pending decisions, record details and annual statistics."""
