# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: durable-ephemeral
title: Durable and ephemeral consumers
summary: Which consumer still exists when nobody has used it for a while
chapter: { number: 3, title: Consumers and delivery }
order: 10
goal: |
  A consumer is a position in a stream. You create a durable and an ephemeral one, and then leave both unused. Which of them
  is still there afterwards?
minutes: 7
nodes: 1
requires: [stream-remembers]
sees:
  - { icon: storage, text: the positions of two consumers in one stream }
  - { icon: clock, text: what becomes of a consumer that nobody uses }
changes:
  streams: [LAB_EVENTS]
setUp:
  - { do: stream.create, stream: LAB_EVENTS, subjects: [lab.events], replicas: 1 }
  - { do: publish, subject: lab.events, count: 10 }
steps:
  - kind: explain
    id: position
    title: A consumer is a position
    text: |
      `LAB_EVENTS` holds 10 messages. A consumer remembers which of them were delivered and acked.

      A consumer is durable if it has the field `durable_name`. This has nothing to do with pull or push.
    point: stream.consumers

  - kind: do
    id: create
    title: Create one of each
    text: |
      Create the durable consumer `keeper`, and the ephemeral one `guest` with an inactive threshold of 20 s. Pull 4 messages
      from each and ack them.
    point: consumers.new
    until:
      all:
        - { see: consumer.ackFloor, stream: LAB_EVENTS, consumer: keeper, atLeast: 4 }
        - { see: consumer.ackFloor, stream: LAB_EVENTS, consumer: guest, atLeast: 4 }
    waits: Waiting for keeper and guest, with 4 acked messages each
    forMe:
      - { do: consumer.create, stream: LAB_EVENTS, consumer: keeper }
      - { do: consumer.create, stream: LAB_EVENTS, consumer: guest, durable: false, inactive_threshold: 20s }
      - { do: pull, stream: LAB_EVENTS, consumer: keeper, count: 4 }
      - { do: pull, stream: LAB_EVENTS, consumer: guest, count: 4 }
    figures:
      - { label: Consumers, see: stream.consumers, stream: LAB_EVENTS }
    measure:
      - { name: both, label: Consumers while both are used, see: stream.consumers, stream: LAB_EVENTS }
      - { name: guest-durable, label: The guest is durable, see: consumer.durable, stream: LAB_EVENTS, consumer: guest }

  - kind: predict
    id: guess
    title: Nobody uses them
    question: Both clients disconnect for half a minute. Which consumers still exist afterwards?
    choices:
      - { id: both, text: 'Both: the servers keep positions' }
      - {
          id: keeper,
          text: 'Only keeper: guest is removed',
          right: true,
          because: 'An ephemeral consumer has an inactive threshold, 5 s unless you say otherwise. A durable one has none by default.',
        }
      - {
          id: none,
          text: 'None: consumers end with their clients',
          because: 'A consumer is not a connection. The durable one waits for the next client.',
        }

  - kind: observe
    id: wait
    title: Wait
    text: |
      Nobody uses `guest` any more. After its inactive threshold of 20 s the servers remove it, with its position.
    point: consumers.list
    until:
      all:
        - { see: consumer.there, stream: LAB_EVENTS, consumer: guest, is: false }
        - { see: consumer.there, stream: LAB_EVENTS, consumer: keeper, is: true }
        - { see: stream.consumers, stream: LAB_EVENTS, is: 1 }
    waits: Waiting for 20 s in which nobody uses the consumers
    figures:
      - { label: Consumers, see: stream.consumers, stream: LAB_EVENTS }
    measure: [{ name: left, label: Consumers after the wait, see: stream.consumers, stream: LAB_EVENTS }]

  - kind: do
    id: on
    title: Pull once more
    text: |
      Pull one message from `keeper`. Its position was kept: it gets sequence 5, not 1.
    point: consumers.byHand
    until: { see: consumer.ackFloor, stream: LAB_EVENTS, consumer: keeper, atLeast: 5 }
    waits: Waiting for one more acked message of keeper
    forMe: [{ do: pull, stream: LAB_EVENTS, consumer: keeper, count: 1 }]
    measure:
      [{ name: next, label: Sequence that keeper got, see: delivery.sequence, stream: LAB_EVENTS, consumer: keeper }]

  - kind: results
    id: results
    title: What you measured
    text: |
      There were {{both}}. After the wait {{left}} was left, and it continued at sequence {{next}}. A consumer exists on the
      servers, so it does not end with its client.

      An unused durable consumer costs storage: in streams with interest or work queue retention it keeps messages from being
      removed. `inactive_threshold` works for durable ones too, and then it removes them.
    rows:
      - { value: both }
      - { value: left, prediction: guess }
      - { value: next }
