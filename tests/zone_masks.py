"""A keep-out mask of Nav2 with cells of 1 m."""

from PIL import Image

YAML = "image: mask.pgm\nresolution: 1.0\norigin: [0, 0, 0]\nnegate: 0\noccupied_thresh: 0.65\nfree_thresh: 0.2\n"


def write_mask(folder, size_m, box):
    """Write ``mask.yaml`` with its image, in which a box (x0, y0, x1, y1) of whole metres is occupied."""
    mask = Image.new("L", size_m, 255)
    mask.paste(0, tuple(map(round, box)))
    mask.transpose(Image.Transpose.FLIP_TOP_BOTTOM).save(folder / "mask.pgm")
    (folder / "mask.yaml").write_text(YAML)
