// Runs the commands of its input with the Go client, and prints its own log. See ../generated-program.ts.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	name := os.Args[1]
	nc := must(nats.Connect(os.Args[2], nats.Name(name), nats.DontRandomize(), nats.ReconnectWait(50*time.Millisecond)))
	js := must(nc.JetStream())
	kv := must(js.KeyValue(name))
	sub := must(js.PullSubscribe("", "work", nats.Bind(name, "work")))

	run := func(w []string) (string, error) {
		switch w[0] {
		case "publish":
			nc.Publish(w[1], []byte(w[2]))
			return "sent", nc.Flush()
		case "store":
			ack, err := js.Publish(w[1], []byte(w[3]), nats.MsgId(w[2]), nats.RetryAttempts(0))
			if err != nil {
				return "", err
			}
			return fmt.Sprint(map[bool]string{true: "duplicate ", false: "stored "}[ack.Duplicate], ack.Sequence), nil
		case "request":
			_, err := nc.Request(w[1], []byte(w[2]), 5*time.Second)
			if errors.Is(err, nats.ErrNoResponders) {
				return "no-responders", nil
			}
			return "answered", err
		case "put":
			revision, err := kv.Put(w[1], []byte(w[2]))
			return fmt.Sprint("stored ", revision), err
		case "create":
			revision, err := kv.Create(w[1], []byte(w[2]))
			if err != nil && strings.Contains(err.Error(), "wrong last sequence") {
				return "conflict", nil
			}
			return fmt.Sprint("stored ", revision), err
		case "get":
			entry, err := kv.Get(w[1])
			if errors.Is(err, nats.ErrKeyNotFound) {
				return "not-found", nil
			} else if err != nil {
				return "", err
			}
			return fmt.Sprint("answered ", entry.Revision()), nil
		case "info":
			_, err := js.StreamInfo(w[1])
			if errors.Is(err, nats.ErrStreamNotFound) {
				return "refused", nil
			}
			return "answered", err
		}
		messages, err := sub.Fetch(len(w[1]), nats.MaxWait(time.Second))
		if err != nil && !errors.Is(err, nats.ErrTimeout) {
			return "", err
		}
		result := "handled"
		for i, message := range messages {
			meta := must(message.Metadata())
			switch w[1][i] {
			case 'n':
				message.Nak()
			case 't':
				message.Term()
			case 'p':
				message.InProgress()
				fallthrough
			default:
				message.Ack()
			}
			result += fmt.Sprintf(" %d/%d/%c", meta.Sequence.Stream, meta.NumDelivered, w[1][i])
		}
		return result, nc.Flush()
	}

	fmt.Println("ready")
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		before := nc.Stats().Reconnects
		result, err := run(strings.Split(lines.Text(), " "))
		if err != nil || nc.Stats().Reconnects != before {
			result = "unsure"
		}
		fmt.Println(result)
	}
	nc.Close()
}
