# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: one-two-three
title: R1, R2 and R3
summary: 'One, two and three replicas: which stream works without one node'
chapter: { number: 4, title: Failover }
order: 50
goal: |
  Three streams hold the same messages with one, two and three replicas. You kill nodes and see which stream still accepts
  publishes, and which messages are there when the nodes are back.
minutes: 8
nodes: 3
requires: [quorum]
sees:
  - { icon: storage, text: 'the same messages on one, two and three nodes' }
  - { icon: fault, text: which stream stops when a node is killed }
  - { icon: loss, text: what is missing when the node is back }
changes:
  streams: [LAB_R1, LAB_R2, LAB_R3]
  cluster: two nodes are killed, one after the other
setUp:
  - { do: stream.create, stream: LAB_R1, subjects: [lab.r1.>], replicas: 1 }
  - { do: stream.create, stream: LAB_R2, subjects: [lab.r2.>], replicas: 2 }
  - { do: stream.create, stream: LAB_R3, subjects: [lab.r3.>], replicas: 3 }
  - { do: publish, subject: lab.r1.before, count: 10 }
  - { do: publish, subject: lab.r2.before, count: 10 }
  - { do: publish, subject: lab.r3.before, count: 10 }
  - {
      do: wait,
      until:
        {
          all:
            [
              { see: stream.messages, stream: LAB_R3, atLeast: 10 },
              { see: replicas.whole, stream: LAB_R2, is: 2 },
              { see: replicas.whole, stream: LAB_R3, is: 3 },
            ],
        },
    }
