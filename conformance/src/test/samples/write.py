#!/usr/bin/env python3
"""Writes the samples of operational states that ReleasedStatesTest opens.

    write.py JAR PREVIOUS_JAR OUTPUT [FORM...]

The jars are those of a release and of the release before it, from scripts/build-release. Needs boto3, GNU tar, xz and
Debian's libfaketime. The package documentation beside ReleasedDataTest describes each form.
"""

import base64
import glob
import json
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import boto3
import botocore.auth
import botocore.config
import botocore.exceptions

JAR, PREVIOUS_JAR, OUTPUT = sys.argv[1:4]
FIND_JAVA = Path(__file__).resolve().parents[4] / "scripts/find-java"
JAVA = subprocess.check_output([FIND_JAVA], text=True).strip() + "/bin/java"
WORK = Path(tempfile.mkdtemp(prefix="evenkeel-samples-"))

HOUR = 3_600
DAY = 24 * HOUR
# A sample that starts out recent would change its behaviour as its retention periods end. All of them have ended for a
# sample that is written with a clock this far behind.
AGE = 500 * DAY

PORT = 18940
KINESIS_PORT = 18949
NODES = "1=a@127.0.0.1:18951,2=b@127.0.0.1:18952,3=c@127.0.0.1:18953"
BATCH = 20

running = []


class Clock:
    """The wall clock of all Evenkeel processes, and of this script's signatures."""

    def __init__(self):
        self.file = WORK / "clock"
        self.offset = 0
        botocore.auth.get_current_datetime = lambda: datetime.fromtimestamp(self.now(), timezone.utc)

    def now(self):
        return time.time() + self.offset

    def set(self, offset):
        self.offset = offset
        (WORK / "next-clock").write_text(f"{offset:+d}\n")
        (WORK / "next-clock").replace(self.file)

    def step(self, seconds):
        self.set(self.offset + seconds)

    def mark(self):
        """Returns a whole second that lies well between the earlier and the later writes."""
        time.sleep(3)
        second = int(self.now())
        time.sleep(8)
        return second

    def environment(self):
        return {
            "LD_PRELOAD": glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0],
            "FAKETIME_TIMESTAMP_FILE": str(self.file),
            "FAKETIME_CACHE_DURATION": "1",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            "FAKETIME_FORCE_MONOTONIC_FIX": "0",
            "NO_FAKE_STAT": "1",
        }


clock = Clock()


def launch(jar, arguments, variables, **options):
    command = [JAVA, "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"]
    command += ["--sun-misc-unsafe-memory-access=allow", "-jar", jar, *map(str, arguments)]
    credentials = {"AWS_ACCESS_KEY_ID": "any", "AWS_SECRET_ACCESS_KEY": "any", "AWS_EC2_METADATA_DISABLED": "true"}
    environment = clock.environment() | credentials | variables
    return subprocess.Popen(command, env=environment, cwd=WORK, stderr=subprocess.STDOUT, text=True, **options)


def cli(*arguments, statuses=(0,), **variables):
    process = launch(JAR, arguments, variables, stdout=subprocess.PIPE)
    output = process.communicate()[0]
    print("$ evenkeel", *arguments, "\n" + output, flush=True)
    assert process.returncode in statuses, process.returncode
    return output


def wait(description, condition):
    deadline = time.monotonic() + 180
    while not (value := condition()):
        assert time.monotonic() < deadline, f"timed out: {description}"
        time.sleep(0.1)
    return value


def url(number=1):
    return f"http://127.0.0.1:{PORT + number - 1}"


def is_ready(number):
    try:
        return urllib.request.urlopen(url(number) + "/health/ready").status == 200
    except OSError:
        return False


def start(settings, jar=JAR):
    """Starts processes, given the settings of each by its number, and waits until all are ready."""
    for number, own in settings.items():
        with open(WORK / f"process-{number}.log", "a") as log:
            running.append(launch(jar, ["start", "--port", PORT + number - 1, *own], {}, stdout=log))
    for number in settings:
        wait(f"process {number} is ready", lambda number=number: is_ready(number))


