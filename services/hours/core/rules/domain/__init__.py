"""The rules' values, inheritance and validation, and the approvals and stars they imply."""
