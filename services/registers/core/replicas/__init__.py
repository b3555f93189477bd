"""Local copies of people, organisations and teams, and a request's choice of organisation."""
