# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: wipe-a-replica
title: A disk is lost
summary: 'A replica is wiped: what does it hold when its node is back'
chapter: { number: 4, title: Failover }
order: 60
goal: |
  A node loses all its stored data, as when its disk is replaced. You start it with an empty disk. What does its replica hold
  then?
minutes: 6
nodes: 3
requires: [quorum]
sees:
  - { icon: storage, text: the storage of a node emptied }
  - { icon: message, text: what happens to publishes without the node }
  - { icon: clock, text: the replica after its node has started }
changes:
  streams: [LAB_WIPE]
  cluster: a node is stopped, loses its stored data, and is started
setUp:
  - { do: stream.create, stream: LAB_WIPE, subjects: [lab.wipe.>], replicas: 3 }
  - { do: publish, subject: lab.wipe.a, count: 300 }
  - {
      do: wait,
      until:
        {
          all:
            [
              { see: stream.messages, stream: LAB_WIPE, atLeast: 300 },
              { see: replicas.whole, stream: LAB_WIPE, is: 3 },
            ],
        },
    }
steps:
  - kind: explain
    id: copies
    title: Three copies
    text: |
      `LAB_WIPE` holds {{before}}, each on three nodes. {{victim}} is a follower. It has its copy in files on its own disk.

      A wipe deletes **every** replica on that node. In a lesson Jetlab does this only if no stream has its only copy there.
    point: node.follower
    measure:
      - { name: before, label: Messages before, see: stream.messages, stream: LAB_WIPE, at: begin }
      - { name: victim, label: The node that is wiped, see: node, node: follower of LAB_WIPE, at: begin }
  - kind: predict
    id: guess
    title: An empty disk
    question: The node is stopped, its storage is removed, and it is started again. What does its replica contain then?
    choices:
      - id: nothing
        text: 'Nothing, until somebody restores a backup'
        because: The other two nodes have every message, and the leader sends them to the follower automatically.
      - id: new
        text: Only what is published from then on
        because: The leader also sends the older messages that a follower lacks.
      - id: all
        text: 'Everything, from the other nodes'
        right: true
        because: The leader sends what the follower lacks. This happens automatically.
      - id: lost
        text: 'Nothing, and the others lose theirs too'
        because: 'An empty node cannot delete data on the others. Two of three nodes still have every message.'
  - kind: do
    id: stop
    title: Stop the node
    text: Stop {{victim}}. You can wipe the storage of a stopped node only.
    point: node.named.stop
    until: { see: node.state, node: value victim, is: down }
    waits: Waiting for {{victim}} to stop
    forMe: [{ do: node.stop, node: value victim }]
  - kind: do
    id: wipe
    title: Wipe its storage
    text: Wipe the storage of {{victim}}. The dialog shows what the other nodes keep.
    point: node.named.wipe
    until: { see: node.wiped, node: value victim, is: true }
    waits: Waiting for the storage of {{victim}} to be wiped
    forMe: [{ do: node.wipe, node: value victim }]
    notes: The dialog of Wipe storage lists each stream and the nodes that keep it. Read it aloud before you confirm.
  - kind: do
    id: publish
    title: Publish without it
    text: Publish at least one message to `lab.wipe.b`. Two of three nodes are up, so the stream acks it.
    point: publish
    until: { see: published.acked, subject: lab.wipe.b, atLeast: 1 }
    waits: Waiting for an acked message on lab.wipe.b
    forMe: [{ do: publish, subject: lab.wipe.b, count: 20 }]
    measure: [{ name: meanwhile, label: Acked while the node was down, see: published.acked, subject: lab.wipe.b }]
  - kind: do
    id: start
    title: Start it with an empty disk
    text: Start {{victim}}. Its replica is complete when it reports as many messages as the leader has.
    point: node.named.start
    until:
      all:
        - { see: node.state, node: value victim, is: ready }
        - { see: replicas.whole, stream: LAB_WIPE, is: 3 }
        - { see: replica.behind, stream: LAB_WIPE, node: value victim, is: 0 }
    waits: Waiting for {{victim}} to be ready, and for the state of its replica
    forMe: [{ do: node.start, node: value victim }]
    figures:
      - { label: Behind the leader, see: replica.behind, stream: LAB_WIPE, node: value victim }
      - { label: Complete replicas, see: replicas.whole, stream: LAB_WIPE }
    measure:
      - {
          name: behind,
          label: Messages that the new replica lacks,
          see: replica.behind,
          stream: LAB_WIPE,
          node: value victim,
        }
      - { name: whole, label: Complete replicas, see: replicas.whole, stream: LAB_WIPE }
      - { name: took, label: Time from the start of this step to a complete replica, see: elapsed }
    notes: In a test the server reported "current" about 1 s after a restart, while a damaged replica had only half of its messages. So Jetlab compares the counts.
  - kind: do
    id: lead
    title: Make it the leader
    text: |
      Ask the leader of `LAB_WIPE` to step down until {{victim}} leads. The figures of a stream come from its leader, so now they
      come from the refilled replica.
    point: cluster.raft
    until:
      all:
        - { see: leader, group: LAB_WIPE, sameAs: victim }
        - { see: stream.messages, stream: LAB_WIPE, atLeast: 301 }
    waits: Waiting for {{victim}} to lead LAB_WIPE
    forMe: [{ do: leader.stepDown, group: LAB_WIPE, to: value victim }]
    measure: [{ name: after, label: Messages in the refilled replica, see: stream.messages, stream: LAB_WIPE }]
  - kind: results
    id: results
    title: What was measured
    text: |
      {{before}} were stored at first, and {{meanwhile}} came while {{victim}} was down. It started with an empty disk and was
      complete {{took}} after the step began. As leader it has {{after}}.

      So the loss of one disk loses no messages, if the other replicas stay complete until this one has caught up. Until then the
      stream tolerates no further failure.
    rows:
      - { value: before }
      - { value: after, prediction: guess }
      - { value: behind }
      - { value: took }
