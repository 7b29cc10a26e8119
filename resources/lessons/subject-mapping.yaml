# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: subject-mapping
title: A subject with another name
summary: 'Map a subject to another one: for a new name, and to try a new version'
chapter: { number: 1, title: Subjects and core NATS }
order: 50
goal: |
  You map a subject to a new name, and then a tenth of its messages to a new version. Who hears the messages, and how many?
minutes: 7
nodes: 3
requires: [wildcards]
sees:
  - { icon: message, text: who hears a mapped message }
  - { icon: people, text: how ten percent look in a real count }
changes: { mappings: [lab.pay] }
steps:
  - kind: predict
    id: guess-both
    title: The old name
    question: lab.pay is mapped to lab.pay-v2. Somebody publishes to lab.pay. Who hears it?
    choices:
      - id: old
        text: Only those who listen to lab.pay
      - id: new
        text: Only those who listen to lab.pay-v2
        right: true
        because: 'A mapping replaces the subject before the message is delivered. It makes no copy.'
      - id: both
        text: Those who listen to either subject
        because: 'To keep the old subject as well, it must be one of the targets of the mapping.'
  - kind: do
    id: map
    title: Map and publish
    text: |
      Listen to `lab.pay` and to `lab.pay-v2`. Add the mapping `lab.pay` to `lab.pay-v2` to a design and apply it. Then publish 10 messages to
      `lab.pay`, without asking for an ack.
    point: rail.designer
    until:
      { all: [{ see: published, subject: lab.pay, atLeast: 10 }, { see: heard, subject: lab.pay-v2, atLeast: 10 }] }
    waits: Waiting for both listeners and the mapping, and then for 10 messages on lab.pay
    forMe:
      - { do: listen, subject: lab.pay }
      - { do: listen, subject: lab.pay-v2 }
      - { do: subject.map, subject: lab.pay, to: [{ subject: lab.pay-v2 }] }
      - { do: publish, subject: lab.pay, count: 10, how: core }
    measure:
      - { name: old, label: Heard on lab.pay, see: heard, subject: lab.pay }
      - { name: new, label: Heard on lab.pay-v2, see: heard, subject: lab.pay-v2 }
  - kind: predict
    id: guess-share
    enter: []
    title: Ten percent
    question: Now 90 % go to lab.pay-v2 and 10 % to lab.pay-v3. You publish 200 messages. How many does v3 get?
    number: { unit: messages, min: 0, max: 200, near: canary, within: 5 }
  - kind: do
    id: share
    title: Try the new version with few messages
    text: |
      Change the mapping: `lab.pay-v2` with a weight of 90, `lab.pay-v3` with 10. Listen to both and publish 200 messages to `lab.pay`.
    point: rail.designer
    until:
      all:
        - { see: published, subject: lab.pay, atLeast: 200 }
        - { see: heard, subject: lab.pay-v2, atLeast: 140 }
        - { see: heard, subject: lab.pay-v3, atLeast: 1 }
    waits: Waiting for both listeners and the weights, and then for 200 messages on lab.pay
    forMe:
      - { do: silence }
      - { do: listen, subject: lab.pay-v2 }
      - { do: listen, subject: lab.pay-v3 }
      - {
          do: subject.map,
          subject: lab.pay,
          to: [{ subject: lab.pay-v2, weight: 90 }, { subject: lab.pay-v3, weight: 10 }],
        }
      - { do: publish, subject: lab.pay, count: 200, how: core }
      - { do: pause, for: 500ms }
    measure: [{ name: canary, label: Heard on lab.pay-v3, see: heard, subject: lab.pay-v3 }]
  - kind: results
    id: results
    title: What you measured
    text: |
      On the old subject {{old}} were heard, on the new one {{new}}. Neither publisher nor listener changed anything.

      Of 200 messages {{canary}} went to `lab.pay-v3`. The server chooses for each message at random. So 10 % is true of many
      messages, but not of each ten.
    rows:
      - { value: old }
      - { value: new, prediction: guess-both }
      - { value: canary, prediction: guess-share }
