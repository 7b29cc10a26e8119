# yaml-language-server: $schema=../schemas/lecture.schema.json
jetlab: lecture
version: 1
id: program-exactly-once
title: Exactly once, and what it costs
summary: 'Ten minutes: one lost ack on each side, on real programs'
order: 60
changes: { streams: [LAB_ORDERS, LAB_INVOICES] }
nodes: 3
lab:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders.>], replicas: 1 }
  - { do: stream.create, stream: LAB_INVOICES, subjects: [lab.invoices.>], replicas: 1 }
  - { do: consumer.create, stream: LAB_ORDERS, consumer: billing, ack_wait: 3s }

scenes:
  - id: ack-lost
    title: An ack is lost
    minutes: 3
    text: Two publishers retry, and only one sets a message id. Each loses the ack of one stored order.
    question:
      ask: How many orders of the one without ids are stored twice?
      number: { unit: messages, min: 0, max: 5, near: without-id, within: 0 }
    act:
      do:
        - { do: program.start, program: retry-without-id }
        - { do: program.start, program: careful-publisher }
        - { do: situation, situation: ack-lost, program: retry-without-id }
        - { do: situation, situation: ack-lost, program: careful-publisher }
      until:
        all:
          - { see: program.sentAgain, program: retry-without-id, atLeast: 1 }
          - { see: program.sentAgain, program: careful-publisher, atLeast: 1 }
    measure:
      - { name: without-id, label: Twice without an id, see: program.storedTwice, program: retry-without-id }
      - { name: with-id, label: Twice with an id, see: program.storedTwice, program: careful-publisher }
    answer:
      text: '{{without-id}}. For the program, a lost ack and a lost publish look the same. The stream tells them apart by the id.'
      values: [without-id, with-id]
    notes: The stream keeps ids only for its duplicate window.

  - id: twice
    title: The worker's ack is lost
    minutes: 3
    text: A worker stores the invoice for one order, with a new id. Its ack is lost.
    question:
      ask: How many invoices are there in the end?
      number: { unit: messages, min: 0, max: 5, near: new-ids, within: 0 }
    act:
      do:
        - { do: program.start, program: works-twice }
        - { do: situation, situation: redelivery, program: works-twice, publish: lab.orders.new }
      until: { see: stream.messages, stream: LAB_INVOICES, atLeast: 2 }
    measure: [{ name: new-ids, label: Invoices, see: stream.messages, stream: LAB_INVOICES }]
    answer:
      text: '{{new-ids}}. The consumer cannot know that the work was done, so it delivers the order again.'
      values: [new-ids]
    notes: No setting of the server prevents this.

  - id: once
    title: An id that follows from the order
    minutes: 3
    text: The same lost ack. This worker makes the id of the invoice from the sequence of the order.
    question:
      ask: How many invoices are there in the end?
      number: { unit: messages, min: 0, max: 5, near: same-id, within: 0 }
    act:
      do:
        - { do: program.start, program: careful-worker }
        - { do: situation, situation: redelivery, program: careful-worker, publish: lab.orders.new }
      until:
        all:
          - { see: program.acked, program: careful-worker, atLeast: 2 }
          - { see: stream.messages, stream: LAB_INVOICES, atLeast: 1 }
    measure: [{ name: same-id, label: Invoices, see: stream.messages, stream: LAB_INVOICES }]
    answer:
      text: '{{same-id}}. It did the work twice, and the stream dropped the second result.'
      values: [same-id]
    notes: A database does the same with a unique key.

  - id: end
    title: What it costs
    minutes: 1
    text: Time for each ack, memory for each id, and an id for each result.
    notes: '`jetlab try -- npm start` does all this to their own programs.'