def stop():
    for process in running:
        process.terminate()
    while running:
        assert running.pop().wait() == 0


def admin(operation, number=1, **members):
    headers = {"Content-Type": "application/x-amz-json-1.0", "X-Amz-Target": "EvenkeelAdmin_1." + operation}
    try:
        return json.load(
            urllib.request.urlopen(urllib.request.Request(url(number), json.dumps(members).encode(), headers))
        )
    except urllib.error.HTTPError as error:
        raise AssertionError(error.read()) from error


def client(service="dynamodb", number=1, region="local", key="any", secret="any"):
    retries = botocore.config.Config(retries={"max_attempts": 10})
    return boto3.client(
        service, region, endpoint_url=url(number), aws_access_key_id=key, aws_secret_access_key=secret, config=retries
    )


def create(db, table="notes"):
    db.create_table(
        TableName=table,
        BillingMode="PAY_PER_REQUEST",
        KeySchema=[{"AttributeName": "p", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "p", "AttributeType": "S"}],
    )
    db.get_waiter("table_exists").wait(TableName=table, WaiterConfig={"Delay": 1})


def write(db, batch, table="notes"):
    for number in range(BATCH):
        db.put_item(TableName=table, Item={"p": {"S": f"{batch}-{number}"}, "text": {"S": f"note {number} of {batch}"}})


def batches(db):
    return {item["p"]["S"].rsplit("-", 1)[0] for item in db.scan(TableName="notes", ConsistentRead=True)["Items"]}


def back_up(db, name):
    arn = db.create_backup(TableName="notes", BackupName=name)["BackupDetails"]["BackupArn"]
    wait(
        name,
        lambda: db.describe_backup(BackupArn=arn)["BackupDescription"]["BackupDetails"]["BackupStatus"] == "AVAILABLE",
    )


def enable_recovery(db, table="notes"):
    specification = {"PointInTimeRecoveryEnabled": True, "RecoveryPeriodInDays": 1}
    db.update_continuous_backups(TableName=table, PointInTimeRecoverySpecification=specification)


def snapshot():
    request = admin("SnapshotArchive")["request"]
    wait("the snapshots", lambda: admin("DescribeArchive")["snapshotsUpTo"] >= request)


def timelines(home):
    return {each.name for each in (home / "archive/regions").iterdir()}


def single(home):
    (home / "archive").mkdir(exist_ok=True)
    return ["--zones", 1, "--data-dir", home / "data", "--archive", f"file:{home}/archive"]


def node(home, number):
    (home / "archive").mkdir(exist_ok=True)
    return [
        "--node",
        number,
        "--nodes",
        NODES,
        "--data-dir",
        home / f"node-{number}",
        "--archive",
        f"file:{home}/archive",
    ]


def start_nodes(home, numbers=(1, 2, 3), jar=JAR):
    start({number: node(home, number) for number in numbers}, jar)
    if len(numbers) == 3:
        cli("status", "--wait", "--timeout", 180, "--text", "--endpoint", url())


class Kinesis(BaseHTTPRequestHandler):
    """A data stream that accepts every record."""

    records = []

    def do_POST(self):
        records = json.loads(self.rfile.read(int(self.headers["Content-Length"]))).get("Records", [])
        self.records += [base64.b64decode(each["Data"]) for each in records]
        response = {
            "StreamDescriptionSummary": {"StreamStatus": "ACTIVE"},
            "Records": [{"SequenceNumber": "1"}] * len(records),
        }
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(response).encode())

    def log_message(self, *_):
        pass


