"""The compact form of a message: Zstandard (RFC 8878) with a dictionary of typical messages.

The compression is lossless, so each peer restores the bytes that the origin has signed. All peers need the same
dictionary, which ``python -m tests.campaigns.dictionary`` makes. A kind of message that is not in the dictionary can
still be packed, but shrinks less.
"""

from __future__ import annotations

from functools import cache
from importlib.resources import files
from typing import Final

import zstandard

from protocol.messages import MAXIMUM_PAYLOAD_BYTES

DICTIONARY: Final = "messages.zstd-dictionary"

LEVEL: Final = 6

_FORMAT: Final = zstandard.FORMAT_ZSTD1_MAGICLESS


class Packer:
    """Packs and unpacks messages, for one thread at a time."""

    def __init__(self) -> None:
        self.pack = zstandard.ZstdCompressor(dict_data=_dictionary(), compression_params=_settings()).compress
        """Returns the compact form of a payload."""
        self._unpacker = zstandard.ZstdDecompressor(dict_data=_dictionary(), format=_FORMAT)

    def unpack(self, packed: bytes) -> bytes | None:
        """Unpack untrusted bytes into a payload.

        Return None if they are malformed, or if the payload is too long for a message.
        """
        try:
            if zstandard.get_frame_parameters(packed, format=_FORMAT).content_size > MAXIMUM_PAYLOAD_BYTES:
                return None
            return self._unpacker.decompress(packed)
        except zstandard.ZstdError:
            return None


def _settings() -> zstandard.ZstdCompressionParameters:
    return zstandard.ZstdCompressionParameters.from_level(
        LEVEL, source_size=1000, dict_size=1 << 15, format=_FORMAT, write_dict_id=False, write_content_size=True
    )


@cache
def _dictionary() -> zstandard.ZstdCompressionDict:
    dictionary = zstandard.ZstdCompressionDict(files("protocol.relaying").joinpath(DICTIONARY).read_bytes())
    dictionary.precompute_compress(compression_params=_settings())
    return dictionary
