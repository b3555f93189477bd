"""Regular duty in a weekly series: the API to sign up for many dates, and the rota (值班表)."""
