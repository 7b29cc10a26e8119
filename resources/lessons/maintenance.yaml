# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: maintenance
title: Take a node out for maintenance
summary: Move every replica off a node while clients work, and only then stop it
chapter: { number: 4, title: Failover }
order: 64
goal: |
  A node needs a new disk. You give the cluster a spare node, and evacuate the old one under load. What do publishers notice,
  and what becomes of a stream with one replica?
minutes: 8
nodes: 3
requires: [gone-for-good]
sees:
  - { icon: storage, text: replicas that move while clients publish }
  - { icon: clock, text: the longest time without an ack }
  - { icon: check, text: what a stream with one replica holds afterwards }
changes:
  streams: [LAB_ORDERS, LAB_SINGLE]
  cluster: a node is added; another one is evacuated, with your replicas, and restarted
setUp:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders], replicas: 3 }
  - { do: consumer.create, stream: LAB_ORDERS, consumer: billing }
  - { do: stream.create, stream: LAB_SINGLE, subjects: [lab.single], replicas: 1 }
  - { do: replica.setApart, stream: LAB_SINGLE, before: evacuation }
  - { do: publish, subject: lab.single, count: 50 }
  - { do: leader.stepDown, group: LAB_ORDERS, to: leader of LAB_SINGLE }
  - { do: load.start, stream: LAB_ORDERS, subjects: [lab.orders], rate: 100, node: follower of LAB_ORDERS }
steps:
  - kind: explain
    id: plan
    title: A node needs work
    text: |
      {{old}} has a replica of `LAB_ORDERS`, which gets 100 messages per second, and the only one of `LAB_SINGLE`. If you just stop it,
      the first stream has no reserve, and the second is down.

      An **evacuation** moves all its replicas away first. That needs a node to take them: without one, the server still answers
      "success", and leaves `LAB_ORDERS` with two replicas. To see the warning, choose **Evacuate** in the menu of {{old}}, and cancel.
    point: cluster.raft
    measure: [{ name: old, label: The node that needs work, see: leader, group: LAB_SINGLE, at: begin }]
  - kind: do
    id: add
    title: Add a spare
    text: In the menu **…** at the top right, choose **Add a node**.
    point: cluster.menu
    until: { see: change.done, change: add, is: true }
    waits: Waiting for a new node to join
    forMe: [{ do: node.add, upTo: 4 }]
    measure:
      - { name: spare, label: The spare, see: node, node: newest node }
      - { name: on-spare, label: On the spare at first, see: node.replicas, node: newest node }
  - kind: predict
    id: guess-gap
    title: How long do publishers wait
    question: The node is evacuated under load. What is the longest time without an ack?
    choices:
      - id: copy
        text: Until all messages are copied
        because: The stream takes messages during the copy.
      - id: election
        text: 4 to 9 s
        because: That is the wait for a leader that has died. This one hands over.
      - id: moment
        text: Less than a second
        right: true
        because: The new replica catches up beside the old ones. Only the change of the leader interrupts, and that is a hand-over.
  - kind: predict
    id: guess-single
    title: And the stream with one replica
    question: LAB_SINGLE has 50 messages, only on this node. How many does it have after the evacuation?
    number: { unit: messages, min: 0, max: 100, near: kept, within: 0 }
  - kind: do
    id: evacuate
    title: Evacuate it
    text: In the menu of {{old}}, choose **Evacuate**. Watch the replicas travel, with the steps that the server reports.
    point: node.named.menu
    until:
      all:
        - { see: change.done, change: evacuate, is: true }
        - { see: node.replicas, node: value old, is: 0 }
        - { see: replicas.whole, stream: LAB_ORDERS, is: 3 }
        - { see: leader, group: LAB_SINGLE, isNot: '' }
        - { see: stream.messages, stream: LAB_SINGLE, atLeast: 1 }
        - { see: load.gapNow, atMost: 0 }
    waits: Waiting for the evacuation of {{old}} to finish
    forMe: [{ do: node.evacuate, node: value old }]
    figures:
      - { label: Replicas left on it, see: node.replicas, node: value old }
      - { label: Longest gap, see: load.gap }
    measure:
      - { name: left, label: Left on the old node, see: node.replicas, node: value old }
      - { name: move-gap, label: 'Longest gap in the evacuation (0: none over 250 ms)', see: load.gap }
      - { name: kept, label: In LAB_SINGLE afterwards, see: stream.messages, stream: LAB_SINGLE }
  - kind: do
    id: restart
    title: Do the maintenance
    text: Stop {{old}}, and start it again. No stream depends on it now.
    point: node.named.stop
    until:
      all:
        - { see: nodes.restarted, atLeast: 1 }
        - { see: nodes.ready, is: 4 }
        - { see: load.gapNow, atMost: 0 }
    waits: Waiting for {{old}} to stop, and to be ready again
    forMe: [{ do: node.restart, node: value old }]
    figures:
      - { label: Complete replicas, see: replicas.whole, stream: LAB_ORDERS }
      - { label: Longest gap, see: load.gap }
    measure:
      - { name: restart-gap, label: Longest gap in the restart, see: load.gap }
      - { name: returned, label: Returned by themselves, see: node.replicas, node: value old }
  - kind: do
    id: back
    title: Move a replica back
    text: |
      {{old}} is up, and has {{returned}}: nothing returns by itself. In the row of `LAB_ORDERS`, open the menu, and move its replica from
      {{spare}} to {{old}}.
    point: cluster.raft
    until:
      all:
        - { see: change.done, change: move, is: true }
        - { see: member, group: LAB_ORDERS, node: value old, is: true }
        - { see: replicas.whole, stream: LAB_ORDERS, is: 3 }
    waits: Waiting for a replica of LAB_ORDERS to move to {{old}}
    forMe: [{ do: replica.move, stream: LAB_ORDERS, from: value spare, to: value old }]
    measure:
      [{ name: moved-back, label: The old node has LAB_ORDERS again, see: member, group: LAB_ORDERS, node: value old }]
    notes: Leaders do not return either. Balance the leaders, in the menu Cluster, spreads them again.
  - kind: do
    id: end
    title: Compare acked and stored
    text: Stop the publish load. Each acked message should be in `LAB_ORDERS`.
    point: cluster.load
    until: { see: load.missing, stream: LAB_ORDERS, is: 0 }
    waits: Waiting for the load to stop, and for the comparison
    forMe: [{ do: load.stop }]
    measure:
      - { name: acked, label: Acked, see: load.acked }
      - { name: missing, label: Acked but missing, see: load.missing, stream: LAB_ORDERS }
      - { name: unknown, label: 'Without an answer: these may be stored or not', see: load.unknown }
  - kind: results
    id: results
    title: What was measured
    text: |
      The longest gap was {{move-gap}} in the evacuation, and {{restart-gap}} in the restart. Of {{acked}} that were acked, {{missing}}
      are missing, and `LAB_SINGLE` has {{kept}}.

      The order makes it safe: **add, evacuate, check the members, stop.** A publish in the moment of a hand-over can go without an
      answer, so publishers still need their retries.
    rows:
      - { value: move-gap, prediction: guess-gap }
      - { value: restart-gap }
      - { value: kept, prediction: guess-single }
      - { value: missing }
      - { value: unknown }
