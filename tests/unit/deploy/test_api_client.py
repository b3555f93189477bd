"""The commands' HTTP client sends credentials only to the address that the operator gave."""

import threading
from wsgiref.simple_server import make_server

import click
import pytest

from deploy.admin.api_client import Client


def test_the_password_does_not_follow_a_redirect():
    paths = []

    def redirect(environ, start_response):
        paths.append(environ["PATH_INFO"])
        environ["wsgi.input"].read(int(environ["CONTENT_LENGTH"]))
        start_response("307 Temporary Redirect", [("Location", "/elsewhere")])
        return []

    with make_server("127.0.0.1", 0, redirect) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        client = Client(url=url, phone="13805750002", password="plum blossom", language="en")
        with pytest.raises(click.ClickException, match="redirects to /elsewhere"):
            client.sign_in()
        server.shutdown()
    assert paths == ["/api/v1/sessions"]
