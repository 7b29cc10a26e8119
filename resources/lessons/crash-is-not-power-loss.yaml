# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: crash-is-not-power-loss
title: All nodes crash at once
summary: What a crash loses, and what a power loss could
chapter: { number: 4, title: Failover }
order: 90
goal: |
  An ack says "stored by two of three". You kill all three processes at the same time, and start them again. Which acked
  messages are missing, and what does this test prove?
minutes: 8
nodes: 3
requires: [kill-versus-stop]
sees:
  - { icon: fault, text: all three processes killed at once }
  - { icon: storage, text: where an acked message is at that moment }
  - { icon: check, text: whether any acked message is missing }
  - { icon: loss, text: 'what a power loss could delete (explained, not tested)' }
changes:
  streams: [LAB_CRASH]
  cluster: all three nodes are killed and started again
setUp:
  - { do: stream.create, stream: LAB_CRASH, subjects: [lab.crash.>], replicas: 3 }
steps:
  - kind: explain
    id: where
    title: Where an acked message is
    text: |
      `LAB_CRASH` stores in files. When a server acks, it has **written** the message to a file; it has not yet **synced** it.
      Written data is in the page cache of the operating system, in memory. The server syncs it to the disk later, every
      `sync_interval`: 2 min by default.
    point: stage
    notes: Draw three boxes. Process, page cache, disk. A kill removes the first; a power failure removes the first two.
  - kind: do
    id: load
    title: Publish
    text: Start a publish load on `LAB_CRASH`, 100 messages per second.
    point: cluster.startLoad
    until: { all: [{ see: load.running, is: true }, { see: load.acked, atLeast: 200 }] }
    waits: Waiting for a publish load with 200 acks
    forMe: [{ do: load.start, stream: LAB_CRASH, subjects: [lab.crash.a], rate: 100 }]
    figures: [{ label: Acked, see: load.acked }]
  - kind: predict
    id: guess
    title: All three at once
    question: All three servers are killed with SIGKILL while publishes are acked, and started again. Which acked messages are missing?
    enter: [{ do: load.start, stream: LAB_CRASH, subjects: [lab.crash.a], rate: 100 }]
    choices:
      - id: unsynced
        text: 'Those that were not synced: up to two minutes of messages'
        because: SIGKILL ends the process. The data that it had written stays in the page cache of the operating system, and the new process reads it from there.
      - id: one
        text: 'Those that one of the nodes had not received yet'
        because: An ack means that two of three nodes had written the message.
      - id: nothing
        text: 'None: all of them are in the files'
        right: true
        because: 'A killed process loses only its own memory. The data that it has written is in the page cache of the operating system.'
    notes: People who know about sync_interval often predict a loss here. The lesson corrects this.
  - kind: do
    id: kill-all
    title: Kill all three
    text: |
      Kill n1, n2 and n3 with Kill −9. With the default `sync_interval`, messages acked in the last seconds are written, but
      usually not synced yet.
    point: stage
    until: { see: nodes.ready, is: 0 }
    waits: Waiting for all three nodes to be down
    forMe: [{ do: node.kill, node: n1 }, { do: node.kill, node: n2 }, { do: node.kill, node: n3 }]
    measure:
      - { name: kill-at, label: Beginning of the kills, see: clock, at: begin }
      - { name: acked-before, label: Acked when all were down, see: load.acked }
  - kind: do
    id: start
    title: Start them again
    text: Start all three. They read what is in their files, elect a leader, and take publishes.
    point: node.down.start
    until:
      all:
        - { see: nodes.ready, is: 3 }
        - { see: quorum, group: LAB_CRASH, is: true }
        - { see: load.perSecond, atLeast: 50 }
        - { see: load.gapNow, is: 0 }
    waits: Waiting for three ready nodes, and for acks
    forMe: [{ do: nodes.start }]
    figures: [{ label: Without an ack, see: load.gap }]
    measure: [{ name: gap, label: Longest time without an ack, see: load.gap, since: kill-at }]
  - kind: do
    id: end
    title: Compare acked and stored
    text: Stop the publish load. Jetlab also compares the messages that were acked before the kill.
    point: cluster.load
    until: { see: load.missing, stream: LAB_CRASH, is: 0 }
    waits: Waiting for the load to stop, and for the comparison
    forMe: [{ do: load.stop }]
    measure:
      - { name: acked, label: Acked, see: load.acked }
      - { name: missing, label: Acked but missing, see: load.missing, stream: LAB_CRASH }
      - { name: unknown, label: 'Without an answer: these may be stored or not', see: load.unknown }
  - kind: explain
    id: power
    title: What a power loss could delete
    text: |
      If all three machines lose power at the same moment, messages acked since the last sync can be lost: up to two minutes of
      them with the default `sync_interval`. Three replicas in one rack share that risk. `sync_interval: always` syncs before each
      ack, but reduces throughput. If only one machine loses power, it gets the missing messages from the two others.

      Jetlab cannot cut the power. The experiments **The disk of one node goes back**, **of two nodes**, **of all nodes**
      **simulate** it: Jetlab copies the disks, the stream acks more messages, Jetlab kills the nodes and restores the copies. In
      a test, restoring one disk lost nothing. Restoring all three lost 1,240 of 2,226 acked messages. A real power loss loses
      fewer messages, but it can leave a half-written one.
    point: lab.experiments
    notes: Run "The disks of all nodes go back" from the list of experiments after the lesson; it takes about half a minute, and it is expected to fail.
  - kind: results
    id: results
    title: What was measured, and what was not
    text: |
      All three processes were killed after {{acked-before}} were acked. Of {{acked}} in all, {{missing}} are missing. Publishes waited
      {{gap}}.

      This shows that a **crash of processes** loses no acked message. It proves **nothing about a power loss**, because your
      machine kept its page cache.
    rows:
      - { value: missing, prediction: guess }
      - { value: unknown }
      - { value: acked-before }
      - { value: gap }
