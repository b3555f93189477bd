"""Help requests: their fields, workflow, public form and exports."""
