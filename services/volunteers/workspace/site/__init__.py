"""Set up a new installation, and edit the site's name, logo and texts."""
