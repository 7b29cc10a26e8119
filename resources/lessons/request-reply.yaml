# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: request-reply
title: Request and reply
summary: A request without a service, with one, and with three
chapter: { number: 1, title: Subjects and core NATS }
order: 40
goal: |
  A request is a message with a subject for the answer. You send it to nobody, to three services, and to three services that share
  the work.
minutes: 6
nodes: 3
requires: [nobody-listens, queue-groups]
sees:
  - { icon: clock, text: what happens to a request when no service is there }
  - { icon: people, text: how many of three services work for one answer }
changes: {}
steps:
  - kind: predict
    id: guess-nobody
    title: Nobody is there
    question: You send a request to lab.time. No service listens there. What do you get?
    choices:
      - id: error
        text: 'An error at once: no responders'
        right: true
        because: 'The server knows every subscription. If there is none, it says so immediately.'
      - id: timeout
        text: A timeout after some seconds
        because: A timeout means that somebody listens and does not answer in time.
      - id: waits
        text: 'Nothing yet: the request waits for a service'
        because: 'Core NATS keeps nothing. A stream can keep a job until a worker comes.'
  - kind: do
    id: alone
    title: Ask nobody
    text: Send a **request** to `lab.time`.
    point: publish
    until: { see: published.refused, subject: lab.time, atLeast: 1 }
    waits: Waiting for a request to lab.time
    forMe: [{ do: publish, subject: lab.time, how: request, refused: true }]
    measure: [{ name: refused, label: Requests refused at once, see: published.refused, subject: lab.time }]
  - kind: predict
    id: guess-three
    enter: []
    title: Three services
    question: Three services listen to lab.time, and each answers. You send one request. How many of them do the work?
    number: { unit: messages, min: 0, max: 10, near: worked, within: 0 }
  - kind: do
    id: three
    title: Ask three services
    text: |
      Listen to `lab.time` three times, with `noon` as the answer to requests. Then send one request.
    point: live.listen
    until:
      {
        all:
          [{ see: published.answered, subject: lab.time, atLeast: 1 }, { see: heard, subject: lab.time, atLeast: 3 }],
      }
    waits: Waiting for 3 listeners on lab.time that answer, and then for a request
    forMe:
      [{ do: listen, subject: lab.time, members: 3, answers: noon }, { do: publish, subject: lab.time, how: request }]
    measure:
      - { name: answered, label: Answers that you got, see: published.answered, subject: lab.time }
      - { name: worked, label: Services that worked for it, see: heard, subject: lab.time }
  - kind: do
    id: shared
    enter: []
    title: Let them share
    text: |
      Stop listening. Then listen with three members of the queue group `clocks`, also with an answer, and send one request.
    point: live.listen
    until:
      all:
        - { see: queue.members, subject: lab.time, group: clocks, is: 3 }
        - { see: published.answered, subject: lab.time, atLeast: 1 }
        - { see: queue.received, subject: lab.time, group: clocks, atLeast: 1 }
    waits: Waiting for 3 members of the group clocks that answer, and then for a request
    forMe:
      - { do: silence }
      - { do: listen, subject: lab.time, members: 3, queue: clocks, answers: noon }
      - { do: publish, subject: lab.time, how: request }
    measure:
      - {
          name: one,
          label: Services of the queue group that worked,
          see: queue.received,
          subject: lab.time,
          group: clocks,
        }
  - kind: results
    id: results
    title: What you measured
    text: |
      Without a service the request failed at once. With three, all {{worked}} worked, and you got {{answered}} answer: the client takes the
      first one. In a queue group {{one}} worked.

      Services belong in a queue group. A request ends with an answer, an error or a timeout. After a timeout you do not know whether the
      work was done.
    rows:
      - { value: refused, prediction: guess-nobody }
      - { value: worked, prediction: guess-three }
      - { value: answered }
      - { value: one }
