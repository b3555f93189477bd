"""The pages of projects and calls, and the closing report."""
