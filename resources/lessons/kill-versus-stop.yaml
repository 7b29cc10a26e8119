# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: kill-versus-stop
title: Kill −9 and a graceful stop
summary: 'The leader is killed, then stopped: how long publishers wait'
chapter: { number: 4, title: Failover }
order: 20
goal: |
  A stream with three replicas takes acked publishes. You end its leader in two ways and measure how long no publish is acked.
minutes: 8
nodes: 3
programs: optional
requires: [quorum]
sees:
  - { icon: leader, text: who leads after the leader has ended }
  - { icon: clock, text: 'how long publishers wait, and why' }
  - { icon: check, text: whether any acked message is missing }
changes:
  streams: [LAB_FAILOVER]
  cluster: the leader of LAB_FAILOVER is killed once and stopped once
setUp:
  - { do: stream.create, stream: LAB_FAILOVER, subjects: [lab.failover, lab.orders.>], replicas: 3 }
  - { do: program.start, program: careful-publisher }
  - { do: load.start, stream: LAB_FAILOVER, subjects: [lab.failover], rate: 100 }
steps:
  - kind: explain
    id: before
    title: The stream is under load
    text: |
      `LAB_FAILOVER` has three replicas. 100 messages per second are published to it; each is acked when two of the three nodes
      have it. One node leads: every publish goes through it.
    point: node.leader
    figures:
      - { label: Leader, see: leader, group: LAB_FAILOVER }
      - { label: Acks per second, see: load.perSecond }
    measure: [{ name: first-leader, label: Leader before, see: leader, group: LAB_FAILOVER }]

  - kind: predict
    id: guess-kill
    title: Kill −9
    question: The leader's process is killed. How long is no publish acked?
    choices:
      - {
          id: moment,
          text: Less than a second,
          because: 'A closed connection tells a follower nothing about the leader: Raft uses only heartbeats.',
        }
      - {
          id: seconds,
          text: 3 to 12 seconds,
          right: true,
          because: 'Followers hear a heartbeat each second. Only after 4 to 9 seconds of silence does one of them ask for votes. These times are fixed in the server.',
        }
      - { id: never, text: 'Until the node is started again' }

  - kind: do
    id: kill
    title: Kill the leader
    text: |
      Kill {{first-leader}} with **Kill −9**. Watch the time without an ack.
    point: node.leader.kill
    until:
      all:
        - { see: leader, group: LAB_FAILOVER, differsFrom: first-leader }
        - { see: load.gap, atLeast: 250 }
        - { see: load.gapNow, atMost: 0 }
    waits: Waiting for {{first-leader}} to die, and for the next ack
    forMe: [{ do: node.kill, node: value first-leader }]
    figures:
      - { label: Without an ack, see: load.gap }
      - { label: Leader, see: leader, group: LAB_FAILOVER }
    measure:
      - { name: kill-gap, label: Without an ack after kill −9, see: load.gap }
      - { name: took-over, label: Leader after kill −9, see: leader, group: LAB_FAILOVER }

  - kind: do
    id: back
    title: Start it again
    text: |
      Start {{first-leader}}. It fetches what it missed from the leader and votes again.
    point: node.down.start
    until: { all: [{ see: nodes.ready, is: 3 }, { see: replicas.whole, stream: LAB_FAILOVER, is: 3 }] }
    waits: Waiting for {{first-leader}} to be ready, and to catch up
    forMe: [{ do: nodes.start }]
    figures:
      - { label: Nodes ready, see: nodes.ready }
      - { label: Replicas that have everything, see: replicas.whole, stream: LAB_FAILOVER }

  - kind: explain
    id: trace
    title: One order in the gap
    text: |
      The program `careful-publisher` was sending orders too. This is the trace of the one that met the kill.

      The program sent it again and again, with the same id. An attempt was acked only when the stream had a new leader.
    point: live.slowTrace

  - kind: predict
    id: guess-stop
    title: A graceful stop
    enter: []
    question: Now the leader is asked to stop (SIGTERM). How long is no publish acked?
    choices:
      - {
          id: moment,
          text: Less than a second,
          right: true,
          because: 'A server that gets SIGTERM hands its leaderships over first. So the followers do not have to wait for a missing heartbeat.',
        }
      - {
          id: seconds,
          text: 3 to 12 seconds,
          because: 'That is the time of an election after a crash. Here the old leader chooses its successor itself.',
        }

  - kind: do
    id: stop
    title: Stop the leader
    text: |
      {{second-leader}} leads now. Use **Stop** on its card.
    point: node.leader.stop
    measure:
      - { name: second-leader, label: Leader before the stop, see: leader, group: LAB_FAILOVER, at: begin }
      - { name: third-leader, label: Leader after the stop, see: leader, group: LAB_FAILOVER }
      - { name: stop-gap, label: Without an ack after a stop, see: load.gap }
    until:
      all:
        - { see: leader, group: LAB_FAILOVER, differsFrom: second-leader }
        - { see: node.ended, node: value second-leader, is: stopped }
        - { see: load.gapNow, atMost: 0 }
        - { see: load.perSecond, atLeast: 50 }
    waits: Waiting for {{second-leader}} to stop gracefully, and for the next ack
    forMe: [{ do: node.stop, node: value second-leader }]
    figures:
      - { label: Without an ack, see: load.gap }
      - { label: Leader, see: leader, group: LAB_FAILOVER }

  - kind: do
    id: count
    title: Count
    text: |
      Stop the load. Each acked message must be in the stream. Jetlab compares both.
    point: cluster.load
    until: { see: load.missing, stream: LAB_FAILOVER, is: 0 }
    waits: Waiting for the load to stop, and for the comparison
    forMe: [{ do: load.stop }]
    measure:
      - { name: acked, label: Acked publishes, see: load.acked }
      - { name: missing, label: Acked but missing, see: load.missing, stream: LAB_FAILOVER }
      - { name: unknown, label: 'Without an answer: these may be stored or not', see: load.unknown }

  - kind: results
    id: results
    title: What you measured
    text: |
      After kill −9 no publish was acked for {{kill-gap}}; after the stop for {{stop-gap}} (shorter times than 250 ms count as
      0). Both times another node took over, and of {{acked}} that were acked {{missing}} are missing.

      After a crash the followers cannot know at once whether the leader is dead or only slow, so they wait. You cannot configure
      this time. To end a node on purpose, use a graceful stop.
    rows:
      - { value: kill-gap, prediction: guess-kill }
      - { value: stop-gap, prediction: guess-stop }
      - { value: missing }
      - { value: unknown }
