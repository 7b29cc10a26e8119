version: 1
name: programs
subjects:
  - { subject: lab.orders.new, purpose: A customer has ordered, durability: loss-critical }
  - { subject: lab.invoices.new, purpose: The invoice for an order, durability: loss-critical }
streams:
  - { name: LAB_ORDERS, subjects: [lab.orders.>], num_replicas: 3 }
  - { name: LAB_INVOICES, subjects: [lab.invoices.>], num_replicas: 3 }
consumers:
  - { stream: LAB_ORDERS, durable_name: billing, ack_policy: explicit, ack_wait: 10s }