def configured(home):
    kinesis = ThreadingHTTPServer(("127.0.0.1", KINESIS_PORT), Kinesis)
    threading.Thread(target=kinesis.serve_forever, daemon=True).start()
    start(
        {1: [*single(home), "--kinesis-endpoint", f"http://127.0.0.1:{KINESIS_PORT}", "--kinesis-streams", "changes"]}
    )
    for name, value in {"tables-max": "2", "ttl-delay": "15m", "partitions": "2", "slow-request": "3s"}.items():
        admin("SetSetting", Name=name, Value=value)
    admin("ResetSetting", Name="slow-request")

    db = client()
    create(db)
    db.enable_kinesis_streaming_destination(
        TableName="notes",
        StreamArn="arn:aws:kinesis:us-east-1:000000000000:stream/changes",
        EnableKinesisStreamingConfiguration={"ApproximateCreationDateTimePrecision": "MICROSECOND"},
    )
    wait("the destination", lambda: "'ACTIVE'" in str(db.describe_kinesis_streaming_destination(TableName="notes")))
    write(db, "first")
    wait("the records", lambda: len(Kinesis.records) >= BATCH)

    for key, policy in {"root": [], "removed": [], "reader": ["--policy", "read-only", "--table", "notes"]}.items():
        secret = f"secret-of-the-{key}-key"
        cli("keys", "add", "--data-dir", home / "data", "--id", key, "--secret-env", "SECRET", *policy, SECRET=secret)
    time.sleep(5)
    assert batches(client(key="removed", secret="secret-of-the-removed-key")) == {"first"}
    cli("keys", "remove", "removed", "--data-dir", home / "data")

    iam = client("iam", region="us-east-1", key="root", secret="secret-of-the-root-key")
    iam.create_user(UserName="writer")
    statement = {"Effect": "Allow", "Action": "dynamodb:PutItem", "Resource": "arn:aws:dynamodb:*:*:table/notes"}
    document = json.dumps({"Version": "2012-10-17", "Statement": [statement]})
    iam.put_user_policy(UserName="writer", PolicyName="put", PolicyDocument=document)
    key = iam.create_access_key(UserName="writer")["AccessKey"]
    clock.mark()
    stop()
    return {"writer-id": key["AccessKeyId"], "writer-secret": key["SecretAccessKey"]}


def retained(home):
    start({1: single(home)})
    db = client()
    create(db)
    enable_recovery(db)
    write(db, "first")
    before_gap = clock.mark()

    clock.step(HOUR)
    time.sleep(8)
    write(db, "ahead")
    clock.step(-HOUR)
    time.sleep(8)
    write(db, "corrected")
    in_gap = clock.mark()
    assert "clock was set back" in cli("archive", "verify", "--endpoint", url(), statuses=(1,))
    stop()

    clock.step(2 * HOUR)
    start({1: single(home)})
    write(db, "later")
    create(db, "dropped")
    enable_recovery(db, "dropped")
    write(db, "dropped", "dropped")
    after_gap = clock.mark()
    db.delete_table(TableName="dropped")
    db.get_waiter("table_not_exists").wait(TableName="dropped", WaiterConfig={"Delay": 1})
    write(db, "last")
    snapshot()
    clock.mark()
    stop()

    # The final backup expires after 35 days.
    clock.step(40 * DAY)
    start({1: single(home)})
    time.sleep(10)
    request = admin("DescribeExpiredData", Refresh=True)["request"]
    wait("the cleanup", lambda: admin("DescribeExpiredData")["requestsUpTo"] >= request)
    expired = admin("DescribeExpiredData")["expired"]
    kept = [each["id"] for each in expired if re.search("history of table notes|final backup", each["description"])]
    assert len(kept) == 2, expired
    cli("archive", "keep", *kept, "--endpoint", url())
    cli("archive", "expired", "--endpoint", url())
    clock.mark()
    stop()
    return {"before-gap": before_gap, "in-gap": in_gap, "after-gap": after_gap}


def recover_node_1(home):
    """Writes to three nodes, stops them, and recovers node 1 alone. Returns the first timeline and a time in it."""
    start_nodes(home)
    db = client()
    create(db)
    write(db, "first")
    back_up(db, "first")
    first_time = clock.mark()
    write(db, "second")
    clock.mark()
    stop()
    (first,) = timelines(home)
    plan = re.search(r"--confirm (\w+)", cli("recover", *node(home, 1), statuses=(0, 1)))[1]
    cli("recover", *node(home, 1), "--confirm", plan)
    return {"first-timeline": first, "first-time": first_time}


