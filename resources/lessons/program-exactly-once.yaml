# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: program-exactly-once
title: Exactly once, and what it costs
summary: An ack is lost on each side. What is stored twice, and who can prevent it
chapter: { number: 3, title: Consumers and delivery }
order: 90
goal: |
  You lose one ack of a publisher and one of a worker, and follow the message in its trace. Which programs cope, and what does it cost them?
minutes: 8
nodes: 3
requires: [program-at-least-once]
sees:
  - { icon: storage, text: a retry with and without a message id }
  - { icon: message, text: the trace of an order whose ack is lost }
changes: { streams: [LAB_ORDERS, LAB_INVOICES] }
setUp:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders.>], replicas: 1 }
  - { do: stream.create, stream: LAB_INVOICES, subjects: [lab.invoices.>], replicas: 1 }
  - { do: consumer.create, stream: LAB_ORDERS, consumer: billing, ack_wait: 3s }
  - { do: program.start, program: retry-without-id }
  - { do: program.start, program: careful-publisher }
steps:
  - kind: predict
    id: guess-publish
    title: An ack is lost
    question: An order is stored, and its ack is lost. The program sends it again, without a message id. How many orders are stored twice?
    number: { unit: messages, min: 0, max: 5, near: without-id, within: 0 }
  - kind: do
    id: lose
    title: Lose one ack of each
    text: |
      Two publishers are listed below the nodes. Both retry, and only `careful-publisher` sets `Nats-Msg-Id`. In the menu **Trip** of
      each, choose **Store it, and lose its ack**.
    point: cluster.programs
    until:
      all:
        - { see: program.sentAgain, program: retry-without-id, atLeast: 1 }
        - { see: program.sentAgain, program: careful-publisher, atLeast: 1 }
    waits: Waiting for a retry of each publisher
    forMe:
      - { do: situation, situation: ack-lost, program: retry-without-id }
      - { do: situation, situation: ack-lost, program: careful-publisher }
    measure:
      - { name: without-id, label: Stored twice without an id, see: program.storedTwice, program: retry-without-id }
      - { name: with-id, label: Stored twice with an id, see: program.storedTwice, program: careful-publisher }
      - { name: waited, label: The careful one waited, see: program.pause, program: careful-publisher }
  - kind: predict
    id: guess-work
    enter: []
    title: The worker's ack is lost
    question: A worker stores the invoice for an order, and its ack is lost. The order comes again. Who can prevent a second invoice?
    choices:
      - {
          id: worker,
          text: The worker,
          right: true,
          because: 'It can give the invoice an id that follows from the order.',
        }
      - { id: server, text: 'The consumer: it knows that it has delivered the order' }
  - kind: do
    id: twice
    title: A new id for each invoice
    text: |
      Let Jetlab do this step. It starts the worker `works-twice`, publishes one order, and drops the ack of the worker.
    point: cluster.programs
    until:
      all:
        - { see: program.acked, program: works-twice, atLeast: 2 }
        - { see: program.running, program: works-twice, is: false }
    waits: Waiting for works-twice to finish its order
    forMe:
      - { do: program.kill, program: retry-without-id }
      - { do: program.kill, program: careful-publisher }
      - { do: stream.purge, stream: LAB_ORDERS }
      - { do: program.start, program: works-twice }
      - { do: situation, situation: redelivery, program: works-twice, publish: lab.orders.new }
      - {
          do: wait,
          until:
            {
              all:
                [
                  { see: program.acked, program: works-twice, atLeast: 2 },
                  { see: stream.messages, stream: LAB_INVOICES, atLeast: 2 },
                ],
            },
        }
      - { do: program.kill, program: works-twice }
    measure: [{ name: new-ids, label: Invoices with new ids, see: stream.messages, stream: LAB_INVOICES }]
  - kind: explain
    id: two-invoices
    title: One order, two invoices
    text: |
      This is the trace of the order. It was delivered twice, and under each delivery stands an invoice with a sequence of its own.
    point: live.trace
  - kind: do
    id: once
    title: An id that follows from the order
    text: |
      Let Jetlab do the same to `careful-worker`. Its invoice has the id `invoice-` and the sequence of the order.
    screen: cluster.programs
    until:
      all:
        - { see: program.acked, program: careful-worker, atLeast: 2 }
        - { see: stream.messages, stream: LAB_INVOICES, atLeast: 1 }
    waits: Waiting for careful-worker to finish its order
    forMe:
      - { do: stream.purge, stream: LAB_INVOICES }
      - { do: wait, until: { see: stream.messages, stream: LAB_INVOICES, is: 0 } }
      - { do: program.start, program: careful-worker }
      - { do: situation, situation: redelivery, program: careful-worker, publish: lab.orders.new }
    measure: [{ name: same-id, label: Invoices with the order's id, see: stream.messages, stream: LAB_INVOICES }]
  - kind: explain
    id: one-invoice
    title: The second invoice is a duplicate
    text: |
      This order was delivered twice too, and the worker did its work twice. The stream knew the id of the second invoice, and did not store it.
    point: live.trace
  - kind: results
    id: results
    title: What you measured
    text: |
      Exactly once is at least once, and an id by which the second copy is known. It costs:

      - **Time.** The careful publisher stood still for {{waited}}, because it waits for each ack.
      - **Memory.** The stream keeps every id for its duplicate window, two minutes by default. A later retry is stored again.
      - **Design.** Each result needs an id that follows from its cause. A database or a mail server must check it too.
    rows:
      - { value: without-id, prediction: guess-publish }
      - { value: with-id }
      - { value: new-ids, prediction: guess-work }
      - { value: same-id }
      - { value: waited }
