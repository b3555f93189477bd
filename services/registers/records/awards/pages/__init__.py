"""The office's and the public's pages for awards."""
