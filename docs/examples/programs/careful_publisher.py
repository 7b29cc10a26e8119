# A correct example: it sends each order until it is acked, always with the same id, and backs off after each failure.
import asyncio
import json
import os
import uuid

import nats


async def main():
    nc = await nats.connect(os.environ["NATS_URL"], name="careful-publisher", max_reconnect_attempts=-1)
    js = nc.jetstream(timeout=2)
    while True:
        order = {"id": str(uuid.uuid4())}
        wait = 0.1
        while True:
            try:
                await js.publish("lab.orders.new", json.dumps(order).encode(), headers={"Nats-Msg-Id": order["id"]})
                break
            except nats.errors.Error:
                await asyncio.sleep(wait)
                wait = min(2 * wait, 2)
        await asyncio.sleep(0.1)


asyncio.run(main())
