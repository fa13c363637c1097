"""Users' text files are read alike on every computer."""

from types import SimpleNamespace

import pytest

from maps.user_text import NotText, decode

TEXT = "Büro, „Süd“ – 3 €\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-32", "cp1252"])
def test_usual_encodings_give_the_same_text(encoding):
    text = decode(TEXT.replace("\n", "\r\n").encode(encoding))
    assert text.content == TEXT
    assert text.is_guess == (encoding == "cp1252")


def test_no_installed_detector_is_asked(monkeypatch):
    detector = SimpleNamespace(detect=lambda _: {"encoding": "koi8-r"})
    monkeypatch.setattr("bs4.dammit.chardet_module", detector)
    assert decode("Büro".encode("cp850")).content == "Büro"


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252", "cp850"])
def test_an_encoding_that_the_text_names_does_not_count(encoding):
    text = '<?xml version="1.0" encoding="koi8-r"?><meta charset="koi8-r">Büro'
    assert decode(text.encode(encoding)).content == text


@pytest.mark.parametrize("content", [b"", b"\xef\xbb\xbf"])
def test_an_empty_file_is_an_empty_text_without_a_warning(content, caplog):
    assert decode(content).content == ""
    assert not caplog.records


@pytest.mark.parametrize("content", [bytes(range(256)), b"\x89PNG\r\n\x1a\n", TEXT.encode("utf-16")[:-1]])
def test_binary_and_damaged_files_are_refused(content):
    with pytest.raises(NotText):
        decode(content)