def recovered(home):
    facts = recover_node_1(home)
    (home / "node-2").rename(home / "former-node-2")
    shutil.rmtree(home / "node-3")
    start_nodes(home)
    write(client(), "recovered")
    clock.mark()
    stop()
    return facts


def undone(home):
    facts = recover_node_1(home)
    start_nodes(home, [1])
    write(client(), "abandoned")
    clock.mark()
    stop()
    (facts["abandoned-timeline"],) = timelines(home) - {facts["first-timeline"]}

    shutil.rmtree(home / "node-1")
    for number in (2, 3):
        cli("unblock", *node(home, number), "--yes")
    start_nodes(home)
    write(client(), "undone")
    clock.mark()
    stop()
    return facts


def refilling(home):
    settings = {1: ["--regions", "us-east-1,eu-west-1", "--data-dir", home]}
    east, west = client(region="us-east-1"), client(number=2, region="eu-west-1")
    start(settings)
    create(east)
    write(east, "first")
    write(east, "deleted")
    cli("replicas", "add", "notes", "eu-west-1", "--endpoint", url())
    wait("the replica", lambda: batches(west) == {"first", "deleted"})
    stop()
    shutil.copytree(home / "regions/eu-west-1", WORK / "copy")

    start(settings)
    write(east, "east")
    write(west, "west")
    for number in range(BATCH):
        west.delete_item(TableName="notes", Key={"p": {"S": f"deleted-{number}"}})
    wait("the replication", lambda: batches(east) == batches(west) == {"first", "east", "west"})
    time.sleep(30)
    stop()

    shutil.rmtree(home / "regions/eu-west-1")
    (WORK / "copy").rename(home / "regions/eu-west-1")
    start(settings)
    # A slow link stretches the refill, so that it can be interrupted after it has begun.
    admin("SetLink", Regions=["us-east-1", "eu-west-1"], DelayMillis=1_000)
    wait("the refill has begun", lambda: batches(west) != {"first", "deleted"})
    admin("SetLink", Regions=["us-east-1", "eu-west-1"], Cut=True)
    write(west, "fenced")
    print(batches(west), admin("DescribeReplicas", 2))
    assert "was put back" in cli("replicas", "--endpoint", url(2), "--region", "eu-west-1", statuses=(1,))
    assert batches(west) != {"first", "east", "west", "fenced"}
    stop()
    return {}


def unfinalized(home):
    start_nodes(home, jar=PREVIOUS_JAR)
    db = client()
    create(db)
    write(db, "first")
    back_up(db, "first")
    version = admin("DescribeUpgrade")["clusterVersion"]
    stop()

    start_nodes(home)
    write(db, "second")
    back_up(db, "second")
    second_time = clock.mark()
    write(db, "third")
    clock.mark()
    assert admin("DescribeUpgrade")["clusterVersion"] == version
    stop()
    return {"cluster-version": version, "second-time": second_time}


def main():
    forms = {form.__name__: form for form in (configured, retained, recovered, undone, refilling, unfinalized)}
    print("the logs are in", WORK, "until all samples are written", flush=True)
    try:
        for name in sys.argv[4:] or forms:
            home = WORK / name
            home.mkdir()
            clock.set(-AGE)
            facts = forms[name](home)
            if facts:
                (home / "facts.properties").write_text("".join(f"{key}={value}\n" for key, value in facts.items()))
            # Logs consist mostly of zeros, which a sparse archive need not decompress.
            subprocess.run(
                ["find", home, "-name", "*.log", "-size", "+1M", "-exec", "fallocate", "-d", "{}", ";"], check=True
            )
            subprocess.run(
                ["tar", "--sparse", "--format=posix", "-C", WORK, "-cJf", f"{OUTPUT}/{name}.tar.xz", name], check=True
            )
    finally:
        for process in running:
            process.kill()
    shutil.rmtree(WORK)


main()
