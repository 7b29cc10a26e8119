# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: retention
title: Limits, interest, work queue
summary: The same messages in three streams, and which still holds them
chapter: { number: 2, title: Streams }
order: 20
goal: |
  Retention decides what removes a message. You publish the same messages to three streams, each with another retention. What
  does each of them keep?
minutes: 9
nodes: 1
requires: [stream-remembers]
sees:
  - { icon: storage, text: three streams that keep different things }
  - { icon: loss, text: what an ack means in each of them }
changes:
  streams: [LAB_LIMITS, LAB_INTEREST, LAB_JOBS]
setUp:
  - { do: stream.create, stream: LAB_LIMITS, subjects: [lab.limits], replicas: 1, max_msgs: 5 }
  - { do: stream.create, stream: LAB_INTEREST, subjects: [lab.interest], replicas: 1, retention: interest }
  - { do: stream.create, stream: LAB_JOBS, subjects: [lab.jobs], replicas: 1, retention: workqueue }
steps:
  - kind: explain
    id: three
    title: Three streams
    text: |
      - `LAB_LIMITS` has retention **limits**, the default, and keeps at most 5 messages.
      - `LAB_INTEREST` has retention **interest**.
      - `LAB_JOBS` has retention **work queue**.

      None of them has a consumer yet.
    point: streams.list

  - kind: predict
    id: guess-limits
    title: The limit
    question: You publish 8 messages to lab.limits, one after the other. The stream may hold 5. What happens?
    choices:
      - {
          id: refused,
          text: 'The first 5 are acked, and the last 3 are refused',
          because: 'That is discard new. You have to configure it.',
        }
      - {
          id: old,
          text: 'All 8 are acked, and the oldest 3 are removed',
          right: true,
          because: 'The default is discard old: the stream makes room.',
        }

  - kind: do
    id: publish
    title: Publish eight to each
    text: |
      Publish 8 messages to `lab.limits`, to `lab.interest` and to `lab.jobs`. All of them are acked.
    point: publish
    until:
      all:
        - { see: stream.last, stream: LAB_LIMITS, atLeast: 8 }
        - { see: stream.last, stream: LAB_INTEREST, atLeast: 8 }
        - { see: stream.last, stream: LAB_JOBS, atLeast: 8 }
    waits: Waiting for 8 messages each on lab.limits, lab.interest and lab.jobs
    forMe:
      - { do: publish, subject: lab.limits, count: 8 }
      - { do: publish, subject: lab.interest, count: 8 }
      - { do: publish, subject: lab.jobs, count: 8 }
    figures:
      - { label: LAB_LIMITS, see: stream.messages, stream: LAB_LIMITS }
      - { label: LAB_INTEREST, see: stream.messages, stream: LAB_INTEREST }
      - { label: LAB_JOBS, see: stream.messages, stream: LAB_JOBS }
    measure:
      - { name: limits, label: Kept by LAB_LIMITS, see: stream.messages, stream: LAB_LIMITS }
      - { name: first, label: First sequence of LAB_LIMITS, see: stream.first, stream: LAB_LIMITS }
      - { name: interest, label: Kept by LAB_INTEREST without a consumer, see: stream.messages, stream: LAB_INTEREST }
      - { name: jobs, label: Kept by LAB_JOBS without a consumer, see: stream.messages, stream: LAB_JOBS }

  - kind: results
    id: dropped
    title: Acked does not mean stored
    text: |
      `LAB_LIMITS` kept {{limits}} and begins at sequence {{first}} now. `LAB_JOBS` kept {{jobs}}: jobs wait for a worker.

      `LAB_INTEREST` acked 8 and kept {{interest}}. Without a consumer there is no interest, so the stream stores nothing. The
      publisher does not know this. Create the consumers of such a stream before its publishers start.
    rows:
      - { value: limits, prediction: guess-limits }
      - { value: interest }
      - { value: jobs }

  - kind: predict
    id: guess-ack
    title: One worker acks
    question: A consumer is created on LAB_JOBS. Of the 8 jobs it pulls 6 and acks each. How many messages does the stream hold then?
    number: { unit: messages, min: 0, max: 8, near: after, within: 0 }

  - kind: do
    id: work
    title: Work on the queue
    text: |
      Create the consumer `worker` on `LAB_JOBS`, pull 6 messages and ack each.
    point: consumers.new
    until:
      all:
        - { see: consumer.ackFloor, stream: LAB_JOBS, consumer: worker, atLeast: 6 }
        - { see: stream.messages, stream: LAB_JOBS, atMost: 2 }
    waits: Waiting for the consumer worker, and for 6 acks
    forMe:
      - { do: consumer.create, stream: LAB_JOBS, consumer: worker }
      - { do: pull, stream: LAB_JOBS, consumer: worker, count: 6 }
    figures:
      - { label: LAB_JOBS, see: stream.messages, stream: LAB_JOBS }
    measure: [{ name: after, label: Kept by LAB_JOBS after six acks, see: stream.messages, stream: LAB_JOBS }]
    enter: [{ do: publish, subject: lab.jobs, count: 8 }]

  - kind: do
    id: interested
    title: Interest, with a consumer
    text: |
      Create the consumer `audit` on `LAB_INTEREST`, and publish 4 messages to `lab.interest`. Now they are kept until `audit` has
      acked them. Ack one.
    point: consumers.new
    until:
      all:
        - { see: consumer.ackFloor, stream: LAB_INTEREST, consumer: audit, atLeast: 1 }
        - { see: stream.messages, stream: LAB_INTEREST, is: 3 }
    waits: Waiting for the consumer audit, 4 messages on lab.interest, and one ack
    forMe:
      - { do: consumer.create, stream: LAB_INTEREST, consumer: audit }
      - { do: publish, subject: lab.interest, count: 4 }
      - { do: pull, stream: LAB_INTEREST, consumer: audit, count: 1 }
    figures:
      - { label: LAB_INTEREST, see: stream.messages, stream: LAB_INTEREST }
    measure: [{ name: wanted, label: Kept by LAB_INTEREST with a consumer, see: stream.messages, stream: LAB_INTEREST }]

  - kind: results
    id: results
    title: What you measured
    text: |
      The work queue held {{after}} after six acks: the first ack removes a message. `LAB_INTEREST` held {{wanted}} of 4 once it
      had a consumer: it removes a message when every consumer has acked it.

      Retention does not decide who can read. It decides what an ack removes. You cannot change a stream to or from work queue
      retention later.
    rows:
      - { value: after, prediction: guess-ack }
      - { value: wanted }
