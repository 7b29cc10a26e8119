# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: stream-remembers
title: Publish first, read later
summary: What a late consumer gets, and what stays in the stream
chapter: { number: 2, title: Streams }
order: 10
goal: |
  A stream is a subscriber that stores messages. You create a stream and publish to it. Only then do you create a consumer.
  What does it get, and what does the stream hold afterwards?
minutes: 8
nodes: 3
requires: [nobody-listens]
sees:
  - { icon: storage, text: 'stored messages, each with a sequence' }
  - { icon: message, text: where a late consumer begins }
  - { icon: check, text: what the stream holds after the acks }
changes:
  streams: [LAB_ORDERS]
steps:
  - kind: do
    id: create
    title: Create a stream
    text: |
      Create the stream `LAB_ORDERS` on the subjects `lab.orders.>`, with three replicas. From now on it stores what is published
      there.
    point: streams.new
    until:
      { all: [{ see: stream.there, stream: LAB_ORDERS, is: true }, { see: leader, group: LAB_ORDERS, isNot: none }] }
    waits: Waiting for the stream LAB_ORDERS
    forMe: [{ do: stream.create, stream: LAB_ORDERS, subjects: ['lab.orders.>'], replicas: 3 }]
    measure:
      - { name: storage, label: Kind of storage, see: stream.storage, stream: LAB_ORDERS }
      - { name: retention, label: Retention, see: stream.retention, stream: LAB_ORDERS }

  - kind: do
    id: publish
    title: Publish while nobody listens
    text: |
      Publish 10 messages to `lab.orders.eu`, with **JetStream**. Each ack contains the sequence of the
      message.
    point: publish
    until: { see: stream.messages, stream: LAB_ORDERS, atLeast: 10 }
    waits: Waiting for 10 messages on lab.orders.eu
    forMe: [{ do: publish, subject: lab.orders.eu, count: 10 }]
    figures: [{ label: Messages in LAB_ORDERS, see: stream.messages, stream: LAB_ORDERS }]
    measure: [{ name: stored, label: Messages stored, see: stream.messages, stream: LAB_ORDERS }]

  - kind: predict
    id: guess
    title: A late consumer
    question: A durable consumer is created now, after the 10 messages, with deliver policy all. How many messages wait for it?
    number: { unit: messages, min: 0, max: 20, near: waiting, within: 0 }

  - kind: do
    id: consumer
    title: Create a consumer
    text: |
      Create the durable pull consumer `reader` on `LAB_ORDERS`, with explicit acks.
    point: consumers.new
    until: { see: consumer.there, stream: LAB_ORDERS, consumer: reader, is: true }
    waits: Waiting for the consumer reader
    forMe: [{ do: consumer.create, stream: LAB_ORDERS, consumer: reader }]
    measure:
      [
        {
          name: waiting,
          label: Waiting for the new consumer,
          see: consumer.pending,
          stream: LAB_ORDERS,
          consumer: reader,
        },
      ]
    enter:
      - { do: stream.create, stream: LAB_ORDERS, subjects: ['lab.orders.>'], replicas: 3 }
      - { do: publish, subject: lab.orders.eu, count: 10 }

  - kind: do
    id: read
    title: Read six and ack them
    text: |
      Pull 6 messages from `reader` and ack each. The **ack floor** moves: every message up to it is acked.
    point: consumers.byHand
    until: { see: consumer.ackFloor, stream: LAB_ORDERS, consumer: reader, atLeast: 6 }
    waits: Waiting for 6 acked messages of reader
    forMe: [{ do: pull, stream: LAB_ORDERS, consumer: reader, count: 6 }]
    figures:
      - { label: Ack floor, see: consumer.ackFloor, stream: LAB_ORDERS, consumer: reader }
      - { label: Not yet delivered, see: consumer.pending, stream: LAB_ORDERS, consumer: reader }
    measure:
      - { name: floor, label: Ack floor after six, see: consumer.ackFloor, stream: LAB_ORDERS, consumer: reader }
      - { name: left, label: Messages in the stream after six acks, see: stream.messages, stream: LAB_ORDERS }

  - kind: predict
    id: guess-left
    title: The stream after six acks
    question: Six messages were read and acked. How many does the stream hold now?
    choices:
      - { id: none, text: 'None: the consumer has taken them over' }
      - { id: four, text: '4: acked messages go', because: 'That is work queue retention. The default is limits.' }
      - {
          id: ten,
          text: '10: the messages stay after the ack',
          right: true,
          because: 'With limits retention a message stays until a limit removes it. An ack only moves the consumer.',
        }

  - kind: do
    id: on
    title: Continue where it stopped
    text: |
      Pull the rest. The consumer is durable, so any client can continue after the ack floor.
    point: consumers.byHand
    until:
      {
        all:
          [
            { see: consumer.ackFloor, stream: LAB_ORDERS, consumer: reader, atLeast: 10 },
            { see: delivery.sequence, stream: LAB_ORDERS, consumer: reader, atLeast: 10 },
          ],
      }
    waits: Waiting for all 10 messages to be acked
    forMe: [{ do: pull, stream: LAB_ORDERS, consumer: reader, count: 4 }]
    measure:
      [{ name: last, label: Sequence delivered last, see: delivery.sequence, stream: LAB_ORDERS, consumer: reader }]

  - kind: results
    id: results
    title: What you measured
    text: |
      {{waiting}} were waiting for a consumer that was created after they were published. It read six, its ack floor was at
      {{floor}}, and it continued to {{last}}.

      The stream still holds {{left}}: storage is {{storage}} and retention {{retention}}. Both are defaults. A stream is in
      memory, or a work queue, only if you configure it.
    rows:
      - { value: waiting, prediction: guess }
      - { value: left, prediction: guess-left }
      - { value: floor }
      - { value: last }
