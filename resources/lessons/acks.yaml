# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: acks
title: Ack, nak, in progress, term
summary: 'Four answers and no answer: when is a message redelivered'
chapter: { number: 3, title: Consumers and delivery }
order: 20
goal: |
  With explicit acks the server expects an answer to each delivery. You try every answer, and no answer. When is the message
  redelivered?
minutes: 10
nodes: 1
programs: optional
requires: [durable-ephemeral]
sees:
  - { icon: clock, text: how soon the server redelivers a message without an answer }
  - { icon: message, text: what each answer does to the message }
changes:
  streams: [LAB_WORK, LAB_ORDERS, LAB_INVOICES]
setUp:
  - { do: stream.create, stream: LAB_WORK, subjects: [lab.work], replicas: 1 }
  - { do: consumer.create, stream: LAB_WORK, consumer: worker, ack_wait: 3s }
  - { do: publish, subject: lab.work, count: 4 }
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders.>], replicas: 1 }
  - { do: stream.create, stream: LAB_INVOICES, subjects: [lab.invoices.>], replicas: 1 }
  - { do: consumer.create, stream: LAB_ORDERS, consumer: billing, ack_wait: 3s }
steps:
  - kind: explain
    id: answers
    title: Five ways to answer
    text: |
      The consumer `worker` has an **ack wait** of 3 s. A client has five ways to answer a delivery:

      - **ack**: the work is done
      - **nak**: the work has failed
      - **in progress**: the work still goes on
      - **term**: the client gives the message up
      - no answer
    point: consumers.byHand

  - kind: predict
    id: guess-silent
    title: No answer
    question: A message is delivered, and the client does not answer. It keeps asking for messages. After how many seconds is this one redelivered?
    number: { unit: s, min: 0, max: 60, near: silent, within: 1.5 }

  - kind: do
    id: silent
    title: Do not answer
    text: |
      Pull one message and do not answer. Then pull more messages, one at a time and without answering, until the first one comes
      again.
    point: consumers.byHand
    until:
      {
        all:
          [
            { see: delivery.attempt, stream: LAB_WORK, consumer: worker, atLeast: 2 },
            { see: delivery.again, stream: LAB_WORK, consumer: worker, atLeast: 1000 },
          ],
      }
    waits: Waiting for the first message to come again
    forMe:
      - { do: pull, stream: LAB_WORK, consumer: worker, count: 1, answer: none }
      - { do: wait, until: { see: consumer.inFlight, stream: LAB_WORK, consumer: worker, atLeast: 1 } }
      - { do: pull, stream: LAB_WORK, consumer: worker, count: 3, answer: ack }
      - { do: pull, stream: LAB_WORK, consumer: worker, count: 1, answer: none }
    figures:
      - { label: In flight, see: consumer.inFlight, stream: LAB_WORK, consumer: worker }
      - { label: Attempt, see: delivery.attempt, stream: LAB_WORK, consumer: worker }
    measure:
      - {
          name: silent,
          label: Time until redelivery without an answer,
          see: delivery.again,
          stream: LAB_WORK,
          consumer: worker,
        }
      - { name: silent-attempt, label: Attempt, see: delivery.attempt, stream: LAB_WORK, consumer: worker }

  - kind: predict
    id: guess-nak
    title: Nak
    question: Now you answer nak, without a delay. When is the message redelivered?
    choices:
      - {
          id: at-once,
          text: At once,
          right: true,
          because: 'After a nak without a delay the server redelivers the message to the next client that asks. Ack wait and backoff do not apply. A nak can also name a delay.',
        }
      - { id: wait, text: After the ack wait of 3 s }
      - { id: never, text: Never, because: 'That is term.' }

  - kind: do
    id: nak
    title: Answer nak
    text: |
      Pull a message, answer **nak**, and pull once more.
    point: consumers.byHand
    until:
      all:
        - { see: delivery.answered, stream: LAB_WORK, consumer: worker, answer: nak, atLeast: 1 }
        - { see: delivery.afterNak, stream: LAB_WORK, consumer: worker, atLeast: 0 }
    waits: Waiting for a nak, and for the next delivery
    forMe:
      - { do: pull, stream: LAB_WORK, consumer: worker, count: 1, answer: nak }
      - { do: pull, stream: LAB_WORK, consumer: worker, count: 1, answer: none }
    figures:
      - { label: Attempt, see: delivery.attempt, stream: LAB_WORK, consumer: worker }
    measure:
      - { name: nak, label: From nak to the next delivery, see: delivery.afterNak, stream: LAB_WORK, consumer: worker }

  - kind: do
    id: progress
    title: Say that you are still working
    text: |
      Answer **nak** and pull again, so that the ack wait of 3 s starts now. Then answer **in progress** every 2 s, at least
      twice. Each time the ack wait starts again, so you keep the message for longer than 3 s.
    point: consumers.byHand
    until:
      all:
        - { see: delivery.answered, stream: LAB_WORK, consumer: worker, answer: progress, atLeast: 2 }
        - { see: delivery.age, stream: LAB_WORK, consumer: worker, atLeast: 4000 }
        - { see: consumer.inFlight, stream: LAB_WORK, consumer: worker, atLeast: 1 }
    waits: Waiting for 2 answers “in progress”, and for a message held for 4 s
    forMe:
      - { do: answer, stream: LAB_WORK, consumer: worker, answer: nak }
      - { do: pull, stream: LAB_WORK, consumer: worker, count: 1, answer: none }
      - { do: pause, for: 2s }
      - { do: answer, stream: LAB_WORK, consumer: worker, answer: progress }
      - { do: pause, for: 2s }
      - { do: answer, stream: LAB_WORK, consumer: worker, answer: progress }
    figures:
      - { label: Attempt, see: delivery.attempt, stream: LAB_WORK, consumer: worker }
      - { label: Held since its delivery, see: delivery.age, stream: LAB_WORK, consumer: worker }
    measure:
      - { name: held, label: Held without a redelivery, see: delivery.age, stream: LAB_WORK, consumer: worker }

  - kind: do
    id: term
    title: Give it up
    text: |
      Answer the same message with **term**. It is not acked, and the server does not redeliver it.
    point: consumers.byHand
    until:
      all:
        - { see: consumer.termed, stream: LAB_WORK, consumer: worker, atLeast: 1 }
        - { see: consumer.inFlight, stream: LAB_WORK, consumer: worker, is: 0 }
    waits: Waiting for a term, with no message left in flight
    forMe:
      - { do: answer, stream: LAB_WORK, consumer: worker, answer: term }
    figures:
      - { label: In flight, see: consumer.inFlight, stream: LAB_WORK, consumer: worker }
      - { label: Terminated, see: consumer.termed, stream: LAB_WORK, consumer: worker }
    measure:
      - { name: termed, label: Terminated messages, see: consumer.termed, stream: LAB_WORK, consumer: worker }
      - { name: kept, label: Messages in the stream afterwards, see: stream.messages, stream: LAB_WORK }
      - { name: deliveries, label: Deliveries in all, see: consumer.deliveries, stream: LAB_WORK, consumer: worker }

  - kind: do
    id: program
    title: The same in a program
    text: |
      Let Jetlab start the program `careful-worker`, publish one order, and drop its first delivery on the way.
    screen: cluster.programs
    until: { see: program.acked, program: careful-worker, atLeast: 1 }
    waits: Waiting for careful-worker to ack the order
    forMe:
      - { do: program.start, program: careful-worker }
      - { do: situation, situation: delivery-lost, program: careful-worker, publish: lab.orders.new }

  - kind: explain
    id: trace
    title: The ack wait in a trace
    text: |
      This is the trace of the order. The first delivery got no answer. The server cannot tell a lost delivery from a slow worker, so it
      waited out the ack wait, and delivered the order again.
    point: live.trace
    figures: [{ label: Orders in flight, see: consumer.inFlight, stream: LAB_ORDERS, consumer: billing }]

  - kind: results
    id: results
    title: What you measured
    text: |
      Without an answer the message was redelivered after the ack wait ({{silent}}), after a nak in {{nak}}, after a term never. With **in
      progress** one client held it for {{held}}, longer than the ack wait. Four messages took {{deliveries}} in all.

      The stream still holds {{kept}}: with limits retention a term only moves the consumer forward. A worker that needs longer
      than the ack wait must answer **in progress**. Otherwise the same job is done twice.
    rows:
      - { value: silent, prediction: guess-silent }
      - { value: nak, prediction: guess-nak }
      - { value: held }
      - { value: deliveries }
      - { value: kept }
