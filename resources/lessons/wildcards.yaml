# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: wildcards
title: Subjects and wildcards
summary: Which subjects do *, > and lab.ord* match
chapter: { number: 1, title: Subjects and core NATS }
order: 30
goal: |
  Subjects are tokens separated by dots. You listen with three patterns, and publish to several subjects. Which messages does
  each pattern hear?
minutes: 6
nodes: 1
requires: [nobody-listens]
sees:
  - { icon: message, text: three messages and three patterns }
  - { icon: check, text: what a star at the end of a word matches }
changes: {}
steps:
  - kind: explain
    id: tokens
    title: Tokens
    text: |
      `lab.orders.eu` has three **tokens**, separated by dots. A listener may use two wildcards:

      - `*`, as in `lab.*.eu`
      - `>`, only at the end, as in `lab.orders.>`
    point: live.listen

  - kind: predict
    id: guess-star
    title: One star
    question: You listen to lab.orders.* and publish to lab.orders, lab.orders.eu and lab.orders.eu.berlin. How many do you hear?
    number: { unit: messages, min: 0, max: 3, near: star, within: 0 }

  - kind: predict
    id: guess-full
    title: Full wildcard
    question: The same three messages. How many does lab.orders.> hear?
    choices:
      - { id: one, text: '1: the one with exactly one more token' }
      - {
          id: two,
          text: '2: those with at least one more token',
          right: true,
          because: '`>` stands for one or more tokens. lab.orders itself has none after it.',
        }
      - {
          id: three,
          text: '3: all that begin with lab.orders',
          because: 'lab.orders has no token where the pattern has `>`.',
        }

  - kind: do
    id: publish
    title: Listen and publish
    text: |
      Listen to `lab.orders.*` and to `lab.orders.>`. Then publish one message each to `lab.orders`, `lab.orders.eu` and
      `lab.orders.eu.berlin`.
    point: live.listen
    until:
      all:
        - { see: listeners, subject: 'lab.orders.*', atLeast: 1 }
        - { see: listeners, subject: 'lab.orders.>', atLeast: 1 }
        - { see: published, subject: lab.orders, atLeast: 1 }
        - { see: published, subject: lab.orders.eu, atLeast: 1 }
        - { see: published, subject: lab.orders.eu.berlin, atLeast: 1 }
        - { see: heard, subject: 'lab.orders.>', atLeast: 2 }
    waits: Waiting for both listeners, and then for a message on each of the 3 subjects
    forMe:
      - { do: listen, subject: 'lab.orders.*' }
      - { do: listen, subject: 'lab.orders.>' }
      - { do: publish, subject: lab.orders, how: core }
      - { do: publish, subject: lab.orders.eu, how: core }
      - { do: publish, subject: lab.orders.eu.berlin, how: core }
    figures:
      - { label: 'lab.orders.* heard', see: heard, subject: 'lab.orders.*' }
      - { label: 'lab.orders.> heard', see: heard, subject: 'lab.orders.>' }
    measure:
      - { name: star, label: 'Heard by lab.orders.*', see: heard, subject: 'lab.orders.*' }
      - { name: full, label: 'Heard by lab.orders.>', see: heard, subject: 'lab.orders.>' }

  - kind: predict
    id: guess-prefix
    enter: []
    title: A star at the end of a word
    question: You listen to lab.ord* and publish to lab.orders. Is it heard?
    choices:
      - {
          id: no,
          text: 'No: lab.ord* is a subject like any other',
          right: true,
          because: 'A star is a wildcard only where it is a whole token. Inside a token it is a normal character.',
        }
      - { id: error, text: 'No: the server refuses such a subscription' }
      - {
          id: yes,
          text: 'Yes: it matches what begins with ord',
          because: 'NATS matches whole tokens, never the beginning of a token. Here the star is a normal character.',
        }

  - kind: do
    id: prefix
    title: Listen to lab.ord*
    text: |
      Listen to `lab.ord*`, and publish one message to `lab.orders` and one to `lab.ord*` itself.
    point: live.listen
    until:
      all:
        - { see: listeners, subject: 'lab.ord*', atLeast: 1 }
        - { see: published, subject: lab.orders, atLeast: 1 }
        - { see: heard, subject: 'lab.ord*', atLeast: 1 }
    waits: Waiting for the listener, and then for a message on lab.orders and on lab.ord*
    forMe:
      - { do: silence }
      - { do: listen, subject: 'lab.ord*' }
      - { do: publish, subject: lab.orders, how: core }
      - { do: publish, subject: 'lab.ord*', how: core }
    measure: [{ name: prefix, label: 'Heard by lab.ord*, of 2 messages', see: heard, subject: 'lab.ord*' }]

  - kind: results
    id: results
    title: What you measured
    text: |
      Of three messages `lab.orders.*` heard {{star}} and `lab.orders.>` heard {{full}}. `*` stands for **exactly one**
      token, `>` for **one or more**. The servers compare whole tokens, never parts of a token.

      `lab.ord*` heard {{prefix}} of 2: the one that was published to exactly this subject. Design your subjects so that related
      messages begin with the same tokens.
    rows:
      - { value: star, prediction: guess-star }
      - { value: full, prediction: guess-full }
      - { value: prefix, prediction: guess-prefix }
