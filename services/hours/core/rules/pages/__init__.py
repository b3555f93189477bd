"""Office pages for the hour rules, with their form and labels."""
