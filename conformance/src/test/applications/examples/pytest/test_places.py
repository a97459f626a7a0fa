import boto3


def test_write_survives_server_error(evenkeel):
    places = boto3.resource("dynamodb", endpoint_url=evenkeel.endpoint).Table("places")
    fault = evenkeel.fault("error", operation="PutItem", count=1)
    places.put_item(Item={"city": "Porto"})
    assert places.scan()["Count"] == 1
    assert fault.strikes() == 1
