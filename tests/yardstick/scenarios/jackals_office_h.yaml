# The picture is below SIGHTLINE_DATA. Its walls are grey, hence the low threshold.
image: maps/grids/office_h.png
resolution: 0.05
origin: [0.0, 0.0, 0.0]
negate: 0
occupied_thresh: 0.197
free_thresh: 0.196
