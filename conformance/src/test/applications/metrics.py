"""Makes the calls that ClientReportsTest expects. It has no reporting code."""

import contextlib
import sys

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError, EndpointConnectionError

endpoint, closed, table = sys.argv[1:]
working = boto3.client("dynamodb", endpoint_url=endpoint)
broken = boto3.client("dynamodb", endpoint_url=closed, config=Config(retries={"total_max_attempts": 2}))
working.put_item(TableName=table, Item={"p": {"S": "a"}})
with contextlib.suppress(ClientError):
    working.put_item(TableName=table, Item={"wrong": {"S": "a"}})
with contextlib.suppress(EndpointConnectionError):
    broken.get_item(TableName=table, Key={"p": {"S": "a"}})
