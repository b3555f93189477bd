"""The five services, each a package of features."""
