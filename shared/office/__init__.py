"""Office pages that span the services, such as Today.

Every service serves them, and nginx asks any that is running (``any_service``), so a stopped
service leaves a named gap instead of an error page. Their content is gathered from the services
with ``shared.pages.gathering``.
"""
