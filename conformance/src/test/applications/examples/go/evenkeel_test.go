package places

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"sync"
)

// A Step is an action or a check. It must pass its context to the SDK.
type Step func(context.Context) error

// Members are those of a request to the admin API.
type Members = map[string]any

type state struct {
	ID                int
	Step, Tag, Report string
	Done, Passed      bool
}

type tagKey struct{}

// Tagging is an HTTP client for the SDK that attributes each request to its action in a race.
type Tagging struct{}

func (Tagging) Do(request *http.Request) (*http.Response, error) {
	if tag, ok := request.Context().Value(tagKey{}).(string); ok {
		request.Header.Set("X-Evenkeel-Action", tag)
	}
	return http.DefaultClient.Do(request)
}

// Control calls a route of the admin API, such as "reset". It passes on the error of a step.
func Control(route string, members Members, failure error) (next state, err error) {
	all := Members{}
	maps.Copy(all, members)
	if failure != nil {
		all["Error"] = failure.Error()
	}
	body, _ := json.Marshal(all)
	url := os.Getenv("AWS_ENDPOINT_URL_DYNAMODB") + "/admin/v1/" + route
	response, err := http.Post(url, "application/json", bytes.NewReader(body))
	if err != nil {
		return next, err
	}
	defer response.Body.Close()
	if body, _ = io.ReadAll(response.Body); response.StatusCode != http.StatusOK {
		return next, fmt.Errorf("Evenkeel rejected %s: %s", route, body)
	}
	err = json.Unmarshal(body, &next)
	return next, err
}

// Sweep runs the steps "action" and "check", and optionally "before", "after-failure" and "repeat".
// With racers in place of "action", it runs a race. It returns the report of a failure.
func Sweep(ctx context.Context, options Members, steps map[string]Step, racers ...Step) error {
	start, optional := Members{}, []string{}
	for name := range steps {
		if name != "action" && name != "check" {
			optional = append(optional, name)
		}
	}
	maps.Copy(start, options)
	if start["Steps"] = optional; len(racers) > 0 {
		start["Actions"] = make([]string, len(racers))
	}
	now, err := Control("sweep-start", start, nil)
	id := Members{"SweepId": now.ID}
	for err == nil && !now.Done {
		if now.Step == "" {
			now, err = Control("sweep-continue", id, nil)
		} else if now.Step == "actions" {
			race(ctx, id["SweepId"], racers)
			now, err = Control("sweep-check", id, nil)
		} else {
			step := steps[now.Step]
			now, err = Control("sweep-check", id, step(ctx))
		}
	}
	if err == nil && !now.Passed {
		return fmt.Errorf("%s", now.Report)
	}
	return err
}

func race(ctx context.Context, id any, racers []Step) {
	var group sync.WaitGroup
	for i, action := range racers {
		group.Go(func() {
			members := Members{"SweepId": id, "ActionNumber": i + 1}
			if begun, err := Control("action-begin", members, nil); err == nil {
				Control("action-end", members, action(context.WithValue(ctx, tagKey{}, begun.Tag)))
			}
		})
	}
	group.Wait()
}
