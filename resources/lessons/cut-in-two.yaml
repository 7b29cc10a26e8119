# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: cut-in-two
title: Cut in two
summary: 'One node is cut off from the others: who can still write'
chapter: { number: 4, title: Failover }
order: 40
goal: |
  You cut one node off from the two others, twice. First your client is connected to one of the two, then to the node that is
  cut off. What happens to its publishes?
minutes: 10
nodes: 3
requires: [kill-versus-stop]
sees:
  - { icon: link, text: the routes of a node cut while it keeps running }
  - { icon: leader, text: who leads during the cut }
  - { icon: people, text: what a client sees on either side }
  - { icon: check, text: whether any acked message is missing }
changes:
  streams: [LAB_SPLIT]
  cluster: a node is cut from the others twice
setUp:
  - { do: stream.create, stream: LAB_SPLIT, subjects: [lab.split.>], replicas: 3 }
steps:
  - kind: explain
    id: links
    title: Links between nodes
    text: |
      {{leader}} leads `LAB_SPLIT`. All data between two nodes goes through a link that Jetlab can cut. A node that is cut off
      keeps running. Its clients stay connected to it, and it does not know what the other nodes do.
    point: stage
    measure: [{ name: leader, label: Leader at the beginning, see: leader, group: LAB_SPLIT, at: begin }]
  - kind: do
    id: load
    title: Publish from the majority
    text: |
      Start a publish load on `LAB_SPLIT`, 100 messages per second, **connected to a follower**. You choose the node in the load
      dialog.
    point: cluster.startLoad
    until:
      all:
        - { see: load.running, is: true }
        - { see: load.acked, atLeast: 100 }
        - { see: load.node, differsFrom: leader }
    waits: Waiting for a load that is connected to a follower, with 100 acks
    forMe:
      - { do: load.start, stream: LAB_SPLIT, subjects: [lab.split.a], rate: 100, node: follower of LAB_SPLIT }
    figures: [{ label: Client on, see: load.node }, { label: Acked, see: load.acked }]
    measure: [{ name: client, label: Node of the client, see: load.node }]
  - kind: predict
    id: guess-outside
    title: The leader is cut off
    question: The leader is cut from both others. Your client is on another node. What happens to its publishes?
    choices:
      - id: both
        text: They continue at once, on both sides
        because: 'If both sides accepted writes, their data would conflict. Only the side with a quorum accepts them.'
      - id: election
        text: They wait for an election and then continue
        right: true
        because: 'The two other nodes get no heartbeat and elect one of them after 4 to 9 s.'
      - id: whole
        text: They wait until the cut is over
        because: The two nodes on this side are a quorum. They do not need the third.
  - kind: do
    id: cut-leader
    title: Cut the leader off
    text: Isolate {{leader}}. It keeps running.
    point: node.leader.isolate
    until:
      all:
        - { see: faults.set, atLeast: 1 }
        - { see: leader, group: LAB_SPLIT, differsFrom: leader }
        - { see: load.perSecond, atLeast: 50 }
        - { see: load.gapNow, is: 0 }
    waits: Waiting for {{leader}} to be cut off, and for the effect on the load
    forMe: [{ do: isolate, node: value leader }]
    figures:
      - { label: Leader, see: leader, group: LAB_SPLIT }
      - { label: Without an ack, see: load.gap }
    measure:
      - { name: outside-at, label: Beginning of the first cut, see: clock, at: begin }
      - {
          name: outside,
          label: 'Longest time without an ack, client with the majority',
          see: load.gap,
          since: outside-at,
        }
      - { name: next, label: Leader elected by the majority, see: leader, group: LAB_SPLIT }
    notes: The isolated node may still report itself as leader for a while. It acks nothing. The leader with the higher term, on the other side, is the real one.
  - kind: do
    id: heal
    title: Connect them again
    text: |
      Clear the faults. The node that was cut off follows again. While it was alone it asked for votes, so it may return with a
      higher term and cause one more election.
    point: faults.clearAll
    until:
      all:
        - { see: faults.set, is: 0 }
        - { see: replicas.whole, stream: LAB_SPLIT, is: 3 }
        - { see: load.perSecond, atLeast: 50 }
        - { see: load.gapNow, is: 0 }
    waits: Waiting for the cut to end, and for three complete replicas
    forMe: [{ do: faults.clear }]
  - kind: predict
    id: guess-inside
    title: Your own node is cut off
    enter: [{ do: load.start, stream: LAB_SPLIT, subjects: [lab.split.a], rate: 100, node: follower of LAB_SPLIT }]
    measure: [{ name: inside-node, label: Node of the client, see: load.node, at: begin }]
    question: Now the node that your client is connected to is cut off. How long do its publishes wait?
    choices:
      - id: none
        text: 'Not at all: the client finds a node that works'
        because: A client changes its node only when its connection ends. This connection still works.
      - id: seconds
        text: '4 to 9 s, as before: the cluster elects'
        because: The cluster works again, but your client is connected to a node that cannot reach the leader.
      - id: whole
        text: 'Until the cut is over: the client stays on its node'
        right: true
        because: The client stays connected to a node that has no quorum. Nothing tells it to use another node.
    notes: This is the most important point of the lesson. Ask the class which nodes their applications connect to.
  - kind: do
    id: cut-client
    title: Cut your own node off
    text: Isolate {{inside-node}}, the node of the client, and wait ten seconds.
    point: node.named.isolate
    until:
      all:
        - { see: faults.set, atLeast: 1 }
        - { see: load.gapNow, atLeast: 10000 }
    waits: Waiting for {{inside-node}} to be cut off for 10 s
    forMe: [{ do: isolate, node: value inside-node }]
    figures:
      - { label: Without an ack, see: load.gap }
      - { label: Client on, see: load.node }
      - { label: The others have a quorum, see: quorum, group: LAB_SPLIT }
    measure:
      - { name: inside-at, label: Beginning of the second cut, see: clock, at: begin }
      - { name: majority, label: The other nodes had a quorum during the cut, see: quorum, group: LAB_SPLIT }
  - kind: do
    id: heal-again
    title: Connect them once more
    text: Clear the faults again. The client publishes again with the same message ids, so the stream stores no message twice.
    point: faults.clearAll
    until:
      all:
        - { see: faults.set, is: 0 }
        - { see: load.perSecond, atLeast: 50 }
        - { see: load.gapNow, is: 0 }
    waits: Waiting for the cut to end, and for acks
    forMe: [{ do: faults.clear }]
    measure:
      [
        {
          name: inside,
          label: 'Longest time without an ack, client with the minority',
          see: load.gap,
          since: inside-at,
        },
      ]
  - kind: do
    id: end
    title: Compare acked and stored
    text: Stop the publish load. Each acked message should be in the stream.
    point: cluster.load
    until: { see: load.missing, stream: LAB_SPLIT, is: 0 }
    waits: Waiting for the load to stop, and for the comparison
    forMe: [{ do: load.stop }]
    measure:
      - { name: acked, label: Acked, see: load.acked }
      - { name: missing, label: Acked but missing, see: load.missing, stream: LAB_SPLIT }
      - { name: unknown, label: 'Without an answer: these may be stored or not', see: load.unknown }
  - kind: results
    id: results
    title: What was measured
    text: |
      With the majority your client waited {{outside}}: one election, and {{next}} led. With the minority it waited {{inside}},
      until the cut was over. Did the other nodes have a quorum during the cut? {{majority}}. Of {{acked}} that were acked,
      {{missing}} are missing.

      So give clients the addresses of all nodes, set a timeout for each publish, and let an application that waits too long
      connect to another node.
    rows:
      - { value: outside, prediction: guess-outside }
      - { value: inside, prediction: guess-inside }
      - { value: majority }
      - { value: missing }
      - { value: unknown }
