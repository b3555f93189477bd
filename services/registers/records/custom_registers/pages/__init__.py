"""The pages under /desk/registers/custom."""
