"""Activities with their shifts, roles and places: the records that the other features build on.

An activity has *shifts*, and each shift has *roles*. A *place* is one unit of a role's capacity;
each role of a shift has a *counter* that holds its capacity and sign-up counts. A *week* is one
activity of a weekly *series*. A *shelter* is a venue whose location is secret.
"""
