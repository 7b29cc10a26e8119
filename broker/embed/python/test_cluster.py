import json
import os
import socket
import unittest
from unittest import mock
from urllib.parse import urlsplit

from jetlab.cluster import ClusterError, start_cluster


def connect(url):
    address = urlsplit(url)
    return socket.create_connection((address.hostname, address.port), timeout=60)


def request(url, subject, body):
    """One request in the protocol of NATS, so that these tests need no client."""
    with connect(url) as connection, connection.makefile("rb") as lines:
        connection.sendall(f"CONNECT {{}}\r\nSUB answer 1\r\nPUB {subject} answer {len(body)}\r\n{body}\r\n".encode())
        for line in lines:
            if line.startswith(b"MSG"):
                return json.loads(lines.readline())
    raise ConnectionError(f"{url} closed the connection")


class ClusterTest(unittest.TestCase):
    def assert_refused(self, code, call, *arguments):
        with self.assertRaises(ClusterError) as raised:
            call(*arguments)
        self.assertEqual(raised.exception.code, code, raised.exception)

    def test_a_stream_survives_a_kill_and_partitions(self):
        with start_cluster(elections="quick") as cluster:
            url_of = dict(zip(["n1", "n2", "n3"], cluster.urls))
            created = request(url_of["n1"], "$JS.API.STREAM.CREATE.ORDERS", '{"name":"ORDERS","num_replicas":3}')
            self.assertNotIn("error", created)

            killed = cluster.leader_of("ORDERS")
            cluster.kill(killed)
            leader = cluster.leader_of("ORDERS")
            self.assertNotEqual(leader, killed)
            self.assertEqual(request(url_of[leader], "ORDERS", "a")["seq"], 1)
            cluster.start(killed)

            cluster.isolate(leader)
            self.assertNotEqual(cluster.leader_of("ORDERS"), leader)
            cluster.kill(leader)
            cluster.heal()

            leader = cluster.leader_of("ORDERS")
            cluster.split([leader])
            self.assertNotEqual(cluster.leader_of("ORDERS"), leader)

            self.assert_refused("node-unknown", cluster.kill, "n7")
            self.assert_refused("stream-not-found", cluster.leader_of, "orders")

        self.assertFalse(os.path.exists(cluster.workspace))
        self.assert_refused("cluster-closed", cluster.heal)
        cluster.close()

    def test_a_start_that_fails_says_why(self):
        with mock.patch.dict(os.environ, JETLAB="/nowhere/jetlab"):
            self.assert_refused("jetlab-not-found", start_cluster)
        with mock.patch.dict(os.environ, JETLAB_NATS_SERVER="/nowhere/nats-server"):
            self.assertRaisesRegex(ClusterError, "nowhere", start_cluster)
