"""The secret of a console's address reaches the browser in a private file, and never as an argument."""

import stat
import subprocess
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import url2pathname

from launcher.watch.console.browser import open_browser


def test_no_other_user_can_read_the_secret(tmp_path, monkeypatch):
    started = []
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("DISPLAY", ":7")
    monkeypatch.setattr("shutil.which", lambda name: name)
    monkeypatch.setattr(subprocess, "Popen", lambda command, **_: started.append(command))
    open_browser("http://127.0.0.1:8000/hush/")

    ((_, argument),) = started
    page = Path(url2pathname(urlsplit(argument).path))
    assert "hush" not in argument
    assert stat.S_IMODE(page.stat().st_mode) == 0o600
    assert 'content="0; url=http://127.0.0.1:8000/hush/"' in page.read_text()
