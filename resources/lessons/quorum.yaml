# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: quorum
title: How many nodes may fail
summary: 'Stop one node, then a second: what happens to publishes'
chapter: { number: 4, title: Failover }
order: 10
goal: |
  A stream has three replicas. You stop its followers one after the other, and watch the acks. How many nodes does the stream
  need?
minutes: 7
nodes: 3
sees:
  - { icon: storage, text: three replicas of one stream and who leads them }
  - { icon: check, text: the acks with one node down }
  - { icon: fault, text: the acks with two nodes down }
changes:
  streams: [LAB_QUORUM]
  cluster: two followers of LAB_QUORUM are stopped and started again
setUp:
  - { do: stream.create, stream: LAB_QUORUM, subjects: [lab.quorum], replicas: 3 }
  - { do: load.start, stream: LAB_QUORUM, subjects: [lab.quorum], rate: 50, node: leader of LAB_QUORUM }
steps:
  - kind: explain
    id: replicas
    title: Three replicas, one leader
    text: |
      `LAB_QUORUM` has three replicas, one on each node. One of them **leads**: it takes each publish, sends it to the two
      **followers**, and acks it.
    point: cluster.raft
    figures:
      - { label: Leader, see: leader, group: LAB_QUORUM }
      - { label: Acks per second, see: load.perSecond }
    measure: [{ name: leader, label: Leader, see: leader, group: LAB_QUORUM }]

  - kind: do
    id: one
    title: Stop one follower
    text: |
      {{leader}} leads. Stop one of the other two nodes. Watch the acks.
    point: node.follower.stop
    until:
      all:
        - { see: nodes.ready, is: 2 }
        - { see: leader, group: LAB_QUORUM, sameAs: leader }
        - { see: load.perSecond, atLeast: 30 }
    waits: Waiting for one follower to stop, while {{leader}} still leads
    forMe: [{ do: node.stop, node: follower of LAB_QUORUM }]
    figures:
      - { label: Acks per second, see: load.perSecond }
    measure: [{ name: one-gap, label: Longest time without an ack, see: load.gap }]
    enter: []

  - kind: predict
    id: guess
    title: The second follower
    question: You stop the other follower too. One of three replicas runs, and it is the leader. What happens to publishes?
    choices:
      - {
          id: fine,
          text: They are acked as before,
          because: 'The third copy keeps the data. Writes, leadership and the JetStream API need two of three.',
        }
      - { id: slow, text: They are acked more slowly }
      - {
          id: stop,
          text: No publish is acked any more,
          right: true,
          because: 'One of three is not a quorum. The leader must not ack a message that no other node has.',
        }

  - kind: do
    id: two
    title: Stop the second follower
    text: |
      Stop the last follower, so that {{leader}} is alone. Then watch the acks for three seconds.
    point: node.follower.stop
    until:
      all:
        - { see: nodes.ready, is: 1 }
        - { see: load.gapNow, atLeast: 3000 }
    waits: Waiting for the second follower to stop, and for 3 s more
    forMe: [{ do: node.stop, node: follower of LAB_QUORUM }]
    figures:
      - { label: Without an ack, see: load.gap }
      - { label: Nodes ready, see: nodes.ready }
    measure: [{ name: stuck, label: Without an ack while one node was left, see: load.gapNow }]

  - kind: do
    id: back
    title: Start the nodes again
    text: |
      Start both nodes. When the first of them is back, there is a quorum again, and the stream acks publishes.
    point: node.down.start
    until:
      all:
        - { see: nodes.ready, is: 3 }
        - { see: load.gapNow, atMost: 0 }
        - { see: load.perSecond, atLeast: 30 }
        - { see: replicas.whole, stream: LAB_QUORUM, is: 3 }
    waits: Waiting for three ready nodes with complete replicas
    forMe: [{ do: nodes.start }]
    figures:
      - { label: Nodes ready, see: nodes.ready }
      - { label: Acks per second, see: load.perSecond }
    measure: [{ name: whole-gap, label: Longest time without an ack, see: load.gap }]

  - kind: results
    id: results
    title: What you measured
    text: |
      With one follower down the longest time without an ack was {{one-gap}} (shorter times than 250 ms count as 0). With two down no
      publish was acked: {{whole-gap}} in all, until the nodes were back.

      The leader acks a publish once **two of three** replicas have it: that is the **quorum**. If one of these nodes fails
      afterwards, another still has the message.

      Three replicas tolerate **one** failure, five tolerate two. Two replicas tolerate none: their quorum is two.
    rows:
      - { value: one-gap }
      - { value: whole-gap }
      - { value: stuck, prediction: guess }
