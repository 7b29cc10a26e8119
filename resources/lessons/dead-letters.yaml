# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: dead-letters
title: max_deliver and dead letters
summary: What happens to a message that always fails
chapter: { number: 3, title: Consumers and delivery }
order: 30
goal: |
  A consumer may deliver a message three times. You let it fail three times. Where is the message then, and who learns of it?
minutes: 8
nodes: 1
requires: [acks]
sees:
  - { icon: message, text: three deliveries of one message }
  - { icon: loss, text: what becomes of a job that always fails }
  - { icon: check, text: what the server reports }
changes:
  streams: [LAB_TASKS]
setUp:
  - { do: stream.create, stream: LAB_TASKS, subjects: [lab.tasks], replicas: 1, retention: workqueue }
  - { do: consumer.create, stream: LAB_TASKS, consumer: worker, ack_wait: 2s, max_deliver: 3 }
  - { do: publish, subject: lab.tasks, count: 1, body: 'a task that always fails' }
steps:
  - kind: explain
    id: task
    title: One task, three attempts
    text: |
      `LAB_TASKS` is a work queue with one task. Its consumer `worker` has `max_deliver: 3` and an ack wait of 2 s.
    point: consumers.list

  - kind: predict
    id: guess
    title: After the third attempt
    question: All three attempts fail. Where is the message then?
    choices:
      - { id: gone, text: 'Nowhere: it is removed from the stream' }
      - {
          id: dlq,
          text: In the dead letter queue of the consumer,
          because: 'NATS has no dead letter queue. The server sends one advisory to those who listen at that moment.',
        }
      - {
          id: stays,
          text: 'Still in the stream, but no worker gets it',
          right: true,
          because: 'The consumer skips it from now on. In a work queue it stays until you or a limit removes it.',
        }

  - kind: do
    id: fail
    title: Fail three times
    text: |
      Pull the task and answer **nak**, three times. Then pull once more: nothing comes, because the consumer has given the task
      up.
    point: consumers.byHand
    until: { see: consumer.gaveUp, stream: LAB_TASKS, consumer: worker, atLeast: 1 }
    waits: Waiting for 3 naks, and for one more pull
    forMe:
      - { do: pull, stream: LAB_TASKS, consumer: worker, count: 1, answer: nak }
      - { do: pull, stream: LAB_TASKS, consumer: worker, count: 1, answer: nak }
      - { do: pull, stream: LAB_TASKS, consumer: worker, count: 1, answer: nak }
      - { do: pull, stream: LAB_TASKS, consumer: worker, count: 1, answer: none, fewer: true }
    figures:
      - { label: Attempt, see: delivery.attempt, stream: LAB_TASKS, consumer: worker }
      - { label: Given up, see: consumer.gaveUp, stream: LAB_TASKS, consumer: worker }
    measure:
      - { name: attempts, label: Attempts, see: delivery.attempt, stream: LAB_TASKS, consumer: worker }
      - { name: gave-up, label: Given up by the consumer, see: consumer.gaveUp, stream: LAB_TASKS, consumer: worker }

  - kind: check
    id: looks
    title: What it looks like
    text: |
      Nothing waits to be delivered, nothing is in flight: the consumer looks idle. The stream still holds the task.
    point: consumers.list
    until:
      all:
        - { see: consumer.pending, stream: LAB_TASKS, consumer: worker, is: 0 }
        - { see: consumer.inFlight, stream: LAB_TASKS, consumer: worker, is: 0 }
        - { see: stream.messages, stream: LAB_TASKS, is: 1 }
    waits: Waiting for the counts of the consumer and the stream
    measure:
      - { name: pending, label: Not yet delivered, see: consumer.pending, stream: LAB_TASKS, consumer: worker }
      - { name: in-flight, label: In flight, see: consumer.inFlight, stream: LAB_TASKS, consumer: worker }
      - { name: kept, label: Messages in the stream, see: stream.messages, stream: LAB_TASKS }

  - kind: results
    id: results
    title: What you measured
    text: |
      After {{attempts}} attempts the consumer shows {{pending}} to deliver and {{in-flight}} in flight, and the stream holds
      {{kept}}. If you monitor only pending messages, you do not see the problem.

      The server reported it once, with an advisory on `$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES`. A stream on that subject
      keeps these advisories, and Jetlab shows them as dead letters.
    rows:
      - { value: attempts }
      - { value: kept, prediction: guess }
      - { value: pending }
