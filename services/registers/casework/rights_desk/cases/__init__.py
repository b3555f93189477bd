"""The case types of desk appointments, help requests and incidents."""
