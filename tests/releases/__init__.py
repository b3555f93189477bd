"""The compatibility tests. They are a package, so that its files share each opened release."""
