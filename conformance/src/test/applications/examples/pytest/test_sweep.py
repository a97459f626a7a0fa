"""A small application with four usual bugs, each beside its fix. boto3 keeps its retries."""

import os
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import boto3
import pytest
from boto3.dynamodb.conditions import Key
from evenkeel import EvenkeelError, EvenkeelWarning, start

ORDERS = [{"customer": "ana", "id": str(number), "status": "open"} for number in range(3)]
COUNTER = {
    "Key": {"customer": "ana", "id": "count"},
    "UpdateExpression": "ADD n :one",
    "ExpressionAttributeValues": {":one": 1},
}


@pytest.fixture
def orders(evenkeel):
    def keys(*names):
        return [{"AttributeName": name, "KeyType": ("HASH", "RANGE")[i]} for i, name in enumerate(names)]

    table = boto3.resource("dynamodb", endpoint_url=evenkeel.endpoint).create_table(
        TableName="orders",
        BillingMode="PAY_PER_REQUEST",
        AttributeDefinitions=[{"AttributeName": name, "AttributeType": "S"} for name in ORDERS[0]],
        KeySchema=keys("customer", "id"),
        GlobalSecondaryIndexes=[
            {"IndexName": "status", "KeySchema": keys("status"), "Projection": {"ProjectionType": "ALL"}}
        ],
    )
    table.wait_until_exists()
    return table


def count(orders, is_fixed):
    client = orders.meta.client
    if not is_fixed:
        return orders.update_item(**COUNTER)
    while True:
        try:
            return client.transact_write_items(TransactItems=[{"Update": {"TableName": "orders", **COUNTER}}])
        except client.exceptions.TransactionCanceledException:
            pass


def load(orders, is_fixed):
    rest = {"orders": [{"PutRequest": {"Item": order}} for order in ORDERS]}
    while rest:
        response = orders.meta.client.batch_write_item(RequestItems=rest)
        rest = response["UnprocessedItems"] if is_fixed else None


def history(orders, is_fixed):
    for order in ORDERS:
        orders.put_item(Item=order)
    query = {"KeyConditionExpression": Key("customer").eq("ana"), "ConsistentRead": True}
    page = orders.query(**query)
    found = page["Items"]
    while is_fixed and "LastEvaluatedKey" in page:
        page = orders.query(**query, ExclusiveStartKey=page["LastEvaluatedKey"])
        found += page["Items"]
    assert found == ORDERS


def confirm(orders, is_fixed):
    orders.put_item(Item=ORDERS[0])
    if is_fixed:
        assert "Item" in orders.get_item(Key={"customer": "ana", "id": "0"}, ConsistentRead=True)
    else:
        assert orders.query(IndexName="status", KeyConditionExpression=Key("status").eq("open"))["Items"]


@pytest.mark.parametrize(
    ("action", "items", "run"),
    [
        (count, [{**COUNTER["Key"], "n": 1}], "UpdateItem:orders:1:error-after-write"),
        (load, ORDERS, "BatchWriteItem:orders:1:unprocessed"),
        (history, ORDERS, "Query:orders:1:short-page"),
        (confirm, ORDERS[:1], "Query:orders:1:index-lag"),
    ],
)
def test_sweep_finds_the_bug_and_passes_its_fix(evenkeel, orders, action, items, run):
    def check():
        assert orders.scan()["Items"] == items

    with pytest.raises(AssertionError, match=f"(?s)failed in 1 of .* to {run}"):
        evenkeel.sweep(lambda: action(orders, is_fixed=False), check)
    with pytest.raises(AssertionError, match="failed in 1 of 1 run"):
        evenkeel.sweep(lambda: action(orders, is_fixed=False), check, only=run)
    assert evenkeel.sweep(lambda: action(orders, is_fixed=True), check).startswith("Fault sweep passed")


def test_crash_runs_need_a_check_for_failures(evenkeel, orders):
    def place():
        for order in ORDERS[:2]:
            orders.put_item(Item=order)

    def count():
        return orders.scan()["Count"]

    skip = ["error", "error-after-write", "throttle"]
    with pytest.raises(AssertionError, match="PutItem:orders:2:crash"):
        evenkeel.sweep(place, lambda: count() == 2, after_failure=lambda: count() != 1, skip=skip)
    assert evenkeel.sweep(place, lambda: count() == 2, repeat=True, skip=skip) == "Fault sweep passed: 4 runs."


