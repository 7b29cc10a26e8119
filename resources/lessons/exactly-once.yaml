# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: exactly-once
title: What exactly once is, and is not
summary: 'One invoice, one message id, one crash: how often is it stored, delivered and sent'
chapter: { number: 3, title: Consumers and delivery }
order: 70
goal: |
  "Exactly once" can mean stored once, delivered once or done once. You publish an invoice twice with the same id, let the worker fail once,
  and count all three.
minutes: 7
nodes: 3
requires: [dedup, acks]
sees:
  - { icon: storage, text: how often the message is stored }
  - { icon: message, text: how often it is delivered }
  - { icon: check, text: how often its effect happens }
changes: { streams: [LAB_BILL], buckets: [LAB_SENT] }
setUp:
  - { do: stream.create, stream: LAB_BILL, subjects: [lab.bill], replicas: 1 }
  - { do: consumer.create, stream: LAB_BILL, consumer: sender, ack_wait: 2s }
  - { do: bucket.create, bucket: LAB_SENT, replicas: 1 }
steps:
  - kind: predict
    id: guess-delivered
    title: Count the deliveries
    question: An invoice is published twice with the id bill-7. The worker fails once before its ack. How often does the consumer deliver it?
    number: { unit: times, min: 0, max: 10, near: delivered, within: 0 }
  - kind: do
    id: deliver
    title: Publish twice, fail once
    text: |
      Publish to `lab.bill` twice with the message id `bill-7`. Pull it by the consumer `sender` without an answer. Wait two seconds, pull again
      and ack.
    point: consumers.byHand
    until:
      all:
        - { see: published.acked, subject: lab.bill, atLeast: 2 }
        - { see: delivery.attempt, stream: LAB_BILL, consumer: sender, atLeast: 2 }
    waits: Waiting for 2 publishes of bill-7, a pull without an answer, and another pull
    forMe:
      - { do: publish, subject: lab.bill, id: bill-7 }
      - { do: publish, subject: lab.bill, id: bill-7 }
      - { do: pull, stream: LAB_BILL, consumer: sender, answer: none }
      - { do: pull, stream: LAB_BILL, consumer: sender, answer: double-ack }
    measure:
      - { name: stored, label: Stored, see: stream.messages, stream: LAB_BILL }
      - { name: delivered, label: Delivered, see: delivery.attempt, stream: LAB_BILL, consumer: sender }
  - kind: predict
    id: guess-done
    enter: []
    title: Count the invoices
    question: Before it sends an invoice, the worker creates the key bill-7 in LAB_SENT. If the key exists, it sends nothing. How many invoices are sent?
    choices:
      - {
          id: one,
          text: One,
          right: true,
          because: 'The second write is refused, so the worker knows that the work is done.',
        }
      - { id: two, text: Two }
  - kind: do
    id: effect
    title: Write before you send
    text: |
      In the bucket `LAB_SENT`, create the key `bill-7`. Then try to create it again, as the second delivery would.
    point: kv.list
    until:
      all:
        - { see: key.revisions, bucket: LAB_SENT, key: bill-7, atLeast: 1 }
        - { see: bucket.conflicts, bucket: LAB_SENT, atLeast: 1 }
    waits: Waiting for two attempts to create the key bill-7
    forMe:
      - { do: key.put, bucket: LAB_SENT, key: bill-7, value: sent, only: absent }
      - { do: key.put, bucket: LAB_SENT, key: bill-7, value: sent, only: absent, refused: true }
    measure: [{ name: done, label: Invoices sent, see: key.revisions, bucket: LAB_SENT, key: bill-7 }]
  - kind: results
    id: results
    title: What you measured
    text: |
      | Exactly once | Measured | Who makes it so |
      |---|---|---|
      | stored | {{stored}} | the stream, within its duplicate window |
      | delivered | {{delivered}} | nobody, because any worker can fail |
      | done | {{done}} | your code, where the effect happens |

      **One gap is left.** If the worker dies after it created the key and before it sent the invoice, nobody sends it. The gap closes
      only if the system that sends invoices refuses an id that it knows. Then the worker may ask it again.

      With a confirmed ack (`double-ack`) the worker notices that an ack was lost. This makes second deliveries rarer, but not impossible.
    rows:
      - { value: stored }
      - { value: delivered, prediction: guess-delivered }
      - { value: done, prediction: guess-done }
