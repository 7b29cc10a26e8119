version: 1
name: shop
description: |-
  A shop without handlers, for tests. It has one mistake: shipping gets new orders over core NATS,
  and misses them while it is stopped.
services:
  - name: warehouse
    puts: [KV_prices]
  - name: shipping
    reads: [ORDERS/shipping]
  - name: billing
    reads: [ORDERS/billing, AUDIT/ledger]
  - name: storefront
    watches: [KV_prices]

placeholders:
  - name: region
    type: enum
    values: [eu, us]
  - name: id
    type: uuid
    distinct: 2000
  - name: sku
    type: pattern
    pattern: '[A-Z]{2}-[0-9]{4}'
    examples: [TX-1180, BK-2207]
    distinct: 800

subjects:
  - subject: orders.{region}.created
    purpose: A customer placed an order
    kind: event
    durability: loss-critical
    rate: 24
    size: 620
    owner: checkout
    publishers: [checkout]
    subscribers: [shipping, billing]
  - subject: orders.{region}.paid
    purpose: The shop received the payment
    kind: event
    durability: loss-critical
    rate: 20
    size: 310
    owner: checkout
    publishers: [checkout]
    subscribers: [shipping]
  - subject: orders.{region}.cancelled
    purpose: The order was cancelled
    kind: event
    durability: loss-critical
    rate: 1
    size: 240
    owner: checkout
    publishers: [checkout]
  - subject: payments.{id}.captured
    purpose: The provider took the amount
    kind: event
    durability: loss-critical
    rate: 20
    size: 350
    owner: gateway
    publishers: [gateway]
    subscribers: [billing]
  - subject: payments.{id}.refunded
    purpose: The customer received a refund
    kind: event
    durability: loss-critical
    rate: 1
    size: 350
    owner: gateway
    publishers: [gateway]
    subscribers: [billing]
  - subject: stock.{sku}.level
    purpose: Stock level, shown in the shop
    kind: state
    durability: loss-tolerant
    rate: 60
    size: 60
    owner: warehouse
    publishers: [warehouse]
    subscribers: [storefront]

streams:
  - name: ORDERS
    subjects: [orders.>]
    num_replicas: 3
    max_age: 7d
    max_bytes: 1073741824
  - name: AUDIT
    subjects: [payments.>]
    num_replicas: 3
    max_age: 365d
    max_bytes: 1073741824
  - name: KV_prices
    subjects: [$KV.prices.>]
    num_replicas: 3
    allow_direct: true
    allow_rollup_hdrs: true
    deny_delete: true
    discard: new
    max_msgs_per_subject: 1

consumers:
  - stream: ORDERS
    durable_name: shipping
    filter_subject: orders.*.paid
    ack_policy: explicit
  - stream: ORDERS
    durable_name: billing
    filter_subject: orders.*.created
    ack_policy: explicit
  - stream: AUDIT
    durable_name: ledger
    ack_policy: explicit
