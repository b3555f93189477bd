"""A branch's own WeCom group, which gets its announcements instead of the site's group."""
