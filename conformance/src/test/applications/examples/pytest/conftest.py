import subprocess

import boto3
import pytest


@pytest.fixture(scope="session")
def dynamodb():
    """Starts an in-memory server on a free port. The server exits with pytest."""
    command = ["evenkeel", "start", "--port", "0", "--in-memory", "--exit-with-parent"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        endpoint = next(line.split()[1] for line in server.stdout if line.startswith("  endpoint "))
        yield boto3.resource(
            "dynamodb",
            endpoint_url=endpoint,
            region_name="local",
            aws_access_key_id="any",
            aws_secret_access_key="any",
        )
        server.terminate()


@pytest.fixture
def places(dynamodb):
    """Creates a table for one test."""
    table = dynamodb.create_table(
        TableName="places",
        BillingMode="PAY_PER_REQUEST",
        AttributeDefinitions=[{"AttributeName": "city", "AttributeType": "S"}],
        KeySchema=[{"AttributeName": "city", "KeyType": "HASH"}],
    )
    table.wait_until_exists()
    yield table
    table.delete()
    table.wait_until_not_exists()
