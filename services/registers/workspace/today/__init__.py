"""The registers service's tasks for Today."""
