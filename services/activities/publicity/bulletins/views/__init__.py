"""A bulletin as it reads today, its Word file, and the activities to choose from."""
