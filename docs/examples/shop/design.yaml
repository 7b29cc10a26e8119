version: 1
name: shop
subjects:
  - subject: orders.create
    purpose: A customer orders; answered with the id of the order
    publishers: [web]
    subscribers: [orders]
    durability: loss-tolerant
    schema: { type: object, required: [customer, total], properties: { total: { type: number } } }
  - subject: orders.{orderId}.created
    purpose: The order is accepted
    publishers: [orders]
    subscribers: [worker]
    durability: loss-critical
  - subject: payments.charge
    purpose: Takes the money; answered with the id of the payment
    publishers: [worker]
    subscribers: [payments]
    durability: loss-tolerant
    schema: { type: object, required: [id, total], properties: { id: { type: string }, total: { type: number } } }
streams:
  - { name: ORDERS, subjects: [orders.*.created], num_replicas: 3 }
consumers:
  - { stream: ORDERS, durable_name: worker, ack_policy: explicit }
