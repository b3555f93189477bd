"""Each API route with its expected status by caller; test_access_matrix.py runs them."""
