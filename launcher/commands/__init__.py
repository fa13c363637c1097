"""The commands of ``sightline``. A command imports its modules only when it runs, so that no command starts slowly."""
