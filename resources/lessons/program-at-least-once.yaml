# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: program-at-least-once
title: At least once, seen from your program
summary: Four small programs, one lost publish and one crash. Which of them lose an order
chapter: { number: 3, title: Consumers and delivery }
order: 80
goal: |
  JetStream promises "at least once" only to programs that do their part. You trip a single message of a careless program and of a
  careful one, and count what is left.
minutes: 8
nodes: 3
requires: [acks]
sees:
  - { icon: message, text: what a publisher does without an ack }
  - { icon: fault, text: a worker that is killed in the middle of its work }
changes: { streams: [LAB_ORDERS, LAB_INVOICES] }
setUp:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders.>], replicas: 1 }
  - { do: stream.create, stream: LAB_INVOICES, subjects: [lab.invoices.>], replicas: 1 }
  - { do: consumer.create, stream: LAB_ORDERS, consumer: billing, ack_wait: 3s }
  - { do: program.start, program: ignores-refusals }
  - { do: program.start, program: careful-publisher }
steps:
  - kind: predict
    id: guess-publish
    title: A publish is lost
    question: Two programs publish orders. One logs an error and goes on, the other sends the order again. Each loses one publish. Who notices?
    choices:
      - { id: server, text: 'The stream: it asks for the missing order' }
      - id: both
        text: 'Both: no ack comes'
        right: true
        because: Both get a time-out. Only one of them acts on it.
  - kind: do
    id: lose
    title: Lose one publish of each
    text: |
      Both programs are listed below the nodes. In the menu **Trip** of each, choose **Lose the next publish**.
    point: cluster.programs
    until:
      all:
        - { see: program.lost, program: ignores-refusals, atLeast: 1 }
        - { see: program.sentAgain, program: careful-publisher, atLeast: 1 }
    waits: Waiting for a lost publish of each program
    forMe:
      - { do: situation, situation: publish-lost, program: ignores-refusals }
      - { do: situation, situation: publish-lost, program: careful-publisher }
    measure:
      - { name: careless, label: Lost without a retry, see: program.lost, program: ignores-refusals }
      - { name: careful, label: Lost with a retry, see: program.lost, program: careful-publisher }
  - kind: predict
    id: guess-crash
    enter: []
    title: A worker crashes
    question: A worker acks an order, and then writes its invoice. It is killed between the two, and starts again. How many invoices are there?
    number: { unit: messages, min: 0, max: 5, near: ack-first, within: 0 }
  - kind: do
    id: ack-first
    title: Ack, then work
    text: |
      Let Jetlab do this step. It starts the worker `ack-before-work`, publishes one order, and kills the worker while its invoice is on
      the way.
    point: cluster.programs
    until:
      all:
        - { see: program.acked, program: ack-before-work, atLeast: 1 }
        - { see: consumer.inFlight, stream: LAB_ORDERS, consumer: billing, is: 0 }
        - { see: program.running, program: ack-before-work, is: false }
    waits: Waiting for the crash of ack-before-work
    forMe:
      - { do: program.kill, program: ignores-refusals }
      - { do: program.kill, program: careful-publisher }
      - { do: stream.purge, stream: LAB_ORDERS }
      - { do: program.start, program: ack-before-work }
      - { do: situation, situation: crash, program: ack-before-work, publish: lab.orders.new }
      - { do: pause, for: 3500ms }
      - { do: program.kill, program: ack-before-work }
    measure: [{ name: ack-first, label: 'Invoices: ack, then work', see: stream.messages, stream: LAB_INVOICES }]
  - kind: explain
    id: gap
    title: Where the invoice went missing
    text: |
      This is the trace of the order. The worker acked it at once, and the trace ends there: no invoice was stored.

      For the server the order is done, so it never comes again. The gap is in the invoices, and nothing reports it.
    point: live.trace
  - kind: do
    id: work-first
    title: Work, then ack
    text: |
      Let Jetlab do the same to `careful-worker`. It acks an order only when the invoice is stored.
    screen: cluster.programs
    until:
      all:
        - { see: program.acked, program: careful-worker, atLeast: 1 }
        - { see: stream.messages, stream: LAB_INVOICES, atLeast: 1 }
    waits: Waiting for the crash of careful-worker, and its ack
    forMe:
      - { do: program.start, program: careful-worker }
      - { do: situation, situation: crash, program: careful-worker, publish: lab.orders.new }
    measure: [{ name: work-first, label: 'Invoices: work, then ack', see: stream.messages, stream: LAB_INVOICES }]
  - kind: explain
    id: again
    title: The order came again
    text: |
      The first delivery has no ack. When `ack_wait` was over, the server delivered the order again, and the restarted worker finished it.
    point: live.trace
  - kind: results
    id: results
    title: What you measured
    text: |
      At least once has two halves, and both are in your code:

      - A publisher sends a message again until it has the ack.
      - A worker acks when its work is done, and not before.

      Both can bring a message twice. That is the next lesson.

      `jetlab try -- npm start` does all this to your own program. These four are in `docs/examples/programs`, the careful ones also in
      Python.
    rows:
      - { value: careless, prediction: guess-publish }
      - { value: careful }
      - { value: ack-first, prediction: guess-crash }
      - { value: work-first }
