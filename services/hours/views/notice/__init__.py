"""Read models of public notices, deadlines and the working-day calendar."""
