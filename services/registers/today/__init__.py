"""This service's tasks for Today."""
