"""The forms, figures and documents on which all registers build."""
