"""Read models of the hours service, shared by its API and pages."""
