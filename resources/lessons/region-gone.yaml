# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: region-gone
title: A region is gone
summary: A region is cut off, and a copy in the other one takes over
chapter: { number: 4, title: Failover }
order: 190
goal: |
  A copy in west follows a stream in east. East is cut off while clients publish, and you let the copy take over. Does it have
  every acked message?
minutes: 8
nodes: 3
lab: regions
requires: [two-regions]
sees:
  - { icon: link, text: a region that nobody reaches }
  - { icon: storage, text: a mirror that becomes the stream in use }
  - { icon: loss, text: the acked messages compared with the copy }
changes:
  streams: [LAB_SHOP, LAB_SHOP_WEST]
  cluster: west is cut off from east
setUp:
  - { do: stream.create, stream: LAB_SHOP, subjects: [lab.shop], replicas: 3, region: east }
  - { do: load.start, stream: LAB_SHOP, subjects: [lab.shop], rate: 50, node: n1 }
  - { do: wait, until: { see: load.acked, atLeast: 50 } }
steps:
  - kind: do
    id: copy
    title: Copy the stream to west
    text: On the overview of `LAB_SHOP`, press **Copy to west**. The copy is a mirror. It follows the stream a few milliseconds behind.
    point: streams.list
    until: { see: copy.state, copy: LAB_SHOP_WEST, is: following }
    waits: Waiting for a copy in west that follows LAB_SHOP
    forMe: [{ do: copy.create, stream: LAB_SHOP, region: west, copy: LAB_SHOP_WEST }]
  - kind: predict
    id: guess-loss
    title: The copy after a cut
    question: East is cut off, clients there publish on, and then the copy in west takes over. Does it have every acked message?
    choices:
      - id: some
        text: 'No: it lacks what was acked after the cut'
        right: true
        because: An ack says that two of three replicas in east have the message. It says nothing about west.
      - id: all
        text: 'Yes: an ack means that the message is safe everywhere'
        because: It is safe from the loss of a node. The copy gets it a moment later, and only while the regions are connected.
  - kind: do
    id: cut
    title: Cut the regions apart
    text: Select the line between the regions and press **Cut west off**. The load in east goes on.
    point: stage
    until: { all: [{ see: site.joined, site: west, is: false }, { see: load.acked, atLeast: 200 }] }
    waits: Waiting for west to be cut off, and for 200 acks in all
    forMe: [{ do: site.cut, site: west }]
  - kind: do
    id: take-over
    title: Let the copy take over
    text: |
      On the overview of `LAB_SHOP_WEST`, press **Take over in west**. West is no majority, so Jetlab asks whether it may rescue the region: its
      own three nodes then decide alone. Do this only if the other region is really gone.
    point: streams.list
    until: { see: copy.state, copy: LAB_SHOP_WEST, is: in-use }
    waits: Waiting for LAB_SHOP_WEST to take over
    forMe: [{ do: copy.takeOver, copy: LAB_SHOP_WEST }]
  - kind: do
    id: back
    title: East is back
    text: Stop the load, and press **End cut** on the line between the regions.
    point: stage
    until: { all: [{ see: site.joined, site: west, is: true }, { see: copy.missing, copy: LAB_SHOP_WEST, atLeast: 1 }] }
    waits: Waiting for the cut to end, and for the comparison of both streams
    forMe: [{ do: load.stop }, { do: faults.clear }]
    measure: [{ name: behind, label: Acked messages that the copy lacks, see: copy.missing, copy: LAB_SHOP_WEST }]
  - kind: do
    id: bring
    title: Finish the takeover
    text: |
      The former stream still has the messages that the copy lacks. Press **Bring them over** on its overview. Jetlab publishes each one to the copy, unless a client
      has already sent it again.
    point: streams.list
    until: { see: copy.missing, copy: LAB_SHOP_WEST, is: 0 }
    waits: Waiting for the missing messages to reach the copy
    forMe: [{ do: copy.bringOver, copy: LAB_SHOP_WEST }]
    measure: [{ name: lacks, label: Missing afterwards, see: copy.missing, copy: LAB_SHOP_WEST }]
  - kind: results
    id: results
    title: What was measured
    text: |
      The copy lacked {{behind}} when it took over. They were acked, and for the clients in west they did not exist until the regions
      were connected again.

      If you cannot accept this, write each message to both regions before you answer the customer. Each message then takes longer.
    rows:
      - { value: behind, prediction: guess-loss }
      - { value: lacks }
