import type { WorkerFacts } from './worker-facts.ts';

export function python({ stream, consumer, group, partitions, workers }: WorkerFacts): string {
  return `# pip install nats-py
# Start each worker with its number, from 0, and the number of workers: python worker.py 0 ${workers}
import asyncio
import json
import os
import sys
import traceback

import nats

STREAM = ${stream}
CONSUMER = ${consumer}
PARTITIONS = ${partitions}

if len(sys.argv) != 3 or not 0 <= int(sys.argv[1]) < int(sys.argv[2]):
    sys.exit("Usage: python worker.py NUMBER WORKERS")
worker, workers = int(sys.argv[1]), int(sys.argv[2])


# Your work. After a crash the last message can come again, so doing it twice must do no harm.
async def handle(message):
    print(message.subject, message.data.decode(), flush=True)


# The priority of this worker's pulls: 0 for its own partitions, 1 to 9 for the others.
# The server delivers to the lowest priority that pulls, so a partition moves on when its worker stops.
def priority(partition):
    distance = (worker - partition) % workers
    if distance == 0:
        return 0
    return min(9, 1 + (distance + partition // workers) % (workers - 1))


async def receive(message):
    if not message.reply:
        return  # A status, such as the end of a pull request.
    try:
        await handle(message)
    except Exception:
        # The partition waits for this message, which keeps its order.
        traceback.print_exc()
        await message.nak(delay=1)
    else:
        await message.ack()


# fetch() of nats-py has no priority, so the worker sends the pull requests itself. They overlap: one is always open.
async def work(nc, partition):
    await nc.jetstream().consumer_info(STREAM, f"{CONSUMER}{partition}")
    inbox = nc.new_inbox()
    await nc.subscribe(inbox, cb=receive)
    subject = f"$JS.API.CONSUMER.MSG.NEXT.{STREAM}.{CONSUMER}{partition}"
    pull = {"group": ${group}, "priority": priority(partition), "batch": 100_000, "expires": 5_000_000_000}
    while True:
        if nc.is_connected:
            await nc.publish(subject, json.dumps(pull).encode(), reply=inbox)
        await asyncio.sleep(2)


async def main():
    servers = os.environ.get("NATS_URL", "nats://127.0.0.1:4222").split(",")
    nc = await nats.connect(servers, name=f"worker-{worker}", max_reconnect_attempts=-1)
    await asyncio.gather(*(work(nc, partition) for partition in range(PARTITIONS)))


asyncio.run(main())
`;
}
