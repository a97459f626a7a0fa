import socket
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


def test_invalid_fault_is_rejected(evenkeel):
    with pytest.raises(EvenkeelError, match="rejected fault-add: The fault latency needs a delay"):
        evenkeel.fault("latency")
