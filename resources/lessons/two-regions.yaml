# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: two-regions
title: Two regions, one JetStream
summary: 'Two equal regions lose their connection: what stops, and what goes on'
chapter: { number: 4, title: Failover }
order: 180
goal: |
  Two regions of three nodes share one JetStream. You cut them apart, and find out who can still publish and who can still change
  something.
minutes: 6
nodes: 3
lab: regions
requires: [no-quorum]
sees:
  - { icon: link, text: two regions that cannot reach each other }
  - { icon: leader, text: who decides about streams during the cut }
  - { icon: check, text: what publishers notice }
changes:
  streams: [LAB_EAST]
  cluster: west is cut off from east
setUp:
  - { do: stream.create, stream: LAB_EAST, subjects: [lab.east], replicas: 3, region: east }
  - { do: load.start, stream: LAB_EAST, subjects: [lab.east], rate: 50, node: n1 }
  - { do: wait, until: { see: load.acked, atLeast: 50 } }
steps:
  - kind: explain
    id: before
    title: One JetStream for both
    text: |
      East and west have three nodes each, joined by gateways. All six decide together about streams and consumers: they are the
      **meta group**. `LAB_EAST` has its three replicas in east, and a client in east publishes to it.
    point: stage
    figures: [{ label: Acks per second, see: load.perSecond }]
  - kind: predict
    id: guess-change
    title: Who can create a stream?
    question: West and east cannot reach each other any more. Where can you still create a stream?
    choices:
      - id: both
        text: In both, each for itself
        because: Then both could create a stream with the same name. Raft exists to prevent that.
      - id: leader
        text: In the region of the meta leader
        because: A leader needs a majority. It steps down when it does not hear from three others.
      - id: nowhere
        text: In neither region
        right: true
        because: The majority of six nodes is four, and each region has three. Two equal halves stop each other.
  - kind: do
    id: cut
    title: Cut west off
    text: Select the line between the regions and press **Cut west off**. Then wait until the meta group has lost its majority.
    point: stage
    until: { all: [{ see: site.joined, site: west, is: false }, { see: quorum, group: meta, is: false }] }
    waits: Waiting for west to be cut off, and for the meta group to notice
    forMe: [{ do: site.cut, site: west }]
    measure: [{ name: apart, label: Majority of the meta group, see: quorum, group: meta }]
  - kind: observe
    id: meanwhile
    title: The publisher goes on
    text: |
      `LAB_EAST` needs two of its own three replicas, and all of them are in east. Its publisher waits for no node in west.
    until: { see: load.acked, atLeast: 300 }
    waits: Waiting for 300 acks in all
    figures: [{ label: Acks per second, see: load.perSecond }]
    measure: [{ name: gap, label: 'Longest time without an ack (0: none over 250 ms)', see: load.gap }]
  - kind: do
    id: heal
    title: Join them again
    text: Press **End cut**. As soon as the nodes have a majority again, they elect a meta leader.
    point: stage
    until: { all: [{ see: site.joined, site: west, is: true }, { see: quorum, group: meta, is: true }] }
    waits: Waiting for the cut to end, and for a majority of the meta group
    forMe: [{ do: faults.clear }]
    measure: [{ name: again, label: Majority after the cut, see: quorum, group: meta }]
  - kind: results
    id: results
    title: What was measured
    text: |
      During the cut the meta group had no majority, so nobody could create or change a stream. Publishing in east went on.

      A third region with one node, or another division such as three and two, gives one side the majority.
    rows:
      - { value: apart, prediction: guess-change }
      - { value: gap }
      - { value: again }
