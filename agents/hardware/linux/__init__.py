"""Reads the sensors that Linux has drivers for: a barometer, a Wi-Fi card, and a batman-adv mesh."""
