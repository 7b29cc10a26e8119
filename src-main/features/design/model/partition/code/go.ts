import type { WorkerFacts } from './worker-facts.ts';

export function go({ stream, consumer, group, partitions, workers }: WorkerFacts): string {
  return `// go mod init worker && go mod tidy
// Start each worker with its number, from 0, and the number of workers: go run . 0 ${workers}
package main

import (
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
)

const (
	stream     = ${stream}
	consumer   = ${consumer}
	partitions = ${partitions}
)

// Your work. After a crash the last message can come again, so doing it twice must do no harm.
func handle(msg *nats.Msg) error {
	fmt.Println(msg.Subject, string(msg.Data))
	return nil
}

// The priority of this worker's pulls: 0 for its own partitions, 1 to 9 for the others.
// The server delivers to the lowest priority that pulls, so a partition moves on when its worker stops.
func priority(partition, worker, workers int) int {
	distance := (worker + workers - partition%workers) % workers
	if distance == 0 {
		return 0
	}
	if rank := 1 + (distance+partition/workers)%(workers-1); rank < 9 {
		return rank
	}
	return 9
}

func receive(msg *nats.Msg) {
	if msg.Reply == "" {
		return // A status, such as the end of a pull request.
	}
	if err := handle(msg); err != nil {
		// The partition waits for this message, which keeps its order.
		log.Print(err)
		msg.NakWithDelay(time.Second)
		return
	}
	msg.Ack()
}

// Older clients have no priority, so the worker sends the pull requests itself. They overlap: one is always open.
func work(nc *nats.Conn, name string, priority int) error {
	js, err := nc.JetStream()
	if err != nil {
		return err
	}
	if _, err := js.ConsumerInfo(stream, name); err != nil {
		return err
	}
	inbox := nc.NewInbox()
	if _, err := nc.Subscribe(inbox, receive); err != nil {
		return err
	}
	pull := fmt.Sprintf(\`{"group": ${group}, "priority": %d, "batch": 100000, "expires": 5000000000}\`, priority)
	for ; ; time.Sleep(2 * time.Second) {
		if nc.IsConnected() {
			nc.PublishRequest("$JS.API.CONSUMER.MSG.NEXT."+stream+"."+name, inbox, []byte(pull))
		}
	}
}

func main() {
	var worker, workers int
	if _, err := fmt.Sscan(strings.Join(os.Args[1:], " "), &worker, &workers); err != nil || worker < 0 || worker >= workers {
		log.Fatal("Usage: worker NUMBER WORKERS")
	}
	// Without NATS_URL the client connects to nats://127.0.0.1:4222.
	nc, err := nats.Connect(os.Getenv("NATS_URL"), nats.Name(fmt.Sprint("worker-", worker)), nats.MaxReconnects(-1))
	if err != nil {
		log.Fatal(err)
	}
	failed := make(chan error)
	for partition := 0; partition < partitions; partition++ {
		name, rank := consumer+strconv.Itoa(partition), priority(partition, worker, workers)
		go func() { failed <- work(nc, name, rank) }()
	}
	log.Fatal(<-failed)
}
`;
}
