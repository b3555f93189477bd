"""Print a shift's sign-in sheet (签到表) and enter it when completed."""
