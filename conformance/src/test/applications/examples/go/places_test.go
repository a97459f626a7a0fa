package places

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"
)

// call stands in for the SDK, which would take a minute to compile. It retries a server error once.
func call(ctx context.Context, operation, members string) (visits int, err error) {
	body := `{"TableName":"places","Key":{"city":{"S":"Porto"}},` + members + `}`
	for range 2 {
		url := os.Getenv("AWS_ENDPOINT_URL_DYNAMODB")
		request, _ := http.NewRequestWithContext(ctx, "POST", url, strings.NewReader(body))
		request.Header.Set("X-Amz-Target", "DynamoDB_20120810."+operation)
		request.Header.Set("Content-Type", "application/x-amz-json-1.0")
		response, err := Tagging{}.Do(request)
		if err != nil {
			return 0, err
		}
		var result struct {
			Item map[string]struct{ N json.Number }
		}
		json.NewDecoder(response.Body).Decode(&result)
		response.Body.Close()
		if response.StatusCode == http.StatusOK {
			visits, _ = strconv.Atoi(result.Item["n"].N.String())
			return visits, nil
		}
	}
	return 0, fmt.Errorf("%s failed", operation)
}

func update(ctx context.Context, expression string, n int) error {
	members := `"UpdateExpression":"%s","ExpressionAttributeValues":{":n":{"N":"%d"}}`
	_, err := call(ctx, "UpdateItem", fmt.Sprintf(members, expression, n))
	return err
}

func add(ctx context.Context) error { return update(ctx, "ADD n :n", 1) }

func readAndSet(ctx context.Context) error {
	visits, err := call(ctx, "GetItem", `"ConsistentRead":true`)
	if err != nil {
		return err
	}
	return update(ctx, "SET n = :n", visits+1)
}

func hasVisits(want int) Step {
	return func(ctx context.Context) error {
		if got, err := call(ctx, "GetItem", `"ConsistentRead":true`); got != want {
			return fmt.Errorf("%d visits, error %v", got, err)
		}
		return nil
	}
}

func expect(t *testing.T, err error, text string) {
	t.Helper()
	if !strings.Contains(fmt.Sprint(err), text) {
		t.Errorf("expected %q in: %v", text, err)
	}
}

func TestSweep(t *testing.T) {
	steps := map[string]Step{"action": add, "check": hasVisits(1)}
	expect(t, Sweep(t.Context(), nil, steps), "UpdateItem:places:1:error-after-write")
	steps["action"] = readAndSet
	expect(t, Sweep(t.Context(), nil, steps), "<nil>")
	steps["repeat"] = readAndSet
	expect(t, Sweep(t.Context(), nil, steps), "UpdateItem:places:1:crash-after-write-repeat")
}

func TestRace(t *testing.T) {
	steps := map[string]Step{"check": hasVisits(2)}
	expect(t, Sweep(t.Context(), nil, steps, readAndSet, readAndSet), "fails in this order")
	expect(t, Sweep(t.Context(), nil, steps, add, add), "<nil>")
}
