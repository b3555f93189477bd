"""Regular duty in a weekly series: the API to sign up for many dates, and the rota (排班表)."""
