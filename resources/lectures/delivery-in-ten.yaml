# yaml-language-server: $schema=../schemas/lecture.schema.json
jetlab: lecture
version: 1
id: delivery-in-ten
title: Delivery guarantees, in ten minutes
summary: 'A message is lost, comes twice, and at last has its effect once'
order: 21
changes:
  streams: [LAB_PAY]
  buckets: [LAB_LEDGER]
nodes: 3
lab:
  - { do: stream.create, stream: LAB_PAY, subjects: [lab.pay], replicas: 3 }

scenes:
  - id: at-most-once
    title: Nobody was listening
    minutes: 2
    lab: []
    shows: { screen: live }
    text: |
      Core NATS stores nothing. Five messages are published, and then a listener begins.
    figures:
      - { label: The listener has got, see: heard, subject: lab.news }
    question:
      ask: How many of the five does the listener get?
      number: { unit: messages, min: 0, max: 5, near: heard, within: 0 }
    act:
      do: [{ do: publish, subject: lab.news, count: 5, how: core }, { do: listen, subject: lab.news }]
    measure: [{ name: heard, label: Received, see: heard, subject: lab.news }]
    answer:
      text: This is **at most once**. It is right for a temperature, and wrong for a payment.
      values: [heard]
    notes: Ask which of their messages are worthless after a second.

  - id: message-id
    title: The publisher tries again
    minutes: 2.5
    shows: { screen: messages, stream: LAB_PAY }
    text: |
      A stream acks what it stores. An ack got lost, so the payment is sent again, with the same `Nats-Msg-Id`.
    figures:
      - { label: Acks, see: published.acked, subject: lab.pay }
      - { label: In the stream, see: stream.messages, stream: LAB_PAY }
    question:
      ask: What does the second publish get?
      choices:
        - { id: error, text: An error }
        - { id: ack, text: 'An ack, and nothing is stored', right: true }
        - { id: stored, text: 'An ack, and it is stored again' }
    act:
      do: [{ do: publish, subject: lab.pay, id: pay-1 }, { do: publish, subject: lab.pay, id: pay-1 }]
      until:
        all:
          - { see: published.acked, subject: lab.pay, is: 2 }
          - { see: stream.messages, stream: LAB_PAY, atLeast: 1 }
    measure: [{ name: once, label: Stored, see: stream.messages, stream: LAB_PAY }]
    answer:
      text: The stream remembers the id, for two minutes by default. Without an id it would have both.
      values: [once]
    notes: No ack does not mean "no". It means "I do not know". The id must come from the payment, not from the attempt.

  - id: worker-dies
    title: The worker dies before its ack
    minutes: 2.5
    lab:
      - { do: stream.create, stream: LAB_PAY, subjects: [lab.pay], replicas: 3 }
      - { do: consumer.create, stream: LAB_PAY, consumer: worker, ack_wait: 2s }
      - { do: publish, subject: lab.pay, body: send an invoice }
    shows: { screen: consumers, stream: LAB_PAY }
    text: |
      A worker takes the payment, sends the invoice, and dies before it can ack.
    figures:
      - { label: In the stream, see: stream.messages, stream: LAB_PAY }
      - { label: Given to workers, see: consumer.deliveries, stream: LAB_PAY, consumer: worker }
    question:
      ask: What happens to the payment?
      choices:
        - { id: gone, text: It is done }
        - { id: again, text: Another worker gets it too, right: true }
        - { id: stuck, text: It waits until somebody looks }
    act:
      do:
        - { do: pull, stream: LAB_PAY, consumer: worker, answer: none }
        - { do: pull, stream: LAB_PAY, consumer: worker, answer: ack }
    measure:
      - { name: attempt, label: Delivery number, see: delivery.attempt, stream: LAB_PAY, consumer: worker }
      - { name: again, label: It came again after, see: delivery.again, stream: LAB_PAY, consumer: worker }
    answer:
      text: This is **at least once**. The server knows only that no ack came, so the customer has two invoices.
      values: [again]
    notes: If the worker acked first and worked then, a crash would lose the invoice. There is no third order of the two.

  - id: effect
    title: Exactly once is an effect
    minutes: 2
    lab: [{ do: bucket.create, bucket: LAB_LEDGER }]
    shows: { screen: keys, bucket: LAB_LEDGER }
    text: |
      The payment comes twice again. Now the worker writes `invoice-7` **only if that key does not exist**.
    figures:
      - { label: Written, see: key.revisions, bucket: LAB_LEDGER, key: invoice-7 }
      - { label: Refused, see: bucket.conflicts, bucket: LAB_LEDGER }
    question:
      ask: How many invoices are written?
      number: { unit: times, min: 0, max: 5, near: written, within: 0 }
    act:
      do:
        - { do: key.put, bucket: LAB_LEDGER, key: invoice-7, value: sent, only: absent }
        - { do: key.put, bucket: LAB_LEDGER, key: invoice-7, value: sent, only: absent, refused: true }
      until: { see: key.revisions, bucket: LAB_LEDGER, key: invoice-7, atLeast: 1 }
    measure: [{ name: written, label: Written, see: key.revisions, bucket: LAB_LEDGER, key: invoice-7 }]
    answer:
      text: The message came twice, and its effect happened once. No broker can promise this alone.
      values: [written]
    notes: This works where the check and the effect are one write. An e-mail that leaves through another system is not.

  - id: remember
    title: What to remember
    minutes: 1
    lab: []
    text: |
      | Promise | Measured |
      |---|---|
      | At most once | {{heard}} of 5 |
      | With an id | {{once}} stored |
      | At least once | delivery {{attempt}} |
      | Effect once | {{written}} written |
    notes: Let each person choose one flow of their own system, and say which promise it needs.
