# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: queue-groups
title: Queue groups
summary: 'Three workers in one queue group, and a listener outside it: who gets what'
chapter: { number: 1, title: Subjects and core NATS }
order: 20
goal: |
  Three subscribers name the same queue group, and a fourth names none. You publish to their subject. Who gets which messages?
minutes: 6
nodes: 1
requires: [nobody-listens]
sees:
  - { icon: people, text: how many of 60 messages each worker gets }
  - { icon: message, text: what a listener outside the group hears }
changes: {}
steps:
  - kind: explain
    id: group
    title: The group is named by the subscriber
    text: |
      Nobody creates a queue group: it exists while subscribers name it. The publisher knows nothing of it.
    point: rail.live

  - kind: predict
    id: guess
    title: Three workers
    question: Three workers in the queue group jobs listen to lab.jobs. You publish 60 messages. How many does the group get in all?
    number: { unit: messages, min: 0, max: 180, near: shared, within: 0 }

  - kind: do
    id: share
    title: Publish to the group
    text: |
      Listen to `lab.jobs` with the queue group `jobs` and 3 members. Then publish 60 messages to `lab.jobs`.
    point: live.listen
    until:
      all:
        - { see: queue.members, subject: lab.jobs, group: jobs, is: 3 }
        - { see: published, subject: lab.jobs, atLeast: 60 }
        - { see: queue.received, subject: lab.jobs, group: jobs, atLeast: 60 }
    waits: Waiting for 3 members of the group jobs, and then for 60 messages on lab.jobs
    forMe:
      - { do: listen, subject: lab.jobs, members: 3, queue: jobs }
      - { do: publish, subject: lab.jobs, count: 60, how: core }
    figures:
      - { label: Received by the group, see: queue.received, subject: lab.jobs, group: jobs }
      - { label: Fewest for one worker, see: queue.least, subject: lab.jobs, group: jobs }
      - { label: Most for one worker, see: queue.most, subject: lab.jobs, group: jobs }
    measure:
      - {
          name: shared,
          label: Received by the three workers together,
          see: queue.received,
          subject: lab.jobs,
          group: jobs,
        }
      - { name: fewest, label: Fewest that one worker got, see: queue.least, subject: lab.jobs, group: jobs }
      - { name: most, label: Most that one worker got, see: queue.most, subject: lab.jobs, group: jobs }
    enter: []

  - kind: predict
    id: guess-beside
    enter: [{ do: listen, subject: lab.jobs, members: 3, queue: jobs }]
    title: A listener outside the group
    question: An auditor also listens to lab.jobs, without a queue group. You publish 60 more messages. How many does the auditor get?
    choices:
      - { id: none, text: None, because: 'A queue group shares among its members. It takes nothing from others.' }
      - { id: share, text: About 15 }
      - {
          id: all,
          text: All 60,
          right: true,
          because: 'The group counts as one subscriber. A subscriber outside it gets a copy of every message.',
        }

  - kind: do
    id: beside
    title: Listen outside the group
    text: |
      Add a listener on `lab.jobs` without a queue group, and publish 60 more messages.
    point: live.listen
    until:
      all:
        - { see: listeners, subject: lab.jobs, atLeast: 1 }
        - { see: published, subject: lab.jobs, atLeast: 60 }
        - { see: heard, subject: lab.jobs, atLeast: 60 }
    waits: Waiting for a listener without a group, and then for 60 messages on lab.jobs
    forMe:
      - { do: listen, subject: lab.jobs }
      - { do: publish, subject: lab.jobs, count: 60, how: core }
    figures:
      - { label: Heard outside the group, see: heard, subject: lab.jobs }
    measure: [{ name: beside, label: Heard by the listener outside the group, see: heard, subject: lab.jobs }]

  - kind: results
    id: results
    title: What you measured
    text: |
      The three workers got {{shared}} **together**: each message went to one of them. The least busy got
      {{fewest}}, the busiest {{most}}. The server chooses at random, so the shares differ from run to run.

      The listener outside the group heard {{beside}}. One more worker in a group adds capacity. One more listener adds a copy.
    rows:
      - { value: shared, prediction: guess }
      - { value: fewest }
      - { value: most }
      - { value: beside, prediction: guess-beside }
