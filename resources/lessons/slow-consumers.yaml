# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: slow-consumers
title: A consumer that cannot keep up
summary: Who notices a slow worker, and how a publisher can be held back
chapter: { number: 3, title: Consumers and delivery }
order: 60
goal: |
  A worker takes five jobs and does not finish them. You see what this does to the consumer, to the stream and to the publisher. Then you
  hold the publisher back on purpose.
minutes: 7
nodes: 3
programs: optional
requires: [acks]
sees:
  - { icon: clock, text: where the jobs wait }
  - { icon: people, text: the flow from a fast publisher to a slow worker }
  - { icon: fault, text: what a full stream tells its publisher }
changes: { streams: [LAB_SLOW, LAB_FULL, LAB_ORDERS, LAB_INVOICES] }
setUp:
  - { do: stream.create, stream: LAB_SLOW, subjects: [lab.slow], replicas: 1 }
  - { do: consumer.create, stream: LAB_SLOW, consumer: worker, max_ack_pending: 5 }
  - { do: stream.create, stream: LAB_FULL, subjects: [lab.full], replicas: 1, max_msgs: 20, discard: new }
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders.>], replicas: 1 }
  - { do: stream.create, stream: LAB_INVOICES, subjects: [lab.invoices.>], replicas: 1 }
  - { do: consumer.create, stream: LAB_ORDERS, consumer: billing }
steps:
  - kind: predict
    id: guess-publisher
    title: Does the publisher notice
    question: The consumer allows 5 jobs without an ack, and the worker holds 5. You publish 100 more. What does the publisher see?
    choices:
      - id: slower
        text: Acks come more slowly
      - id: nothing
        text: 'Nothing: each publish is acked'
        right: true
        because: 'An ack says that the stream has the message. It says nothing about consumers.'
      - id: refused
        text: Publishes are refused until the worker is done
        because: 'A stream refuses only what is against its own limits.'
  - kind: do
    id: hold
    title: Hold five jobs
    text: |
      Publish 5 messages to `lab.slow`, pull them by the consumer `worker`, and do not answer. Then publish 100 more.
    point: consumers.byHand
    until:
      all:
        - { see: published.acked, subject: lab.slow, atLeast: 105 }
        - { see: consumer.inFlight, stream: LAB_SLOW, consumer: worker, is: 5 }
        - { see: consumer.pending, stream: LAB_SLOW, consumer: worker, atLeast: 100 }
    waits: Waiting for five held jobs and 100 more
    forMe:
      - { do: publish, subject: lab.slow, count: 5 }
      - { do: pull, stream: LAB_SLOW, consumer: worker, count: 5, answer: none }
      - { do: publish, subject: lab.slow, count: 100 }
    figures:
      - { label: Held by the worker, see: consumer.inFlight, stream: LAB_SLOW, consumer: worker }
      - { label: Waiting, see: consumer.pending, stream: LAB_SLOW, consumer: worker }
    measure:
      - { name: acked, label: Publishes acked meanwhile, see: published.acked, subject: lab.slow }
      - { name: held, label: Held by the worker, see: consumer.inFlight, stream: LAB_SLOW, consumer: worker }
      - { name: waiting, label: Waiting in the stream, see: consumer.pending, stream: LAB_SLOW, consumer: worker }
  - kind: do
    id: flow
    title: The same with two programs
    enter: []
    text: |
      Let Jetlab start two programs. `careful-publisher` sends about ten orders a second, and `slow-worker` needs 400 ms for each.

      Follow the lines, and compare their rates. The difference piles up in one place.
    point: designer.running
    until: { see: consumer.pending, stream: LAB_ORDERS, consumer: billing, atLeast: 40 }
    waits: Waiting for 40 orders to pile up
    forMe:
      - { do: program.start, program: slow-worker }
      - { do: program.start, program: careful-publisher }
    figures:
      - { label: Orders that wait, see: consumer.pending, stream: LAB_ORDERS, consumer: billing }
      - { label: Invoices, see: stream.messages, stream: LAB_INVOICES }
  - kind: predict
    id: guess-full
    enter: []
    title: Hold the publisher back
    question: LAB_FULL takes 20 messages and then discards new ones. Nobody reads. You publish 30. How many are acked?
    number: { unit: messages, min: 0, max: 30, near: accepted, within: 0 }
  - kind: do
    id: fill
    title: Fill a stream
    text: Publish 20 messages to `lab.full`, waiting for acks. Then publish 10 more.
    point: publish
    until:
      {
        all:
          [{ see: published.acked, subject: lab.full, is: 20 }, { see: published.refused, subject: lab.full, is: 10 }],
      }
    waits: Waiting for 30 publishes to lab.full
    forMe:
      - { do: publish, subject: lab.full, count: 20 }
      - { do: publish, subject: lab.full, count: 10, refused: true }
    measure:
      - { name: accepted, label: Acked by the full stream, see: published.acked, subject: lab.full }
      - { name: sent-back, label: Refused, see: published.refused, subject: lab.full }
  - kind: results
    id: results
    title: What you measured
    text: |
      {{acked}} publishes were acked while the worker held {{held}}, and {{waiting}} wait. A slow consumer makes the stream longer. It does not slow down the publisher.

      To hold back the publisher, set a limit and `discard: new`: then the stream acked {{accepted}} and refused {{sent-back}}. With `discard: old`
      it deletes its oldest messages instead. Without a limit it grows until the storage is full.

      A subscriber of core NATS has no stream. The server keeps messages for it in memory, and **disconnects** it if it stays too slow.
    rows:
      - { value: acked, prediction: guess-publisher }
      - { value: waiting }
      - { value: accepted, prediction: guess-full }
      - { value: sent-back }
