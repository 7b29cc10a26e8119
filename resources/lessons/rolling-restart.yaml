# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: rolling-restart
title: A rolling restart
summary: 'Restart all three nodes under load: what do publishers notice'
chapter: { number: 4, title: Failover }
order: 70
goal: |
  An update restarts every node. You restart all three, one after the other, under load. How long do publishes wait, and how
  many messages are lost?
minutes: 6
nodes: 3
requires: [kill-versus-stop]
sees:
  - { icon: leader, text: who leads while each node restarts }
  - { icon: clock, text: how long publishes wait during the restarts }
  - { icon: check, text: whether any acked message is missing }
changes:
  streams: [LAB_ROLL]
  cluster: every node is restarted once
setUp:
  - { do: stream.create, stream: LAB_ROLL, subjects: [lab.roll.>], replicas: 3 }
steps:
  - kind: explain
    id: order
    title: One after the other
    text: |
      Two of three are a quorum, so one node can be down at any time. A rolling restart stops a node gracefully, starts it again,
      and waits until it is ready and has caught up. Only then does it stop the next node.
    point: stage
  - kind: do
    id: load
    title: Publish
    text: Start a publish load on `LAB_ROLL`, 100 messages per second.
    point: cluster.startLoad
    until: { all: [{ see: load.running, is: true }, { see: load.acked, atLeast: 100 }] }
    waits: Waiting for a publish load with 100 acks
    forMe: [{ do: load.start, stream: LAB_ROLL, subjects: [lab.roll.a], rate: 100 }]
    figures: [{ label: Acked, see: load.acked }]
  - kind: predict
    id: guess-gap
    title: How long do publishes wait
    question: All three nodes are restarted, one after the other. What is the longest time without an ack?
    enter: [{ do: load.start, stream: LAB_ROLL, subjects: [lab.roll.a], rate: 100 }]
    choices:
      - id: short
        text: '0 to 9 s: at most one election'
        right: true
        because: >-
          A leader that stops hands over in milliseconds, and its clients connect to another node within about a second. With
          three restarts in a row an election can still happen. In three test runs the longest waits were 0, 4.5 and 8.2 s.
      - id: election
        text: '4 to 9 s at each leader: always an election'
        because: This happens when a leader is killed. A leader that stops hands over first, so usually there is no such wait.
      - id: all
        text: As long as the whole restart takes
        because: At every moment two nodes are up and accept publishes.
  - kind: predict
    id: guess-lost
    title: How many are lost
    question: How many acked messages are missing afterwards?
    number: { unit: messages, min: 0, max: 1000, near: missing, within: 0 }
  - kind: do
    id: roll
    title: Restart all three
    text: |
      Restart the three nodes, one after the other: stop one, start it, wait until it is ready, then continue with the next. The
      menu of faults has **Rolling restart**, which does the same.
    point: stage
    until:
      all:
        - { see: nodes.restarted, is: 3 }
        - { see: nodes.ready, is: 3 }
        - { see: replicas.whole, stream: LAB_ROLL, is: 3 }
        - { see: load.perSecond, atLeast: 50 }
        - { see: load.gapNow, is: 0 }
    waits: Waiting for all three nodes to restart, and to catch up
    forMe: [{ do: rolling-restart }]
    figures:
      - { label: Restarted, see: nodes.restarted }
      - { label: Acked per second, see: load.perSecond }
      - { label: Longest gap, see: load.gap }
      - { label: Leader, see: leader, group: LAB_ROLL }
    measure:
      - { name: restarted, label: Nodes restarted, see: nodes.restarted }
      - { name: gap, label: 'Longest time without an ack (0: none over 250 ms)', see: load.gap }
      - { name: elections, label: A leader of LAB_ROLL was elected, see: elections, group: LAB_ROLL }
    notes: Watch how the leader changes before a node stops.
  - kind: do
    id: end
    title: Compare acked and stored
    text: Stop the publish load. Each acked message should be in the stream.
    point: cluster.load
    until: { see: load.missing, stream: LAB_ROLL, is: 0 }
    waits: Waiting for the load to stop, and for the comparison
    forMe: [{ do: load.stop }]
    measure:
      - { name: acked, label: Acked, see: load.acked }
      - { name: failed, label: Refused, see: load.failed }
      - { name: missing, label: Acked but missing, see: load.missing, stream: LAB_ROLL }
      - { name: unknown, label: 'Without an answer: these may be stored or not', see: load.unknown }
  - kind: results
    id: results
    title: What was measured
    text: |
      {{restarted}} were restarted while {{acked}} were acked. The longest time without an ack was {{gap}}, and {{missing}} are missing.

      The order makes it safe: a node stops only when the previous one has caught up. With two nodes down there would be no
      quorum.
    rows:
      - { value: gap, prediction: guess-gap }
      - { value: missing, prediction: guess-lost }
      - { value: unknown }
      - { value: elections }
      - { value: failed }
