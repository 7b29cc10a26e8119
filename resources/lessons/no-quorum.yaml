# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: no-quorum
title: No quorum
summary: 'Two of three nodes are down: what still works'
chapter: { number: 4, title: Failover }
order: 30
goal: |
  You kill two of three nodes. The third one still runs. What can it still do?
minutes: 7
nodes: 3
requires: [quorum]
sees:
  - { icon: fault, text: a publish to a stream while one node is left }
  - { icon: message, text: a core message on the same node }
  - { icon: storage, text: what becomes of the stored messages }
  - { icon: clock, text: what changes when a node is back }
changes:
  streams: [LAB_ALONE]
  cluster: two nodes are killed and started again
setUp:
  - { do: stream.create, stream: LAB_ALONE, subjects: [lab.alone.>], replicas: 3 }
  - { do: publish, subject: lab.alone.before, count: 20 }
  - {
      do: wait,
      until:
        {
          all:
            [
              { see: stream.messages, stream: LAB_ALONE, atLeast: 20 },
              { see: replicas.whole, stream: LAB_ALONE, is: 3 },
            ],
        },
    }
steps:
  - kind: explain
    id: before
    title: Before
    text: |
      `LAB_ALONE` has three replicas and holds {{before}}. Each of the three nodes has all of them. {{leader}} leads.
    point: cluster.raft
    measure:
      - { name: before, label: Messages stored before, see: stream.messages, stream: LAB_ALONE, at: begin }
      - { name: leader, label: Leader before, see: leader, group: LAB_ALONE, at: begin }
  - kind: predict
    id: guess-stream
    title: A publish to the stream
    question: Two nodes are killed. Then you publish to the stream. What do you see?
    choices:
      - id: acked
        text: 'An ack: the remaining node stores it'
        because: It may have written the message to its log. But it acks only messages that a second node has too.
      - id: stored-later
        text: An ack, and the other nodes get the message later
        because: With three replicas, an ack means that two of them have the message.
      - id: refused
        text: 'No ack: an error, or a timeout'
        right: true
        because: 'At first the node still believes that it leads, and no answer comes. Later there is no leader, and the server says at once that no stream responds.'
  - kind: predict
    id: guess-core
    title: A message without a stream
    question: On the same node, one client listens to a subject and another one publishes to it, without JetStream. Does the message arrive?
    choices:
      - id: 'yes'
        text: 'Yes: the one node is enough'
        right: true
        because: A quorum is about what is stored. Core NATS stores nothing.
      - id: 'no'
        text: 'No: the cluster has no quorum'
        because: Core NATS has no quorum. Delivering a message to current listeners needs no agreement between nodes.
    notes: This shows the difference between core NATS and JetStream better than a diagram.
  - kind: do
    id: kill
    title: Kill two nodes
    text: Kill two of the three nodes. You choose which one keeps running.
    point: stage
    until: { all: [{ see: nodes.ready, is: 1 }, { see: quorum, group: LAB_ALONE, is: false }] }
    waits: Waiting for two of the three nodes to be down
    forMe:
      - { do: node.kill, node: follower of LAB_ALONE }
      - { do: node.kill, node: other follower of LAB_ALONE }
    measure: [{ name: left, label: Nodes left, see: nodes.ready }]
  - kind: do
    id: publish
    title: Publish to the stream
    text: Publish a message to `lab.alone.now` and wait for the ack of the stream.
    point: publish
    enter:
      - { do: node.kill, node: follower of LAB_ALONE }
      - { do: node.kill, node: other follower of LAB_ALONE }
      - { do: wait, until: { see: nodes.ready, is: 1 } }
    until:
      any:
        - { see: published.refused, subject: lab.alone.now, atLeast: 1 }
        - { see: published.unknown, subject: lab.alone.now, atLeast: 1 }
    waits: Waiting for a JetStream publish to lab.alone.now
    forMe: [{ do: publish, subject: lab.alone.now, refused: true, timeout: 2s }]
    measure:
      - { name: acks, label: Publishes acked without a quorum, see: published.acked, subject: lab.alone.now }
  - kind: do
    id: core
    title: Publish without a stream
    text: |
      Listen to `lab.core`, and publish a message to it with **Core**, which asks for no ack. No stream stores
      `lab.core`.
    point: live.listen
    until: { see: heard, subject: lab.core, atLeast: 1 }
    waits: Waiting for a listener on lab.core, and then for a publish to it
    forMe: [{ do: listen, subject: lab.core }, { do: publish, subject: lab.core, how: core }]
    measure: [{ name: heard, label: Core messages that arrived without a quorum, see: heard, subject: lab.core }]
  - kind: observe
    id: kept
    title: What the node still has
    text: |
      No leader answers, so Jetlab now takes the figures of `LAB_ALONE` from the remaining replica. Its messages are still on
      disk. Clients cannot read them without a leader, but they are not lost.

      You also cannot create or change streams and consumers now. At first such requests time out. In tests the server began to
      answer **10008** "JetStream system temporarily unavailable" 9 to 18 s after the kill.
    point: streams.list
    until: { see: stream.messages, stream: LAB_ALONE, atLeast: 20 }
    waits: Waiting for the figures of the remaining replica
    figures: [{ label: Messages on the remaining replica, see: stream.messages, stream: LAB_ALONE }]
    measure: [{ name: kept, label: Messages on the remaining replica, see: stream.messages, stream: LAB_ALONE }]
  - kind: do
    id: back
    title: Bring one back
    text: Start one of the two, or both. With a second node there is a quorum. The nodes elect a leader, and the stream works again.
    point: node.down.start
    until: { all: [{ see: quorum, group: LAB_ALONE, is: true }, { see: nodes.ready, atLeast: 2 }] }
    waits: Waiting for a second node, and for a quorum
    forMe: [{ do: nodes.start }]
  - kind: do
    id: again
    title: Publish again
    text: Publish to `lab.alone.after`. If you get an error, the election is not over yet. Then publish again.
    point: publish
    until: { see: published.acked, subject: lab.alone.after, atLeast: 1 }
    waits: Waiting for an acked message on lab.alone.after
    forMe:
      - { do: nodes.start }
      - { do: wait, until: { see: replicas.whole, stream: LAB_ALONE, is: 3 } }
      - { do: publish, subject: lab.alone.after, timeout: 10s }
    measure:
      [{ name: acked-after, label: Publishes acked with a quorum, see: published.acked, subject: lab.alone.after }]
  - kind: results
    id: results
    title: What was measured
    text: |
      Without a quorum {{acks}} got an ack, and {{heard}} arrived through core NATS. The stream held {{before}} before, and the
      remaining replica kept {{kept}}.

      - **Works**: connecting, core publish and subscribe, request and reply, the monitor port.
      - **Does not work**: acked publishes, deliveries from consumers, creating or changing streams and consumers.
    rows:
      - { value: acks, prediction: guess-stream }
      - { value: heard, prediction: guess-core }
      - { value: kept }
      - { value: acked-after }
