# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: gone-for-good
title: A server is gone for good
summary: 'A machine never comes back: what the cluster repairs, what you must do, and what is lost'
chapter: { number: 4, title: Failover }
order: 62
goal: |
  A node dies and stays dead. You add a new one, and then remove the dead one for good. What becomes of a stream with three
  replicas, and of a stream with one? The lesson takes a node that has no only copy of your own streams, and does not begin if
  there is none.
minutes: 9
nodes: 3
requires: [one-two-three]
sees:
  - { icon: fault, text: a node that dies and does not return }
  - { icon: storage, text: where the replicas are after each step }
  - { icon: loss, text: what becomes of a stream with one replica }
changes:
  streams: [LAB_ORDERS, LAB_SINGLE]
  cluster: a node is killed and removed for good, and one is added; this affects your replicas too
setUp:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders], replicas: 3 }
  - { do: stream.create, stream: LAB_SINGLE, subjects: [lab.single], replicas: 1 }
  - { do: replica.setApart, stream: LAB_SINGLE }
  - { do: publish, subject: lab.single, count: 50 }
  - { do: wait, until: { see: stream.messages, stream: LAB_SINGLE, is: 50 } }
  - { do: load.start, stream: LAB_ORDERS, subjects: [lab.orders], rate: 100 }
steps:
  - kind: explain
    id: streams
    title: Two streams
    text: |
      `LAB_ORDERS` has a replica on each node, and gets 100 messages per second. `LAB_SINGLE` has one replica with {{before}}, on
      {{victim}}.

      So far every node that died came back with its disk. This one will not.
    point: cluster.raft
    measure:
      - { name: victim, label: The node that is lost, see: leader, group: LAB_SINGLE, at: begin }
      - { name: before, label: In LAB_SINGLE before, see: stream.messages, stream: LAB_SINGLE, at: begin }
  - kind: do
    id: kill
    title: Lose the machine
    text: Kill {{victim}}, and do not start it again. The other two are a quorum, so `LAB_ORDERS` goes on.
    point: node.named.kill
    until:
      all:
        - { see: node.state, node: value victim, is: down }
        - { see: leader, group: LAB_ORDERS, isNot: '', differsFrom: victim }
        - { see: leader, group: meta, isNot: '', differsFrom: victim }
        - { see: load.gapNow, atMost: 0 }
    waits: Waiting for {{victim}} to die, and for the other two to go on
    forMe: [{ do: node.kill, node: value victim }]
    figures:
      - { label: Complete replicas, see: replicas.whole, stream: LAB_ORDERS }
      - { label: Acked per second, see: load.perSecond }
  - kind: predict
    id: guess-spare
    title: A new machine arrives
    question: A new, empty node joins the cluster. How many complete replicas does LAB_ORDERS have a few seconds later?
    choices:
      - id: three
        text: 'Three: the new node takes the place of the dead one'
        because: A new node joins the meta group only. No replica moves to it by itself.
      - id: two
        text: 'Two: the dead node keeps its place'
        right: true
        because: The servers cannot know whether a node is dead or only restarting. They wait for it until somebody removes it.
  - kind: do
    id: add
    title: Add a node
    text: In the menu **…** at the top right, choose **Add a node**.
    point: cluster.menu
    until: { see: change.done, change: add, is: true }
    waits: Waiting for a new node to join
    forMe: [{ do: node.add, upTo: 4 }]
    figures: [{ label: Members of the meta group, see: members, group: meta }]
    measure: [{ name: spare, label: The new node, see: node, node: newest node }]
  - kind: observe
    id: nothing
    title: Watch the new node
    text: |
      Watch the column of {{spare}} for five seconds. The cluster has four members now, so the meta group needs three for its quorum.
      **Exactly three are up:** the new node has made the cluster no safer.
    point: cluster.raft
    until: { all: [{ see: elapsed, atLeast: 5000 }, { see: replicas.whole, stream: LAB_ORDERS, atLeast: 2 }] }
    waits: Waiting for 5 s to pass
    figures:
      - { label: Replicas on the new node, see: node.replicas, node: value spare }
      - { label: Complete replicas, see: replicas.whole, stream: LAB_ORDERS }
    measure:
      - { name: meta-members, label: Members of the meta group, see: members, group: meta }
      - { name: on-spare, label: On the new node, see: node.replicas, node: value spare }
      - { name: waiting, label: Complete before the removal, see: replicas.whole, stream: LAB_ORDERS }
  - kind: predict
    id: guess-single
    title: Remove the dead node
    question: You tell the cluster that the dead node will never return. What becomes of LAB_SINGLE?
    choices:
      - id: whole
        text: It comes back on another node, with its messages
        because: They were only on the disk that is gone.
      - id: deleted
        text: It is deleted
        because: The stream stays in the meta group, which gives it to another node.
      - id: empty
        text: It comes back on another node, empty
        right: true
        because: The meta group has the configuration of the stream, but not its messages. Its sequence begins again at 1, and publishers get no error.
  - kind: do
    id: remove
    title: Remove it
    text: |
      In the menu of {{victim}}, choose **Remove**. Read the preview before you confirm. The servers give no such warning.
    point: node.named.menu
    until:
      all:
        - { see: member, group: meta, node: value victim, is: false }
        - { see: replicas.whole, stream: LAB_ORDERS, is: 3 }
        - { see: leader, group: LAB_SINGLE, isNot: '', differsFrom: victim }
        - { see: stream.messages, stream: LAB_SINGLE, differsFrom: before }
    waits: Waiting for {{victim}} to be removed, and for the streams to have leaders
    forMe: [{ do: node.remove, node: value victim }]
    figures:
      - { label: Complete replicas, see: replicas.whole, stream: LAB_ORDERS }
      - { label: In LAB_SINGLE, see: stream.messages, stream: LAB_SINGLE }
    measure:
      - { name: whole, label: Complete after the removal, see: replicas.whole, stream: LAB_ORDERS }
      - { name: after, label: In LAB_SINGLE afterwards, see: stream.messages, stream: LAB_SINGLE }
    notes: The steps of the change show the request. In production it is nats server cluster peer-remove, with the system account.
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
      - { name: missing, label: Acked but missing in LAB_ORDERS, see: load.missing, stream: LAB_ORDERS }
  - kind: results
    id: results
    title: What was measured
    text: |
      Beside the new node, `LAB_ORDERS` stayed at {{waiting}} until {{victim}} was removed. Then it had {{whole}}, and of {{acked}}
      that were acked, {{missing}} are missing. `LAB_SINGLE` had {{before}}, and has {{after}}.

      The removal moves every replica of the dead node, also those of your own streams.

      So a lost machine takes two steps: **add** a server under a new name, then **remove** the old one. **Replace** in the menu of a
      node does both. What had one replica comes back only from a backup.
    rows:
      - { value: waiting, prediction: guess-spare }
      - { value: whole }
      - { value: missing }
      - { value: before }
      - { value: after, prediction: guess-single }
