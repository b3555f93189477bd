"""CorrectionPlan, save and undo a correction."""
