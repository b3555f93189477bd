"""The activities service's fragments of the office's organisation, team and volunteer pages.

The *office* is the staff area of the site. Its pages embed fragments (*parts*) from each service.
"""
