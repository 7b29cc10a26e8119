# A wrong example: the first publish without an ack ends it.
import asyncio
import json
import os
import uuid

import nats


async def main():
    nc = await nats.connect(os.environ["NATS_URL"], name="ends-on-error", max_reconnect_attempts=-1)
    js = nc.jetstream(timeout=2)
    while True:
        order = {"id": str(uuid.uuid4())}
        await js.publish("lab.orders.new", json.dumps(order).encode(), headers={"Nats-Msg-Id": order["id"]})
        await asyncio.sleep(0.1)


asyncio.run(main())
