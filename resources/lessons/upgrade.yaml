# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: upgrade
title: Upgrade while clients work
summary: Take three nodes from nats-server 2.10 to the newest version, under load
chapter: { number: 4, title: Failover }
order: 80
goal: |
  Your three nodes run an old nats-server. You upgrade them one by one while a client publishes. How many messages are lost,
  and when may you use new options?
minutes: 8
nodes: 3
requires: [rolling-restart]
sees:
  - { icon: storage, text: which version each node runs }
  - { icon: clock, text: how long publishes wait during the upgrade }
  - { icon: check, text: whether any acked message is missing }
changes:
  streams: [LAB_UPGRADE]
  cluster: every node runs nats-server 2.10 for a while, and is restarted several times
setUp:
  - { do: rolling-restart, version: '2.10' }
  - { do: stream.create, stream: LAB_UPGRADE, subjects: [lab.upgrade.>], replicas: 3 }
steps:
  - kind: explain
    id: order
    title: The order of an upgrade
    text: |
      Your nodes run nats-server 2.10 now, on the same storage as before. An upgrade changes one node at a time: stop it, start
      the new version on its storage, wait until it has caught up.

      For a while servers of two versions work together.
    point: stage
  - kind: do
    id: load
    title: Publish
    text: Start a publish load on `LAB_UPGRADE`, 100 messages per second.
    point: cluster.startLoad
    until: { all: [{ see: load.running, is: true }, { see: load.acked, atLeast: 100 }] }
    waits: Waiting for a publish load with 100 acks
    forMe: [{ do: load.start, stream: LAB_UPGRADE, subjects: [lab.upgrade.a], rate: 100 }]
    figures: [{ label: Acked, see: load.acked }]
  - kind: predict
    id: guess-lost
    title: How many are lost
    question: You upgrade all three nodes while the load runs. How many acked messages are missing afterwards?
    enter: [{ do: load.start, stream: LAB_UPGRADE, subjects: [lab.upgrade.a], rate: 100 }]
    number: { unit: messages, min: 0, max: 1000, near: missing, within: 0 }
  - kind: do
    id: first
    title: Upgrade the first node
    text: |
      Open the menu of n1, choose **Another nats-server for n1** and take **Default**. In a terminal: `jetlab use default n1`.
    point: stage
    until:
      all:
        - { see: nodes.version, version: '2.10', is: 2 }
        - { see: nodes.ready, is: 3 }
        - { see: replicas.whole, stream: LAB_UPGRADE, is: 3 }
    waits: Waiting for n1 to run the new version, and to catch up
    forMe: [{ do: node.restart, node: n1, version: default }]
    figures:
      - { label: Nodes with 2.10, see: nodes.version, version: '2.10' }
      - { label: Longest gap, see: load.gap }
    measure:
      - { name: halfway, label: Nodes with 2.10 after the first upgrade, see: nodes.version, version: '2.10' }
  - kind: predict
    id: guess-new
    title: New options halfway
    question: One node is new, two are old. May you already create a stream with an option that came with 2.12?
    choices:
      - id: wait
        text: Not before the last node is upgraded
        right: true
        because: >-
          An old leader drops an option that it does not know, without an error. So Jetlab leaves such options out of its forms
          while one server is too old for them.
      - id: leader
        text: Yes, if the new node leads the stream
        because: The other replicas have to read the same stream. An old server crashes when it gets an atomic batch as a replica.
      - id: refused
        text: You may try, the cluster refuses it
        because: It depends on who leads. A leader with 2.10 accepts the request and drops the option in silence.
  - kind: do
    id: rest
    title: Upgrade the others
    text: |
      Upgrade n2 and n3 in the same way, each when the one before is ready. **Settings > Local cluster > nats-server** does all nodes
      in this order.
    point: stage
    until:
      all:
        - { see: nodes.version, version: '2.10', is: 0 }
        - { see: nodes.ready, is: 3 }
        - { see: replicas.whole, stream: LAB_UPGRADE, is: 3 }
        - { see: load.perSecond, atLeast: 50 }
        - { see: load.gapNow, is: 0 }
    waits: Waiting for all three nodes to run the new version, and to catch up
    forMe: [{ do: rolling-restart, version: default }]
    figures:
      - { label: Nodes with 2.10, see: nodes.version, version: '2.10' }
      - { label: Acked per second, see: load.perSecond }
      - { label: Longest gap, see: load.gap }
    measure:
      - { name: left, label: Nodes with 2.10 at the end, see: nodes.version, version: '2.10' }
      - { name: gap, label: 'Longest time without an ack (0: none over 250 ms)', see: load.gap }
  - kind: do
    id: end
    title: Compare acked and stored
    text: Stop the publish load. Each acked message should be in the stream.
    point: cluster.load
    until: { see: load.missing, stream: LAB_UPGRADE, is: 0 }
    waits: Waiting for the load to stop, and for the comparison
    forMe: [{ do: load.stop }]
    measure:
      - { name: acked, label: Acked, see: load.acked }
      - { name: failed, label: Refused, see: load.failed }
      - { name: missing, label: Acked but missing, see: load.missing, stream: LAB_UPGRADE }
  - kind: results
    id: results
    title: What was measured
    text: |
      {{acked}} were acked during the upgrade, and {{missing}} are missing. While the last nodes restarted, the longest time without
      an ack was {{gap}}.

      Servers of two versions work together safely as long as nobody uses an option that only the new version knows.

      **You can go back, but not always.** With plain streams you can return to 2.10 in the same order. After somebody used a new option,
      an old server would damage the stream: Jetlab then refuses the old version and names the stream.
    rows:
      - { value: missing, prediction: guess-lost }
      - { value: halfway, prediction: guess-new }
      - { value: gap }
      - { value: failed }
