import asyncio
import os
import subprocess
import time
import unittest

import nats
from jetlab.cluster import start_cluster
from nats.errors import Error as NatsError
from nats.js.api import StreamConfig
from nats.js.errors import APIError


async def publish(js, subject, data, order):
    """Publishes until the stream has stored the message. The id keeps a repeat from being stored twice."""
    give_up = time.monotonic() + 90  # Shorter than duplicate_window of the stream.
    while True:
        try:
            return await js.publish(subject, data, timeout=2, headers={"Nats-Msg-Id": order})
        except NatsError as error:
            # The stream has read the message and refuses it, so it would refuse it again.
            refused = isinstance(error, APIError) and (error.code or 500) < 500
            if refused or time.monotonic() > give_up:
                raise
            await asyncio.sleep(0.2)


async def publish_during_a_kill(cluster):
    """Returns how many messages were published, and how many the stream has."""
    nc = await nats.connect(cluster.urls, max_reconnect_attempts=-1, reconnect_time_wait=0.25)
    js = nc.jetstream()
    await js.add_stream(StreamConfig(name="ORDERS", subjects=["orders.>"], num_replicas=3))

    # In a thread, so that the client goes on working.
    kill = asyncio.create_task(asyncio.to_thread(lambda: cluster.kill(cluster.leader_of("ORDERS"))))
    sent = 0
    while sent < 200 or not kill.done():
        await publish(js, "orders.new", b"{}", f"order-{sent}")
        sent += 1
    await kill
    await publish(js, "orders.new", b"{}", "last")

    stream = await js.stream_info("ORDERS")
    await nc.close()
    return sent + 1, stream.state.messages


async def publish_and_lose_the_ack(cluster):
    """Returns whether the ack that came was that of a repeat, and how many messages the stream has."""
    nc = await nats.connect(cluster.urls, name="orders")
    js = nc.jetstream()
    await js.add_stream(StreamConfig(name="ORDERS", subjects=["orders.>"], num_replicas=3))

    jetlab = [*os.environ.get("JETLAB", "jetlab").split(), "--workspace", cluster.workspace]
    subprocess.run([*jetlab, "fault", "add", "program.lose-ack", "orders", "--no-wait"], check=True)
    ack = await publish(js, "orders.new", b"{}", "order-1")

    stream = await js.stream_info("ORDERS")
    await nc.close()
    return ack.duplicate, stream.state.messages


class Orders(unittest.TestCase):
    def test_no_order_is_lost_when_the_leader_is_killed(self):
        with start_cluster() as cluster:
            sent, stored = asyncio.run(publish_during_a_kill(cluster))
        self.assertEqual(stored, sent)

    def test_an_order_is_stored_once_when_its_ack_is_lost(self):
        with start_cluster() as cluster:
            self.assertEqual(asyncio.run(publish_and_lose_the_ack(cluster)), (True, 1))


if __name__ == "__main__":
    unittest.main()
