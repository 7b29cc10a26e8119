# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: replay
title: Replay from anywhere
summary: Start at the first message, a sequence, a time or the end
chapter: { number: 3, title: Consumers and delivery }
order: 40
goal: |
  You create four consumers on one stream, each with another deliver policy. Where does each of them start, and how many
  messages wait for it?
minutes: 8
nodes: 1
requires: [durable-ephemeral]
sees:
  - { icon: storage, text: one stream read from four positions }
  - { icon: clock, text: a moment as a starting point }
changes:
  streams: [LAB_HISTORY]
setUp:
  - { do: stream.create, stream: LAB_HISTORY, subjects: [lab.history], replicas: 1 }
  - { do: publish, subject: lab.history, count: 10, body: 'before {{n}}' }
  - { do: wait, until: { see: stream.messages, stream: LAB_HISTORY, is: 10 } }
steps:
  - kind: explain
    id: places
    title: Where a consumer starts
    text: |
      `LAB_HISTORY` holds 10 messages. The **deliver policy** of a consumer says where it starts: `all`, `last`, `new`,
      `by_start_sequence` or `by_start_time`. You choose it once, when you create the consumer.
    point: consumers.new
    measure: [{ name: moment, label: The moment that you will go back to, see: clock }]

  - kind: do
    id: more
    title: Publish more
    text: |
      Jetlab has saved the moment {{moment}}. Publish 5 more messages to `lab.history`.
    point: publish
    until: { see: stream.messages, stream: LAB_HISTORY, atLeast: 15 }
    waits: Waiting for 5 more messages on lab.history
    forMe: [{ do: publish, subject: lab.history, count: 5, body: 'after {{n}}' }]
    figures: [{ label: Messages, see: stream.messages, stream: LAB_HISTORY }]

  - kind: predict
    id: guess-all
    title: From the first one
    question: A new consumer has the deliver policy all. Other consumers have read the stream before. How many of the 15 messages wait for the new one?
    number: { unit: messages, min: 0, max: 30, near: all, within: 0 }

  - kind: predict
    id: guess-new
    title: New only
    question: Another consumer has the deliver policy new. How many of the 15 messages wait for it?
    choices:
      - { id: all, text: All 15 }
      - { id: one, text: The last one, because: 'That is deliver policy last.' }
      - {
          id: none,
          text: None,
          right: true,
          because: 'It starts after the message that is the newest when you create it.',
        }

  - kind: do
    id: create
    title: Four consumers
    text: |
      Create four consumers on `LAB_HISTORY`: `first` with `all`, `eighth` from sequence 8, `later` from the moment {{moment}}, and
      `fresh` with `new`.
    point: consumers.new
    until:
      all:
        - { see: consumer.there, stream: LAB_HISTORY, consumer: first, is: true }
        - { see: consumer.there, stream: LAB_HISTORY, consumer: eighth, is: true }
        - { see: consumer.there, stream: LAB_HISTORY, consumer: later, is: true }
        - { see: consumer.there, stream: LAB_HISTORY, consumer: fresh, is: true }
    waits: Waiting for the consumers first, eighth, later and fresh
    forMe:
      - { do: consumer.create, stream: LAB_HISTORY, consumer: first }
      - { do: consumer.create, stream: LAB_HISTORY, consumer: eighth, deliver: from-sequence, sequence: 8 }
      - { do: consumer.create, stream: LAB_HISTORY, consumer: later, deliver: from-time, time: moment }
      - { do: consumer.create, stream: LAB_HISTORY, consumer: fresh, deliver: new }
    measure:
      - { name: all, label: Waiting for first, see: consumer.pending, stream: LAB_HISTORY, consumer: first }
      - { name: eighth, label: Waiting for eighth, see: consumer.pending, stream: LAB_HISTORY, consumer: eighth }
      - { name: later, label: Waiting for later, see: consumer.pending, stream: LAB_HISTORY, consumer: later }
      - { name: fresh, label: Waiting for fresh, see: consumer.pending, stream: LAB_HISTORY, consumer: fresh }

  - kind: do
    id: pull
    title: Pull one from each position
    text: |
      Pull one message each from `eighth` and `later`, and look at their sequences.
    point: consumers.byHand
    until:
      all:
        - { see: delivery.sequence, stream: LAB_HISTORY, consumer: eighth, is: 8 }
        - { see: delivery.sequence, stream: LAB_HISTORY, consumer: later, is: 11 }
    waits: Waiting for the first message of eighth, and the first of later
    forMe:
      - { do: pull, stream: LAB_HISTORY, consumer: eighth, count: 1 }
      - { do: pull, stream: LAB_HISTORY, consumer: later, count: 1 }
    measure:
      - {
          name: eighth-first,
          label: First sequence of eighth,
          see: delivery.sequence,
          stream: LAB_HISTORY,
          consumer: eighth,
        }
      - {
          name: later-first,
          label: First sequence of later,
          see: delivery.sequence,
          stream: LAB_HISTORY,
          consumer: later,
        }

  - kind: results
    id: results
    title: What you measured
    text: |
      {{all}} were waiting for `first`, {{eighth}} for `eighth`, {{later}} for `later` and {{fresh}} for `fresh`. The consumer
      with a start sequence began at {{eighth-first}}, the one with a start time at {{later-first}}.

      Reading does not change the stream. Each consumer has its own position and takes nothing away from the others.
    rows:
      - { value: all, prediction: guess-all }
      - { value: fresh, prediction: guess-new }
      - { value: eighth-first }
      - { value: later-first }
