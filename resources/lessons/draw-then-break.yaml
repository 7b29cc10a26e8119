# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: draw-then-break
title: Draw it, then break it
summary: 'From an empty canvas to a shop that runs: what becomes of its orders when parts fail'
chapter: { number: 3, title: Consumers and delivery }
order: 5
goal: |
  You draw a small shop and play it on the real cluster. Then you stop its reader and kill a node. What becomes of each order?
minutes: 10
nodes: 3
sees:
  - { icon: loss, text: a balance that counts every order }
  - { icon: storage, text: 'a stopped reader, with two ways to read' }
  - { icon: leader, text: the orders after the leader of their stream is killed }
changes: { design: lab-drawing, cluster: one node is killed and started again }
setUp:
  - { do: design.create }
steps:
  - kind: do
    id: publisher
    title: Draw a publisher
    text: |
      You draw the design `lab-drawing` in the view **System**.

      - Add a **Service**, and name it `checkout`.
      - Drag from its circle into the column **Subjects**. Name the new subject `orders.paid`.
    point: designer.canvas
    until: { see: design.line, from: service checkout, to: subject orders.paid, is: true }
    waits: Waiting for a line from checkout to orders.paid
    forMe:
      - do: design.draw
        gestures:
          - { kind: add, box: service, name: checkout }
          - { kind: add, box: subject, name: orders.paid }
          - { kind: connect, from: service checkout, to: subject orders.paid }
  - kind: do
    id: reader
    title: Draw a reader
    text: |
      Drag from `orders.paid` into the column **Readers**. Name the new service `shipping`.

      This line is a subscription over core NATS.
    point: designer.canvas
    until: { see: design.line, from: subject orders.paid, to: service shipping, is: true }
    waits: Waiting for a line from orders.paid to shipping
    forMe:
      - do: design.draw
        gestures:
          - { kind: add, box: reader, name: shipping }
          - { kind: connect, from: subject orders.paid, to: service shipping }
  - kind: do
    id: critical
    title: No order may be lost
    text: |
      - Select `orders.paid`, press **Edit** below the canvas, and choose **Loss-critical**. Lint now asks for a stream.
      - Drag from `orders.paid` into the column of the streams. Name the new stream `ORDERS`.

      Leave the warning on the line to `shipping` for now.
    point: designer.canvas
    until:
      all:
        - { see: design.critical, subject: orders.paid, is: true }
        - { see: design.line, from: subject orders.paid, to: stream ORDERS, is: true }
    waits: Waiting for orders.paid to be loss-critical, with a line to ORDERS
    forMe:
      - do: design.draw
        gestures:
          - { kind: declare-critical, subject: orders.paid }
          - { kind: add, box: stream, name: ORDERS }
          - { kind: connect, from: subject orders.paid, to: stream ORDERS }
  - kind: do
    id: play
    title: Play it
    enter:
      - do: design.draw
        gestures:
          - { kind: add, box: service, name: checkout }
          - { kind: add, box: subject, name: orders.paid }
          - { kind: connect, from: service checkout, to: subject orders.paid }
          - { kind: add, box: reader, name: shipping }
          - { kind: connect, from: subject orders.paid, to: service shipping }
          - { kind: declare-critical, subject: orders.paid }
          - { kind: add, box: stream, name: ORDERS }
          - { kind: connect, from: subject orders.paid, to: stream ORDERS }
    text: |
      Press **Play**. Jetlab creates the stream, and starts a real client for each service.

      The balance below the canvas counts every order: sent = handled + waiting + lost.
    point: designer.play
    until: { see: balance.handled, service: shipping, through: core, atLeast: 5 }
    waits: Waiting for the design to play, and for shipping to handle 5 orders
    forMe: [{ do: play.start }]
  - kind: predict
    id: guess-stop
    title: The reader stops
    question: ORDERS stores every order. What becomes of the orders for shipping while shipping is stopped?
    choices:
      - { id: wait, text: They wait in ORDERS until shipping is back }
      - id: lost
        text: Shipping never gets them
        right: true
        because: A core subscription gets only what is published while it exists. It does not read the stream.
  - kind: do
    id: stop
    title: Stop the reader
    text: |
      Select `shipping`, and press **Stop shipping** in its inspector. Watch the column **lost** of the balance.
    point: designer.canvas
    until:
      all:
        - { see: service.running, service: shipping, is: false }
        - { see: balance.lost, service: shipping, through: core, atLeast: 10 }
    waits: Waiting for shipping to stop, and for 10 more orders
    forMe: [{ do: service.stop, service: shipping }]
    measure:
      - { name: core-lost, label: 'Stopped, core NATS: lost', see: balance.lost, service: shipping, through: core }
  - kind: do
    id: cure
    title: Read through a consumer
    text: |
      The balance names the cause of the loss, and the edit that prevents it.

      - Press **Read it through a consumer**. The edit takes effect while the design plays.
      - Select `shipping`, and press **Start shipping**.

      The new consumer begins at the first order in `ORDERS`. So `shipping` gets the orders that it missed, and the earlier ones again.
      In the balance, the lost orders become **handled**, and the earlier ones count as **twice**.
    point: designer.canvas
    until:
      all:
        - { see: service.running, service: shipping, is: true }
        - { see: balance.handled, service: shipping, through: consumer, atLeast: 5 }
        - { see: balance.waiting, service: shipping, through: consumer, atMost: 2 }
    waits: Waiting for shipping to run with a consumer, and to catch up
    forMe:
      - do: design.draw
        gestures: [{ kind: read-through-consumer, subject: orders.paid, service: shipping }]
      - { do: service.start, service: shipping }
  - kind: do
    id: stop-again
    title: Stop the reader again
    text: |
      Select `shipping`, and press **Stop shipping** again. This time, watch the column **waiting**.
    point: designer.canvas
    until:
      all:
        - { see: service.running, service: shipping, is: false }
        - { see: balance.waiting, service: shipping, through: consumer, atLeast: 10 }
    waits: Waiting for shipping to stop, and for 10 more orders
    forMe: [{ do: service.stop, service: shipping }]
    measure:
      - {
          name: waiting,
          label: 'Stopped, consumer: waiting',
          see: balance.waiting,
          service: shipping,
          through: consumer,
        }
      - {
          name: stopped-lost,
          label: 'Stopped, consumer: lost',
          see: balance.lost,
          service: shipping,
          through: consumer,
        }
  - kind: predict
    id: guess-kill
    title: The leader dies
    question: Orders wait in ORDERS, which has three replicas. Its leader is killed. How many orders does shipping lose?
    number: { unit: messages, min: 0, max: 100, near: kill-lost, within: 0 }
  - kind: do
    id: kill
    title: Kill the leader
    text: |
      {{old-leader}} leads `ORDERS`. Hold its button **Kill −9** above the canvas, and wait for the new leader.
    until:
      all:
        - { see: node.state, node: value old-leader, is: down }
        - { see: play.leader, of: ORDERS, differsFrom: old-leader }
    waits: Waiting for {{old-leader}} to die, and for a new leader
    forMe: [{ do: node.kill, node: value old-leader }]
    measure: [{ name: old-leader, label: Leader before, see: play.leader, of: ORDERS, at: begin }]
  - kind: do
    id: catch-up
    title: Start the reader
    text: |
      Select `shipping`, and press **Start shipping**. It reads the waiting orders from the two nodes that are left.
    point: designer.canvas
    until:
      all:
        - { see: service.running, service: shipping, is: true }
        - { see: balance.waiting, service: shipping, through: consumer, atMost: 2 }
    waits: Waiting for shipping to run, and to catch up
    forMe: [{ do: service.start, service: shipping }]
    measure:
      - {
          name: kill-lost,
          label: 'Leader killed, consumer: lost',
          see: balance.lost,
          service: shipping,
          through: consumer,
        }
  - kind: results
    id: results
    title: What you measured
    text: |
      - A stream alone does not protect a reader. A core subscriber misses what is published while it is away.
      - A consumer remembers what its reader has acked. The other messages wait.
      - With three replicas, the waiting messages survive the loss of one node.

      `jetlab design play FILE --for 30s --stop SERVICE` does the same with a design of your own.
    rows:
      - { value: core-lost, prediction: guess-stop }
      - { value: waiting }
      - { value: stopped-lost }
      - { value: kill-lost, prediction: guess-kill }
