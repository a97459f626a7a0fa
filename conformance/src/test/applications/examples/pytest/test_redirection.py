"""A server on the loopback interface stands in for AWS, and must receive nothing from a test that uses Evenkeel."""

import os
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import boto3
import pytest
from botocore.config import Config

APPLICATION = """
import boto3
client = boto3.client("dynamodb")
client.list_tables()
"""


@pytest.fixture
def aws():
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            # As a proxy, it also gets redirected requests, because boto3 selects the proxy for the original host.
            if not self.path.startswith("http://127.0.0.1:"):
                server.received.append(self.headers["X-Amz-Target"].partition(".")[2])
            self.send_response(200)
            self.end_headers()
            self.wfile.write(b"{}")

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.received, server.url = [], f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever).start()
        yield server
        server.shutdown()


def run(directory, aws, files):
    for name, text in {"pytest.ini": "[pytest]", **files}.items():
        (directory / name).parent.mkdir(exist_ok=True)
        (directory / name).write_text(text)
    variables = {"AWS_ENDPOINT_URL_DYNAMODB": aws.url, "AWS_DEFAULT_REGION": "local"}
    # An old boto3 ignores the variable, so the stand-in is also its proxy.
    variables |= {"http_proxy": aws.url, "https_proxy": aws.url, "no_proxy": "127.0.0.1"}
    variables["PYTEST_DISABLE_PLUGIN_AUTOLOAD"] = "1"
    command = [sys.executable, "-m", "pytest", "-p", "evenkeel.pytest_plugin"]
    return subprocess.run(command, cwd=directory, env=os.environ | variables, capture_output=True, text=True)


@pytest.mark.parametrize("head", ["def test(evenkeel):", "@pytest.mark.usefixtures('evenkeel_server')\ndef test():"])
def test_client_of_an_import_is_redirected_without_a_setting(tmp_path, aws, head):
    test = f"import pytest, app\n{head}\n  app.client.list_tables()"
    result = run(tmp_path, aws, {"app.py": APPLICATION, "conftest.py": "import app", "tests/test_a.py": test})
    assert (result.returncode, aws.received) == (0, []), result.stdout


def test_other_project_keeps_its_endpoint(tmp_path, aws):
    files = {"test_a.py": f"{APPLICATION}\ndef test(): 'evenkeel'", ".venv/test_b.py": "def test(evenkeel): pass"}
    assert (run(tmp_path, aws, files).returncode, aws.received) == (0, ["ListTables"])


def test_undetected_fixture_fails_before_any_other_runs(tmp_path, aws):
    fixtures = """
import boto3, pytest
@pytest.fixture(scope="session", autouse=True)
def clean(): boto3.client("dynamodb").delete_table(TableName="orders")
@pytest.fixture
def database(evenkeel): pass
"""
    result = run(tmp_path, aws, {"shared.py": fixtures, "test_a.py": "from shared import *\ndef test(database): pass"})
    assert "add 'evenkeel = true'" in result.stdout
    assert (result.returncode, aws.received) == (1, [])


@pytest.mark.parametrize("host", ["dynamodb.eu-west-1", "123456789012.ddb.us-gov-east-1", "dynamodb-fips.us-east-1"])
def test_client_that_ignores_the_variables_is_redirected(evenkeel, aws, host):
    url = f"http://{host}.aws.invalid"
    # The stand-in is the proxy, so that a failure of the redirection sends nothing to the network.
    client = boto3.client("dynamodb", endpoint_url=url, config=Config(proxies={"http": aws.url}))
    sent = []
    client.meta.events.register("before-send", lambda request, **_: sent.append(request.url))
    client.list_tables()
    assert sent == [f"{evenkeel.endpoint}/"]


def test_other_endpoint_is_kept(evenkeel, aws):
    boto3.client("dynamodb", endpoint_url=aws.url).list_tables()
    assert aws.received == ["ListTables"]
