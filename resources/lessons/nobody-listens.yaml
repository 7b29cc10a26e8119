# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: nobody-listens
title: Nobody listens
summary: Publish with and without a listener, and count what arrives
chapter: { number: 1, title: Subjects and core NATS }
order: 10
goal: |
  You publish with core NATS: first without a listener, then with one, then with two. Which messages arrive?
minutes: 6
nodes: 1
sees:
  - { icon: loss, text: what becomes of a message that nobody listens to }
  - { icon: people, text: what two listeners on one subject get }
  - { icon: check, text: what the publisher learns in both cases }
changes: {}
steps:
  - kind: explain
    id: subject
    title: A message has a subject, not an address
    text: |
      A publisher names a **subject**, such as `lab.news`. It does not know who listens. Subscribers name the subjects that
      they want. The servers bring both together.
    point: rail.live

  - kind: predict
    id: guess
    title: What happens to a message without a listener
    question: You publish 5 messages to lab.news while nobody listens. A listener comes a second later. What does it get?
    choices:
      - {
          id: none,
          text: No message,
          right: true,
          because: 'Core NATS keeps no message. It delivers to those who listen at the moment of publishing.',
        }
      - { id: last, text: The last message }
      - {
          id: all,
          text: All 5 messages,
          because: 'Servers buffer only for clients that are connected and slow. Keeping messages is what a stream is for.',
        }

  - kind: do
    id: alone
    title: Publish while nobody listens
    text: |
      Publish 5 messages to `lab.news` with **Core**, which waits for no ack.
    point: publish
    until: { see: published, subject: lab.news, atLeast: 5 }
    waits: Waiting for 5 messages on lab.news
    forMe: [{ do: publish, subject: lab.news, count: 5, how: core }]
    measure: [{ name: alone, label: Published while nobody listened, see: published, subject: lab.news }]

  - kind: do
    id: listen
    title: Now listen
    text: |
      Listen to `lab.news`. Do the 5 messages arrive?
    point: live.listen
    until: { see: listeners, subject: lab.news, atLeast: 1 }
    waits: Waiting for a listener on lab.news
    forMe: [{ do: listen, subject: lab.news }]
    measure: [{ name: late, label: 'First messages that the listener heard', see: heard, subject: lab.news }]
    enter: []

  - kind: do
    id: again
    title: Publish again
    text: |
      Publish 5 more messages to `lab.news`. Now somebody listens.
    point: publish
    until: { all: [{ see: published, subject: lab.news, atLeast: 5 }, { see: heard, subject: lab.news, atLeast: 5 }] }
    waits: Waiting for 5 more messages on lab.news
    forMe: [{ do: publish, subject: lab.news, count: 5, how: core }]
    measure: [{ name: heard, label: Heard by the listener, see: heard, subject: lab.news }]

  - kind: predict
    id: two
    enter: []
    title: Two listeners
    question: A second listener joins on the same subject. You publish 5 more. How many messages do the two get in all?
    number: { unit: messages, min: 0, max: 20, near: both, within: 0 }

  - kind: do
    id: second
    title: Listen twice, publish once more
    text: |
      Add a second listener on `lab.news`, then publish 5 messages.
    point: live.listen
    until:
      {
        all:
          [
            { see: listeners, subject: lab.news, atLeast: 2 },
            { see: published, subject: lab.news, atLeast: 5 },
            { see: heard, subject: lab.news, atLeast: 10 },
          ],
      }
    waits: Waiting for a second listener, and then for 5 messages on lab.news
    forMe:
      - { do: silence }
      - { do: listen, subject: lab.news, members: 2 }
      - { do: publish, subject: lab.news, count: 5, how: core }
    measure: [{ name: both, label: Heard by both together, see: heard, subject: lab.news }]

  - kind: results
    id: results
    title: What you measured
    text: |
      {{alone}} were published without an error, and the listener that came afterwards heard {{late}}. The publisher does not know
      this: nobody answers a core publish.

      With a listener, {{heard}} arrived. Two listeners without a queue group get a copy **each**: {{both}} for 5 published.
    rows:
      - { value: late, prediction: guess }
      - { value: heard }
      - { value: both, prediction: two }
