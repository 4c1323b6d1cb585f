"""One script for each kind of archive. It writes the data for a new kit, and checks that of any kit."""
