from .judging.recordings import RecordingFault as RecordingFault
from .judging.recordings import draw_picture as draw_picture
from .judging.recordings import merge as merge
from .judging.recordings import open_viewer as open_viewer
from .judging.recordings import read_records as read_records
