"""The walk of docs/guides/routers.md, on three hosts with stand-ins for their Wi-Fi cards and for the phone."""
