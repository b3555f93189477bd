"""The star ratings that the directory shows and filters by. The hours service awards them."""