steps:
  - kind: explain
    id: three
    title: Three streams
    text: |
      `LAB_R1`, `LAB_R2` and `LAB_R3` hold ten messages each, on one, two and three nodes. {{r2-node}} leads `LAB_R2`.
    point: cluster.raft
    measure: [{ name: r2-node, label: Leader of LAB_R2, see: leader, group: LAB_R2, at: begin }]
  - kind: predict
    id: guess-r2
    title: Is R2 safer than R1
    question: The leader of LAB_R2 is killed. Does LAB_R2 still accept publishes, with its other replica?
    choices:
      - id: 'no'
        text: 'No: both replicas are needed'
        right: true
        because: 'R2 keeps a second copy of the data but tolerates no failure. It stops when either of its two nodes stops.'
      - id: 'yes'
        text: 'Yes: it has a second replica for that'
        because: More than half of two is two. One of two is not a quorum.
      - id: later
        text: 'Yes, after an election of 4 to 9 s'
        because: An election takes more than half of the votes too.
  - kind: do
    id: kill-r2
    title: Kill the leader of LAB_R2
    text: Kill {{r2-node}}.
    point: node.named.kill
    until:
      all:
        - { see: node.ended, node: value r2-node, is: killed }
        - { see: quorum, group: LAB_R2, is: false }
        - { see: quorum, group: LAB_R3, is: true }
    waits: Waiting for {{r2-node}} to be killed
    forMe: [{ do: node.kill, node: value r2-node }]
  - kind: do
    id: publish-r2
    title: Publish to R2 and R3
    text: |
      Publish to `lab.r2.now` and to `lab.r3.now`, waiting for acks. If {{r2-node}} led `LAB_R3` too, its election takes 4 to 9 s first:
      publish again until it is acked.
    point: publish
    until:
      all:
        - { see: published, subject: lab.r2.now, atLeast: 1 }
        - { see: published.acked, subject: lab.r3.now, atLeast: 1 }
    waits: Waiting for a publish to lab.r2.now, and for an acked one to lab.r3.now
    forMe:
      - { do: wait, until: { see: leader, group: LAB_R3, differsFrom: r2-node } }
      - { do: pause, for: 2s }
      - { do: publish, subject: lab.r3.now, timeout: 10s }
      - { do: publish, subject: lab.r2.now, refused: true, timeout: 2s }
    measure:
      - { name: r2-acks, label: Publishes acked by R2 with a node down, see: published.acked, subject: lab.r2.now }
      - { name: r3-acks, label: Publishes acked by R3 with a node down, see: published.acked, subject: lab.r3.now }
  - kind: do
    id: back-r2
    title: Start it again
    text: Start {{r2-node}}. `LAB_R2` has both replicas again.
    point: node.down.start
    until:
      all:
        - { see: nodes.ready, is: 3 }
        - { see: replicas.whole, stream: LAB_R2, is: 2 }
        - { see: replicas.whole, stream: LAB_R3, is: 3 }
    waits: Waiting for {{r2-node}} to be ready, and to catch up
    forMe: [{ do: nodes.start }]
  - kind: predict
    id: guess-r1
    title: The only copy
    question: The node with the only replica of LAB_R1 is killed and started again. Its disk is not touched. How many of its ten messages are there?
    number: { unit: messages, min: 0, max: 10, near: r1-kept, within: 0 }
    measure: [{ name: r1-node, label: The node of LAB_R1, see: leader, group: LAB_R1, at: begin }]
    enter: [{ do: wait, until: { see: leader, group: LAB_R1, isNot: '' } }]
  - kind: do
    id: kill-r1
    title: Kill the node of LAB_R1
    text: Kill {{r1-node}} and publish to `lab.r1.now` and `lab.r3.now`.
    point: node.named.kill
    until:
      all:
        - { see: node.ended, node: value r1-node, is: killed }
        - { see: published, subject: lab.r1.now, atLeast: 1 }
        - { see: published.acked, subject: lab.r3.now, atLeast: 1 }
    waits: Waiting for the kill, a publish to lab.r1.now, and an acked one to lab.r3.now
    forMe:
      - { do: node.kill, node: value r1-node }
      - { do: wait, until: { see: leader, group: LAB_R3, differsFrom: r1-node } }
      - { do: pause, for: 2s }
      - { do: publish, subject: lab.r3.now, timeout: 10s }
      - { do: publish, subject: lab.r1.now, refused: true, timeout: 2s }
    measure:
      - { name: r1-acks, label: Publishes acked by R1 with its node down, see: published.acked, subject: lab.r1.now }
  - kind: do
    id: back-r1
    title: Start it again
    text: Start {{r1-node}} and look at the messages of `LAB_R1`.
    point: node.down.start
    until:
      all:
        - { see: nodes.ready, is: 3 }
        - { see: leader, group: LAB_R1, sameAs: r1-node }
        - { see: stream.messages, stream: LAB_R1, atLeast: 10 }
    waits: Waiting for {{r1-node}} to be ready, and to lead LAB_R1
    forMe: [{ do: nodes.start }]
    figures:
      - { label: LAB_R1, see: stream.messages, stream: LAB_R1 }
      - { label: LAB_R2, see: stream.messages, stream: LAB_R2 }
      - { label: LAB_R3, see: stream.messages, stream: LAB_R3 }
    measure:
      - { name: r1-kept, label: Messages of R1 when its node is back, see: stream.messages, stream: LAB_R1 }
  - kind: results
    id: results
    title: What was measured
    text: |
      With one node down R2 acked {{r2-acks}}, R1 on its dead node {{r1-acks}}, R3 {{r3-acks}}. `LAB_R1` came back with its node:
      {{r1-kept}}. If the disk had been lost too, R1 would have lost all messages, R2 and R3 none.

      A stream accepts a publish when more than half of its replicas have it: one of one, **two of two**, two of three.

      - **R1**: no second copy. It works while its one node works.
      - **R2**: a second copy, but no fault tolerance. Both nodes must work.
      - **R3**: tolerates the loss of one node. No data is lost, and publishing continues.
    rows:
      - { value: r2-acks, prediction: guess-r2 }
      - { value: r3-acks }
      - { value: r1-acks }
      - { value: r1-kept, prediction: guess-r1 }
    notes: An even number of replicas adds a copy but no fault tolerance. R4 needs three of four nodes and tolerates one failure, as R3 does.
