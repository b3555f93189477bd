"""Activities with their shifts, roles and places: the records that the other features build on.

An activity has *shifts*, and each shift has *roles*. A *place* is one unit of a role's capacity;
each role of a shift has a *counter* that holds its capacity and sign-up counts. A *case* is a plan
item, project or venue that an activity links to. A *week* is one activity of a weekly *series*.
"""
