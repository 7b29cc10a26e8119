# A wrong example: it publishes to the subject of a stream without asking for an ack.
import asyncio
import json
import os
import uuid

import nats


async def main():
    nc = await nats.connect(os.environ["NATS_URL"], name="fire-and-forget", max_reconnect_attempts=-1)
    while True:
        await nc.publish("lab.orders.new", json.dumps({"id": str(uuid.uuid4())}).encode())
        await asyncio.sleep(0.1)


asyncio.run(main())
