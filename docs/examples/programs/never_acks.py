# A wrong example: it forgets to ack.
import asyncio
import os

import nats


async def main():
    nc = await nats.connect(os.environ["NATS_URL"], name="never-acks", max_reconnect_attempts=-1)
    orders = await nc.jetstream().pull_subscribe_bind("billing", "LAB_ORDERS")
    while True:
        try:
            for message in await orders.fetch(1, timeout=2):
                print(message.data)
        except (nats.errors.Error, asyncio.TimeoutError):
            await asyncio.sleep(0.1)


asyncio.run(main())
