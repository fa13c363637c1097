from .judging.storage.recordings import RecordingFault as RecordingFault
from .judging.storage.recordings import draw_picture as draw_picture
from .judging.storage.recordings import merge as merge
from .judging.storage.recordings import open_viewer as open_viewer
from .judging.storage.recordings import read_records as read_records
