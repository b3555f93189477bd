"""Print a shift's sign-in sheet (签到表), enter it when completed, and print a poster."""
