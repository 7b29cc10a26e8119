# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: group-or-consumer
title: A queue group or a consumer
summary: Both share work among workers. What happens while the workers are away
chapter: { number: 3, title: Consumers and delivery }
order: 50
goal: |
  A queue group and a consumer both give each message to one of several workers. You send the workers away for a moment, and
  publish ten jobs. How many do they get when they are back?
minutes: 6
nodes: 3
requires: [queue-groups, durable-ephemeral]
sees:
  - { icon: people, text: the same workers with core NATS and with a stream }
  - { icon: loss, text: what they find when they come back }
changes: { streams: [LAB_WORK] }
setUp:
  - { do: stream.create, stream: LAB_WORK, subjects: [lab.work], replicas: 1 }
  - { do: consumer.create, stream: LAB_WORK, consumer: workers }
steps:
  - kind: predict
    id: guess-group
    title: The queue group is away
    question: The workers of a queue group restart. Meanwhile 10 jobs are published to lab.jobs. How many of them do they get afterwards?
    number: { unit: messages, min: 0, max: 10, near: group, within: 0 }
  - kind: do
    id: core
    title: Publish first, then listen
    text: |
      Publish 10 messages to `lab.jobs` with **Core**. Then listen with 3 members of the queue group `jobs`.
    point: live.listen
    until:
      all:
        - { see: published, subject: lab.jobs, atLeast: 10 }
        - { see: queue.members, subject: lab.jobs, group: jobs, is: 3 }
    waits: Waiting for 10 messages on lab.jobs, and then for 3 members of the group jobs
    forMe:
      - { do: publish, subject: lab.jobs, count: 10, how: core }
      - { do: listen, subject: lab.jobs, members: 3, queue: jobs }
    measure:
      [{ name: group, label: Jobs that the queue group got, see: queue.received, subject: lab.jobs, group: jobs }]
  - kind: predict
    id: guess-consumer
    enter: []
    title: The workers of a consumer are away
    question: The same with a stream and its consumer workers. How many of 10 jobs do they get?
    choices:
      - {
          id: all,
          text: All 10,
          right: true,
          because: 'The consumer remembers what is delivered and acked. It needs no worker for that.',
        }
      - { id: none, text: None }
  - kind: do
    id: stream
    title: Publish, then pull
    text: Publish 10 messages to `lab.work` and wait for their acks. Then pull 10 by the consumer `workers`, and ack them.
    point: consumers.byHand
    until:
      all:
        - { see: published.acked, subject: lab.work, atLeast: 10 }
        - { see: consumer.ackFloor, stream: LAB_WORK, consumer: workers, atLeast: 10 }
    waits: Waiting for 10 messages on lab.work, and for a pull with acks
    forMe:
      - { do: publish, subject: lab.work, count: 10 }
      - { do: pull, stream: LAB_WORK, consumer: workers, count: 10 }
    measure:
      - {
          name: consumer,
          label: Jobs that the consumer delivered,
          see: consumer.deliveries,
          stream: LAB_WORK,
          consumer: workers,
        }
  - kind: results
    id: results
    title: What you measured
    text: |
      | | Queue group | Consumer |
      |---|---|---|
      | Jobs after the break | {{group}} | {{consumer}} |
      | Who creates it | the workers, when they subscribe | you, on a stream |
      | A worker dies with a job | the job is gone | another worker gets it |
      | Cost | nothing is stored | a stream, and an ack for each job |

      Use a queue group for requests, whose sender waits and can ask again. Use a consumer for work that must be done.
    rows:
      - { value: group, prediction: guess-group }
      - { value: consumer, prediction: guess-consumer }
