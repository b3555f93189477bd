"""Code that several services use."""

from shared import moved

moved.install()
