"""Reads the QR codes on a terminal with ZXing, as a phone's camera would."""

import re

import numpy as np
import zxingcpp

LIGHT_HALVES = {" ": (0, 0), "▀": (1, 0), "▄": (0, 1), "█": (1, 1)}


def scan_codes(printed):
    """The texts of all codes, in their order."""
    texts = []
    for code in re.findall(r"(?:^[█▀][█▀▄ ]+\n)+", printed, re.MULTILINE):
        halves = np.array([[LIGHT_HALVES[sign] for sign in line] for line in code.splitlines()], dtype=np.uint8)
        modules = halves.transpose(0, 2, 1).reshape(-1, halves.shape[1])
        (found,) = zxingcpp.read_barcodes(np.kron(255 * modules, np.ones((4, 4), np.uint8)), try_invert=False)
        texts.append(found.text)
    return texts
