# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: dedup
title: The same message twice
summary: One message id, within the duplicate window and after it
chapter: { number: 2, title: Streams }
order: 30
goal: |
  A publisher that got no ack sends the message again, with the same message id. You do this at once, and again later. What
  does the stream store, and what does the publisher get?
minutes: 8
nodes: 3
programs: optional
requires: [stream-remembers]
sees:
  - { icon: check, text: the answer to a second publish with the same id }
  - { icon: clock, text: 'the same id once more, after the window' }
changes:
  streams: [LAB_PAYMENTS, LAB_REFUNDS, LAB_ORDERS]
setUp:
  - { do: stream.create, stream: LAB_PAYMENTS, subjects: ['lab.payments.>'], replicas: 3 }
  - { do: stream.create, stream: LAB_REFUNDS, subjects: [lab.refunds], replicas: 3, duplicate_window: 5s }
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders.>], replicas: 1 }
steps:
  - kind: explain
    id: window
    title: An id, and a window
    text: |
      The header `Nats-Msg-Id` names a message. The stream keeps the ids of its **duplicate window**: 2 minutes by default, as
      for `LAB_PAYMENTS`.
    point: stream.config

  - kind: do
    id: first
    title: Publish with an id
    text: |
      Publish a message to `lab.payments.a` with the message id `pay-1`. The id is one of the **JetStream options**.
    point: publish
    until: { see: published.acked, subject: 'lab.payments.>', atLeast: 1 }
    waits: Waiting for an acked message on lab.payments.a
    forMe: [{ do: publish, subject: lab.payments.a, id: pay-1, body: '10 euro' }]
    measure: [{ name: first, label: Sequence of the first one, see: published.sequence, subject: 'lab.payments.>' }]

  - kind: predict
    id: guess
    title: The same id again
    question: You publish the same id again within the window, to lab.payments.b and with another body. What does the publisher get?
    choices:
      - {
          id: ack,
          text: An ack with the sequence of the first message,
          right: true,
          because: 'The ack says duplicate. For the publisher this is a success, because the message is stored. The stream compares only the id, not the subject or the payload.',
        }
      - { id: error, text: An error that names the first message }
      - {
          id: stored,
          text: 'An ack with a new sequence, since subject and body differ',
          because: 'Only the id counts, for all subjects of the stream.',
        }

  - kind: do
    id: twice
    title: Publish it again
    text: |
      Publish `99 euro` to `lab.payments.b`, with the id `pay-1` again. If the window is over by now, publish it twice.
    point: publish
    until: { see: published.duplicates, subject: 'lab.payments.>', atLeast: 1 }
    waits: Waiting for the id pay-1 a second time
    forMe: [{ do: publish, subject: lab.payments.b, id: pay-1, body: '99 euro' }]
    measure:
      - { name: duplicates, label: Acked as duplicates, see: published.duplicates, subject: 'lab.payments.>' }
      - { name: same, label: Sequence that the duplicate got, see: published.sequence, subject: 'lab.payments.>' }
    enter: [{ do: publish, subject: lab.payments.a, id: pay-1, body: '10 euro' }]

  - kind: predict
    id: guess-after
    title: After the window
    question: LAB_REFUNDS has a window of 5 s. You publish one id twice, ten seconds apart. How many messages does it hold then?
    number: { unit: messages, min: 0, max: 10, near: stored, within: 0 }

  - kind: do
    id: after
    title: Once more, later
    text: |
      Publish to `lab.refunds` with the id `refund-1`. Wait until the window of 5 s is over, and publish the same again.
    point: publish
    until: { see: stream.messages, stream: LAB_REFUNDS, atLeast: 2 }
    waits: Waiting for the id refund-1 twice, more than 5 s apart
    forMe:
      - { do: publish, subject: lab.refunds, id: refund-1, body: '20 euro' }
      - { do: pause, for: 7s }
      - { do: publish, subject: lab.refunds, id: refund-1, body: '20 euro' }
    figures: [{ label: Messages, see: stream.messages, stream: LAB_REFUNDS }]
    measure: [{ name: stored, label: Messages in LAB_REFUNDS, see: stream.messages, stream: LAB_REFUNDS }]

  - kind: do
    id: lose-ack
    title: Why a program sends twice
    text: |
      Let Jetlab start the program `careful-publisher`, and drop the ack of one of its orders. The program waits 2 s for an ack, and
      then sends the order again.
    screen: cluster.programs
    until: { see: program.sentAgain, program: careful-publisher, atLeast: 1 }
    waits: Waiting for a retry of careful-publisher
    forMe:
      - { do: program.start, program: careful-publisher }
      - { do: situation, situation: ack-lost, program: careful-publisher }

  - kind: explain
    id: trace
    title: Two attempts, one message
    text: |
      This is the trace of that order. The first attempt was stored, but the program could not know. The second was acked as a duplicate,
      with the same sequence.
    point: live.slowTrace

  - kind: results
    id: results
    title: What you measured
    text: |
      Within the window the second `pay-1` was acked as a duplicate with sequence {{same}}, and not stored. After the window
      the same id was stored again: {{stored}} for one refund.

      Deduplication works only within the window. If a publisher retries for longer than that, configure a longer window, or write
      a consumer that can handle the same payment twice.
    rows:
      - { value: duplicates, prediction: guess }
      - { value: same }
      - { value: stored, prediction: guess-after }
