version: 1
name: shop
description: |-
  A small shop to draw on and to play. Each order causes a payment, and each payment a parcel and a mail.
  It has one mistake: shipping cannot keep up.
services:
  - name: payments
    instances: 2
    reads: [ORDERS/charge]
    handles:
      - input: orders.{region}.placed
        work: 40ms
        fails: 2%
        requests: [price.quote]
        publishes: ["payments.{id}.captured"]
  - name: pricing
    handles: [{ input: price.quote, work: 2ms }]
  - name: shipping
    reads: [PAYMENTS/pack]
    handles:
      - input: payments.{id}.captured
        work: 70ms
        publishes: [mail.send]
        puts: [KV_status]

placeholders:
  - name: region
    type: enum
    values: [eu, us]
  - name: id
    type: uuid
    distinct: 2000

subjects:
  - subject: orders.{region}.placed
    purpose: A customer placed an order
    kind: event
    durability: loss-critical
    rate: 20
    size: 620
    publishers: [api]
  - subject: price.quote
    purpose: Asks what an order costs
    kind: request
    size: 120
    timeout: 1s
    subscribers: [{ name: pricing, queue: pricing }]
  - subject: payments.{id}.captured
    purpose: The provider took the amount
    kind: event
    durability: loss-critical
    size: 350
  - subject: mail.send
    purpose: Tells the customer that the parcel is on its way
    kind: command
    durability: loss-tolerant
    size: 240
    subscribers: [mailer]

streams:
  - name: ORDERS
    subjects: [orders.>]
    num_replicas: 3
    max_age: 7d
  - name: PAYMENTS
    subjects: [payments.>]
    num_replicas: 3
    max_age: 365d
  - name: KV_status
    subjects: [$KV.status.>]
    num_replicas: 3
    allow_direct: true
    allow_rollup_hdrs: true
    deny_delete: true
    discard: new
    max_msgs_per_subject: 1

consumers:
  - stream: ORDERS
    durable_name: charge
    ack_policy: explicit
  - stream: PAYMENTS
    durable_name: pack
    ack_policy: explicit
