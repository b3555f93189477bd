"""API routes with which a volunteer claims her record, and a coordinator decides claims."""
