# yaml-language-server: $schema=../schemas/lecture.schema.json
jetlab: lecture
version: 1
id: program-at-least-once
title: At least once, seen from your program
summary: 'Ten minutes: one lost publish and one crash, on real programs'
order: 50
changes: { streams: [LAB_ORDERS, LAB_INVOICES] }
nodes: 3
lab:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders.>], replicas: 1 }
  - { do: stream.create, stream: LAB_INVOICES, subjects: [lab.invoices.>], replicas: 1 }
  - { do: consumer.create, stream: LAB_ORDERS, consumer: billing, ack_wait: 3s }

scenes:
  - id: publish-lost
    title: A publish is lost
    minutes: 3
    text: Two programs publish orders. One logs an error and goes on, the other retries. Each loses one publish.
    question:
      ask: How many orders does the first one lose?
      number: { unit: messages, min: 0, max: 5, near: careless, within: 0 }
    act:
      do:
        - { do: program.start, program: ignores-refusals }
        - { do: program.start, program: careful-publisher }
        - { do: situation, situation: publish-lost, program: ignores-refusals }
        - { do: situation, situation: publish-lost, program: careful-publisher }
      until:
        all:
          - { see: program.lost, program: ignores-refusals, atLeast: 1 }
          - { see: program.sentAgain, program: careful-publisher, atLeast: 1 }
    measure:
      - { name: careless, label: Lost without a retry, see: program.lost, program: ignores-refusals }
      - { name: careful, label: Lost with a retry, see: program.lost, program: careful-publisher }
    answer:
      text: '{{careless}}. The stream cannot miss what it never got. Only the publisher can send it again.'
      values: [careless, careful]
    notes: Ask who has a catch block that only logs.

  - id: ack-first
    title: Ack, then work
    minutes: 3
    text: A worker acks an order, and then writes its invoice. It is killed between the two, and starts again.
    question:
      ask: How many invoices are there?
      number: { unit: messages, min: 0, max: 5, near: ack-first, within: 0 }
    act:
      do:
        - { do: program.start, program: ack-before-work }
        - { do: situation, situation: crash, program: ack-before-work, publish: lab.orders.new }
        - { do: pause, for: 3500ms }
    measure: [{ name: ack-first, label: Invoices, see: stream.messages, stream: LAB_INVOICES }]
    answer:
      text: '{{ack-first}}. The ack said that the work was done, so the order never comes again.'
      values: [ack-first]
    notes: Some clients ack by themselves when the message arrives. That is this worker.

  - id: work-first
    title: Work, then ack
    minutes: 3
    text: The same crash. This worker acks only when its invoice is stored.
    question:
      ask: How many invoices are there?
      number: { unit: messages, min: 0, max: 5, near: work-first, within: 0 }
    act:
      do:
        - { do: program.start, program: careful-worker }
        - { do: situation, situation: crash, program: careful-worker, publish: lab.orders.new }
      until: { see: stream.messages, stream: LAB_INVOICES, atLeast: 1 }
    measure: [{ name: work-first, label: Invoices, see: stream.messages, stream: LAB_INVOICES }]
    answer:
      text: '{{work-first}}. Without an ack, the consumer delivered the order again after its ack_wait.'
      values: [work-first]
    notes: The order was delivered twice. That leads to the lecture about exactly once.

  - id: end
    title: Two halves
    minutes: 1
    text: Send again until you have the ack. Ack when the work is done.
    notes: '`jetlab try -- npm start` does all this to their own programs.'