@pytest.mark.filterwarnings("ignore:the race left out")
def test_race_follows_a_thread_pool_and_a_lock(evenkeel, orders):
    key = COUNTER["Key"]
    lock = threading.Lock()

    def read():
        return orders.get_item(Key=key, ConsistentRead=True).get("Item", {"n": 0})["n"]

    def increment():
        pool.submit(orders.put_item, Item={**key, "n": read() + 1}).result()

    def increment_alone():
        with lock:
            increment()

    with ThreadPoolExecutor() as pool:
        with pytest.raises(AssertionError, match="(?s)Action 1 .increment.*'only' to 1,2,1,2"):
            evenkeel.race(increment, increment, lambda: read() == 2)
        with pytest.raises(AssertionError, match="failed after 1 run"):
            evenkeel.race(increment, increment, lambda: read() == 2, only="1,2,1,2")
        assert evenkeel.race(increment_alone, increment_alone, lambda: read() == 2).startswith("Race passed")


def test_finding_fails_the_run_until_it_is_accepted(tmp_path):
    (tmp_path / "pytest.ini").write_text(
        f"[pytest]\nevenkeel_init = {os.path.abspath('tables')}\nevenkeel_advice = fail\n"
    )
    (tmp_path / "test_a.py").write_text(
        "import boto3\n"
        "def test_a(evenkeel):\n"
        "    places = boto3.resource('dynamodb', endpoint_url=evenkeel.endpoint).Table('places')\n"
        "    for n in (1, 2):\n"
        "        places.put_item(Item={'city': 'Porto', 'n': n})\n"
        "        places.get_item(Key={'city': 'Porto'})\n"
    )
    failed = run_pytest(tmp_path)
    assert (failed.returncode, failed.stdout.count("lost-update:places")) == (1, 1), failed.stdout
    assert run_pytest(tmp_path, "-o", "evenkeel_accept=lost-update:places").returncode == 0


def run_pytest(directory, *args):
    return subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "evenkeel.pytest_plugin", *args],
        cwd=directory,
        env={**os.environ, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
        check=False,
    )


def test_requests_show_their_faults_and_capacity(evenkeel, orders):
    fault = evenkeel.fault("error", count=1)
    orders.scan()
    assert fault.strikes() == 1
    scans = [(each.faults, each.read_units) for each in evenkeel.requests() if each.operation == "Scan"]
    assert scans == [(["error"], 0), ([], 2)]


def test_each_access_key_saves_and_resets_its_own_database():
    with start(init="tables", args=["--isolated-databases=2"]) as server:
        ours, theirs = (
            boto3.resource(
                "dynamodb", "local", endpoint_url=server.endpoint, aws_access_key_id=key, aws_secret_access_key="any"
            ).Table("places")
            for key in ("ours", "theirs")
        )
        ours.put_item(Item={"city": "Porto"})
        server.database("ours", "local").save()
        ours.put_item(Item={"city": "Faro"})
        theirs.put_item(Item={"city": "Braga"})
        server.database("ours", "local").reset()
        assert (ours.scan()["Items"], theirs.scan()["Items"]) == ([{"city": "Porto"}], [{"city": "Braga"}])


def test_fault_that_cannot_strike_is_reported(evenkeel):
    with pytest.raises(EvenkeelError, match="'plaecs' not found"):
        evenkeel.fault("error", table="plaecs")
    evenkeel.fault("error", table="places")
    with pytest.warns(EvenkeelWarning, match="places never struck"):
        evenkeel.clear_faults()


def test_runner_prints_warnings_and_the_requests_of_a_failure(tmp_path):
    (tmp_path / "pytest.ini").write_text(f"[pytest]\nevenkeel_init =\n  {os.path.abspath('tables')}\n  places.csv\n")
    (tmp_path / "places.csv").write_text("city\nPorto\nPorto\n")
    (tmp_path / "test_a.py").write_text(
        "import boto3\n"
        "def test_a(evenkeel): evenkeel.fault('error', table='places')\n"
        "def test_b(evenkeel):\n"
        "    assert not boto3.client('dynamodb', endpoint_url=evenkeel.endpoint).scan(TableName='places')\n"
    )
    output = run_pytest(tmp_path).stdout
    for expected in ("replaced an earlier item", "places never struck", "Scan places: OK, 1 read", "Costliest tests"):
        assert output.count(expected) == 1, output
