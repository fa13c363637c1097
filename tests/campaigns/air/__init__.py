"""Real peers on a shared radio channel: ``python -m tests.campaigns.air``."""
