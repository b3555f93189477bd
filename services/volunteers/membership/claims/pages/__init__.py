"""The pages of claimants and of the coordinators who decide claims."""
