package cluster_test

import (
	"bufio"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"jetlab/cluster"
)

func TestAStreamSurvivesAKillAndPartitions(t *testing.T) {
	c := cluster.Start(t, cluster.Options{QuickElections: true})
	urlOf := map[string]string{"n1": c.URLs[0], "n2": c.URLs[1], "n3": c.URLs[2]}
	leaderOtherThan := func(node string) string {
		t.Helper()
		leader, err := c.LeaderOf("ORDERS")
		must(t, err)
		if leader == node {
			t.Fatalf("%s still leads", node)
		}
		return leader
	}
	request(t, urlOf["n1"], "$JS.API.STREAM.CREATE.ORDERS", `{"name":"ORDERS","num_replicas":3}`, `"created"`)

	killed := leaderOtherThan("")
	must(t, c.Kill(killed))
	leader := leaderOtherThan(killed)
	request(t, urlOf[leader], "ORDERS", "a", `"seq":1`)
	must(t, c.Start(killed))

	must(t, c.Isolate(leader))
	leaderOtherThan(leader)
	must(t, c.Kill(leader))
	must(t, c.Heal())

	leader = leaderOtherThan("")
	must(t, c.Split([]string{leader}))
	leaderOtherThan(leader)

	refused(t, "node-unknown", c.Kill("n7"))
	_, err := c.LeaderOf("orders")
	refused(t, "stream-not-found", err)

	c.Close()
	if _, err := os.Stat(c.Workspace); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%s is still there", c.Workspace)
	}
	refused(t, "cluster-closed", c.Heal())
}

func TestAStartThatFailsSaysWhy(t *testing.T) {
	t.Setenv("JETLAB_NATS_SERVER", "/nowhere/nats-server")
	if _, err := cluster.Open(cluster.Options{}); err == nil || !strings.Contains(err.Error(), "nowhere") {
		t.Errorf("the error does not name the missing server: %v", err)
	}

	t.Setenv("JETLAB", "/nowhere/jetlab")
	_, err := cluster.Open(cluster.Options{})
	refused(t, "jetlab-not-found", err)
}

// request speaks the protocol of NATS, so that these tests need no client.
func request(t *testing.T, url, subject, body, wanted string) {
	t.Helper()
	connection, err := net.Dial("tcp", strings.TrimPrefix(url, "nats://"))
	must(t, err)
	defer connection.Close()
	must(t, connection.SetDeadline(time.Now().Add(time.Minute)))
	fmt.Fprintf(connection, "CONNECT {}\r\nSUB answer 1\r\nPUB %s answer %d\r\n%s\r\n", subject, len(body), body)
	lines := bufio.NewScanner(connection)
	for lines.Scan() && !strings.HasPrefix(lines.Text(), "MSG") {
	}
	if !lines.Scan() || !strings.Contains(lines.Text(), wanted) {
		t.Fatalf("the answer to %s has no %s: %s (%v)", subject, wanted, lines.Text(), lines.Err())
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func refused(t *testing.T, code string, err error) {
	t.Helper()
	var refusal *cluster.Error
	if !errors.As(err, &refusal) || refusal.Code != code {
		t.Errorf("wanted %s, got %#v", code, err)
	}
}
