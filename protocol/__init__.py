"""The messages that peers exchange, the buses that carry these messages, and protocols such as the leader election."""
