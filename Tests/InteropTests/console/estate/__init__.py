"""A node with 500 jobs and a month of history, made through the API. See tools/estate --help."""
