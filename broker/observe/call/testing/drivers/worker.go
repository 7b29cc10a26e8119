// The worker of worker.mjs. HOW is fetch or push.
package main

import (
	"fmt"
	"log"
	"os"
	"time"

	"github.com/nats-io/nats.go"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func handle(message *nats.Msg) {
	fmt.Println(must(message.Metadata()).Sequence.Stream, len(message.Data))
	time.Sleep(50 * time.Millisecond)
	message.Ack()
}

func main() {
	name := os.Args[1]
	js := must(must(nats.Connect(os.Args[2], nats.Name(name))).JetStream())
	if os.Getenv("HOW") == "push" {
		must(js.QueueSubscribe(name, "work", handle, nats.Bind(name, "work"), nats.ManualAck()))
		select {}
	}
	subscription := must(js.PullSubscribe(name, "work", nats.Bind(name, "work")))
	for {
		messages, _ := subscription.Fetch(4, nats.MaxWait(time.Second))
		for _, message := range messages {
			handle(message)
		}
	}
}
