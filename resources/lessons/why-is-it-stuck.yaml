# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: why-is-it-stuck
title: Why is it stuck?
summary: 'Three consumers get nothing, each for another reason'
chapter: { number: 6, title: Troubleshooting }
order: 10
goal: |
  A shop has five messages in its stream, and three consumers that get none of them. You find the cause of each with the diagnosis,
  correct it, and see the messages move.
minutes: 10
nodes: 1
requires: [acks]
sees:
  - { icon: fault, text: 'one symptom, three causes' }
  - { icon: check, text: what to look at before you change anything }
changes:
  streams: [LAB_SHOP]
setUp:
  - { do: stream.create, stream: LAB_SHOP, subjects: [lab.shop.*], replicas: 1 }
  - { do: consumer.create, stream: LAB_SHOP, consumer: billing }
  - { do: consumer.pause, stream: LAB_SHOP, consumer: billing }
  - { do: consumer.create, stream: LAB_SHOP, consumer: mail, max_ack_pending: 1, ack_wait: 2m }
  - { do: consumer.create, stream: LAB_SHOP, consumer: shipping, filter: lab.shop.payed }
  - { do: publish, subject: lab.shop.ordered, count: 3, body: 'order {{n}}' }
  - { do: publish, subject: lab.shop.paid, count: 2, body: 'payment {{n}}' }
  - { do: pull, stream: LAB_SHOP, consumer: mail, count: 1, answer: none }
steps:
  - kind: explain
    id: symptom
    title: Nothing arrives
    text: |
      `LAB_SHOP` has five messages. The workers of `billing`, `mail` and `shipping` all report the same: a request for messages ends
      without one. A client cannot see more than that. The server can.

      Open a consumer and press **Diagnose**, or run `jetlab why LAB_SHOP/billing`. Its first three lines are the cause, its
      effect and what to do. The workers are stopped now, so a further finding may say that no client asks for messages.

      The checks of the whole cluster (Monitor > Health, `jetlab audit`) name a consumer only when it is far behind. Here few messages wait, and the
      servers are healthy.
    point: consumers.list

  - kind: predict
    id: why-billing
    title: The first cause
    question: Diagnose billing. Why does it get nothing?
    point: consumer.actions
    figures:
      - { label: Not yet delivered, see: consumer.pending, stream: LAB_SHOP, consumer: billing }
      - { label: Without an ack, see: consumer.inFlight, stream: LAB_SHOP, consumer: billing }
    choices:
      - { id: held, text: A message without an ack holds up the others }
      - { id: filter, text: Its filter matches no message }
      - {
          id: paused,
          text: Somebody paused it,
          right: true,
          because: 'A paused consumer keeps its place and delivers nothing until the pause ends.',
        }
      - { id: empty, text: The stream is empty, because: 'The stream has five messages.' }

  - kind: do
    id: billing
    title: Let billing go on
    text: |
      Resume `billing`. All five messages then wait for its workers.
    point: consumer.actions
    until: { see: consumer.paused, stream: LAB_SHOP, consumer: billing, is: false }
    waits: Waiting for billing to be resumed
    forMe:
      - { do: consumer.resume, stream: LAB_SHOP, consumer: billing }
    figures:
      - { label: Paused, see: consumer.paused, stream: LAB_SHOP, consumer: billing }
    measure:
      - { name: for-billing, label: Messages for billing, see: consumer.pending, stream: LAB_SHOP, consumer: billing }

  - kind: predict
    id: why-mail
    title: The second cause
    question: Diagnose mail. Why does it get nothing?
    point: consumer.actions
    figures:
      - { label: Not yet delivered, see: consumer.pending, stream: LAB_SHOP, consumer: mail }
      - { label: Without an ack, see: consumer.inFlight, stream: LAB_SHOP, consumer: mail }
    choices:
      - {
          id: held,
          text: A message without an ack holds up the others,
          right: true,
          because: 'max_ack_pending is 1, and a worker has one message that it never acked.',
        }
      - { id: filter, text: Its filter matches no message }
      - { id: paused, text: Somebody paused it }
      - { id: empty, text: The stream is empty, because: 'The stream has five messages.' }

  - kind: do
    id: mail
    title: Let mail go on
    text: |
      Edit `mail` and raise `max_ack_pending`, so that one message cannot hold up all others. Then pull messages under **Receive**
      until the second one comes.
    point: consumer.actions
    until: { see: consumer.delivered, stream: LAB_SHOP, consumer: mail, atLeast: 2 }
    waits: Waiting for mail to deliver its second message
    forMe:
      - { do: answer, stream: LAB_SHOP, consumer: mail, answer: ack }
      - { do: pull, stream: LAB_SHOP, consumer: mail, count: 1, answer: ack }
    figures:
      - { label: Without an ack, see: consumer.inFlight, stream: LAB_SHOP, consumer: mail }
      - { label: Last delivered message, see: consumer.delivered, stream: LAB_SHOP, consumer: mail }
    measure:
      - {
          name: at-mail,
          label: Last message delivered to mail,
          see: consumer.delivered,
          stream: LAB_SHOP,
          consumer: mail,
        }

  - kind: predict
    id: why-shipping
    title: The third cause
    question: Diagnose shipping. Why does it get nothing?
    point: consumer.actions
    figures:
      - { label: Not yet delivered, see: consumer.pending, stream: LAB_SHOP, consumer: shipping }
      - { label: Without an ack, see: consumer.inFlight, stream: LAB_SHOP, consumer: shipping }
    choices:
      - { id: held, text: A message without an ack holds up the others }
      - {
          id: filter,
          text: Its filter matches no message,
          right: true,
          because: 'The filter says payed, the subject paid. The server accepts any filter, also one that never matches.',
        }
      - { id: paused, text: Somebody paused it }
      - { id: empty, text: The stream is empty, because: 'The stream has five messages.' }

  - kind: do
    id: shipping
    title: Let shipping go on
    text: |
      Correct the filter of `shipping`: it needs `lab.shop.paid`.
    point: consumer.actions
    until:
      any:
        - { see: consumer.pending, stream: LAB_SHOP, consumer: shipping, atLeast: 1 }
        - { see: consumer.deliveries, stream: LAB_SHOP, consumer: shipping, atLeast: 1 }
    waits: Waiting for a filter of shipping that matches a message
    forMe:
      - { do: consumer.remove, stream: LAB_SHOP, consumer: shipping }
      - { do: wait, until: { see: consumer.there, stream: LAB_SHOP, consumer: shipping, is: false } }
      - { do: consumer.create, stream: LAB_SHOP, consumer: shipping, filter: lab.shop.paid }
    figures:
      - { label: Not yet delivered, see: consumer.pending, stream: LAB_SHOP, consumer: shipping }
    measure:
      - {
          name: for-shipping,
          label: Messages for shipping,
          see: consumer.pending,
          stream: LAB_SHOP,
          consumer: shipping,
        }

  - kind: results
    id: results
    title: What you found
    text: |
      The same silence had three causes: a pause, a message without an ack, and a typing error. Now {{for-billing}} messages wait for
      `billing`, `mail` has got message {{at-mail}}, and {{for-shipping}} wait for `shipping`.

      A restart of the workers would have corrected none of them. Ask the server first.
    rows:
      - { value: for-billing, prediction: why-billing }
      - { value: at-mail, prediction: why-mail }
      - { value: for-shipping, prediction: why-shipping }
