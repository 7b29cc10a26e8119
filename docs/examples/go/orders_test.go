package orders

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"jetlab/cluster"
)

// publish tries until the stream has stored the message. The id keeps a repeat from being stored twice.
func publish(ctx context.Context, js jetstream.JetStream, subject string, data []byte, id string) error {
	for {
		attempt, cancel := context.WithTimeout(ctx, 2*time.Second)
		_, err := js.Publish(attempt, subject, data, jetstream.WithMsgID(id))
		cancel()
		if err == nil {
			return nil
		}
		// The stream has read the message and refuses it, so it would refuse it again.
		var refused *jetstream.APIError
		if errors.As(err, &refused) && refused.Code < 500 {
			return err
		}
		select {
		case <-ctx.Done():
			return errors.Join(err, ctx.Err())
		case <-time.After(200 * time.Millisecond):
		}
	}
}

func TestNoOrderIsLostWhenTheLeaderIsKilled(t *testing.T) {
	c := cluster.Start(t, cluster.Options{})
	// Shorter than the duplicate window of the stream, in which it knows an id.
	ctx, cancel := context.WithTimeout(t.Context(), 90*time.Second)
	defer cancel()
	nc, err := nats.Connect(strings.Join(c.URLs, ","), nats.MaxReconnects(-1), nats.ReconnectWait(250*time.Millisecond))
	if err != nil {
		t.Fatal(err)
	}
	defer nc.Close()
	js, err := jetstream.New(nc)
	if err != nil {
		t.Fatal(err)
	}
	stream, err := js.CreateStream(ctx, jetstream.StreamConfig{
		Name: "ORDERS", Subjects: []string{"orders.>"}, Replicas: 3,
	})
	if err != nil {
		t.Fatal(err)
	}

	leader, err := c.LeaderOf("ORDERS")
	if err != nil {
		t.Fatal(err)
	}
	killed := make(chan error, 1)
	go func() { killed <- c.Kill(leader) }()
	sent := uint64(0)
	for isKilled := false; sent < 200 || !isKilled; sent++ {
		if err := publish(ctx, js, "orders.new", []byte("{}"), fmt.Sprint(sent)); err != nil {
			t.Fatal(err)
		}
		select {
		case err := <-killed:
			if err != nil {
				t.Fatal(err)
			}
			isKilled = true
		default:
		}
	}

	info, err := stream.Info(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if info.State.Msgs != sent {
		t.Errorf("%d orders were published and %d are stored", sent, info.State.Msgs)
	}
}

func TestAnOrderIsStoredOnceWhenItsAckIsLost(t *testing.T) {
	c := cluster.Start(t, cluster.Options{})
	nc, err := nats.Connect(c.URLs[0], nats.Name("orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer nc.Close()
	js, err := jetstream.New(nc)
	if err != nil {
		t.Fatal(err)
	}
	stream, err := js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "ORDERS", Subjects: []string{"orders.>"}})
	if err != nil {
		t.Fatal(err)
	}

	words := strings.Fields(cmp.Or(os.Getenv("JETLAB"), "jetlab"))
	words = append(words, "--workspace", c.Workspace, "fault", "add", "program.lose-ack", "orders", "--no-wait")
	if output, err := exec.Command(words[0], words[1:]...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	before := nc.Stats().OutMsgs
	if err := publish(t.Context(), js, "orders.new", []byte("{}"), "order-1"); err != nil {
		t.Fatal(err)
	}
	attempts := nc.Stats().OutMsgs - before

	info, err := stream.Info(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if attempts < 2 || info.State.Msgs != 1 {
		t.Errorf("the order was sent %d times and is stored %d times", attempts, info.State.Msgs)
	}
}
