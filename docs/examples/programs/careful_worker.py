# A correct example: it acks an order only after the invoice is stored, and derives the invoice's id from the order.
import asyncio
import os

import nats


async def main():
    nc = await nats.connect(os.environ["NATS_URL"], name="careful-worker", max_reconnect_attempts=-1)
    js = nc.jetstream(timeout=2)
    orders = await js.pull_subscribe_bind("billing", "LAB_ORDERS")
    while True:
        try:
            for message in await orders.fetch(1, timeout=2):
                await bill(js, message.data, f"invoice-{message.metadata.sequence.stream}")
                await message.ack()
        except (nats.errors.Error, asyncio.TimeoutError):
            await asyncio.sleep(0.1)


async def bill(js, order, invoice_id):
    wait = 0.1
    while True:
        try:
            return await js.publish("lab.invoices.new", order, headers={"Nats-Msg-Id": invoice_id})
        except nats.errors.Error:
            await asyncio.sleep(wait)
            wait = min(2 * wait, 2)


asyncio.run(main())
