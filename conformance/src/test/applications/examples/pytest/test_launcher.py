import os
import socket
import subprocess
import sys
from urllib.parse import urlsplit

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError
from evenkeel import EvenkeelError, start


def places(server):
    config = Config(retries={"total_max_attempts": 1})
    return boto3.resource("dynamodb", endpoint_url=server.endpoint, config=config).Table("places")


@pytest.mark.parametrize("city", ["Porto", "Braga", "Faro", "Lisbon"])
def test_each_test_has_the_initial_tables_to_itself(evenkeel, city):
    places(evenkeel).put_item(Item={"city": city})
    assert places(evenkeel).scan()["Items"] == [{"city": city}]


@pytest.mark.usefixtures("evenkeel_server")
def test_start_runs_a_server_until_it_is_stopped():
    with start(init="tables") as server:
        assert places(server).scan()["Count"] == 0
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(("127.0.0.1", urlsplit(server.endpoint).port))


def test_failed_start_reports_the_error_of_the_server():
    with pytest.raises(EvenkeelError, match="(?s)exited during startup.*no-such-flag"):
        start(args=["--no-such-flag"])


def test_fault_applies_until_it_is_cleared(evenkeel):
    evenkeel.fault("error", table="places", operation="Scan")
    with pytest.raises(ClientError, match="InternalServerError"):
        places(evenkeel).scan()
    evenkeel.clear_faults()
    places(evenkeel).scan()


def test_close_shards_gives_a_shard_a_child(evenkeel):
    table = places(evenkeel)
    table.update(StreamSpecification={"StreamEnabled": True, "StreamViewType": "KEYS_ONLY"})
    evenkeel.close_shards("places")
    streams = boto3.client("dynamodbstreams", endpoint_url=evenkeel.endpoint)
    parent, child = streams.describe_stream(StreamArn=table.latest_stream_arn)["StreamDescription"]["Shards"]
    assert child["ParentShardId"] == parent["ShardId"]


def test_invalid_fault_is_rejected(evenkeel):
    with pytest.raises(EvenkeelError, match="rejected fault-add: The fault latency needs a delay"):
        evenkeel.fault("latency")


def test_sdk_is_configured_before_the_project_loads(evenkeel_server, variables_at_import):
    assert variables_at_import["AWS_ENDPOINT_URL_DYNAMODB"] == evenkeel_server.endpoint
    assert variables_at_import["AWS_ACCESS_KEY_ID"] == "any"


@pytest.mark.parametrize("settings", ["", "evenkeel_services = sts"])
def test_only_a_configured_project_is_changed(tmp_path, settings):
    (tmp_path / "pytest.ini").write_text(f"[pytest]\n{settings}\n")
    (tmp_path / "test_a.py").write_text(
        f"import os\nassert ('AWS_ENDPOINT_URL_STS' in os.environ) == {bool(settings)}\n"
        f"assert (os.environ['AWS_ACCESS_KEY_ID'] != 'own') == {bool(settings)}\ndef test(): pass"
    )
    subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "evenkeel.pytest_plugin"],
        cwd=tmp_path,
        env={**os.environ, "AWS_ACCESS_KEY_ID": "own", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        check=True,
    )
