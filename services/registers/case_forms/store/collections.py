"""The collection names of the office's cases."""

TASKS, PROJECTS, PLACES, REPORTED = "tasks", "projects", "places", "reported"
EXPENSES, CALLS, APPLICATIONS = "expenses", "calls", "applications"
DESK_MEMBERS, HELP_REQUESTS, INCIDENTS = "desk_members", "help_requests", "incidents"
PAUSES = "visit_pauses"
