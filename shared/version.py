"""The product's version. Clones and images have no package metadata to read it from."""

VERSION = "0.10.0.dev0"
