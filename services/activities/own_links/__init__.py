"""This service's part of /me/sessions: the caller's calendar link, kiosk code and kiosks."""
