# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: one-beside-three
title: One replica beside three
summary: 'The same dead node for two streams: what it means for each of them'
chapter: { number: 4, title: Failover }
order: 55
goal: |
  `LAB_ONE` has one replica, `LAB_THREE` three. You kill the node that has `LAB_ONE`, and publish to both. Which of them
  accepts messages, and when?
minutes: 7
nodes: 3
requires: [one-two-three]
sees:
  - { icon: clock, text: 'the same fault for two streams, side by side' }
  - { icon: storage, text: what each stream holds afterwards }
changes:
  streams: [LAB_ONE, LAB_THREE]
  cluster: the node of LAB_ONE is killed and started again
setUp:
  - { do: stream.create, stream: LAB_ONE, subjects: [lab.one], replicas: 1 }
  - { do: stream.create, stream: LAB_THREE, subjects: [lab.three], replicas: 3 }
  - { do: publish, subject: lab.one, count: 10 }
  - { do: publish, subject: lab.three, count: 10 }
steps:
  - kind: predict
    id: guess-which
    title: Which one goes on
    question: The node of LAB_ONE dies. It has a replica of LAB_THREE, too. Which stream accepts messages while the node is dead?
    choices:
      - { id: both, text: Both }
      - {
          id: three,
          text: Only LAB_THREE,
          right: true,
          because: 'Two of its three replicas are left. LAB_ONE has no other replica.',
        }
      - { id: neither, text: Neither }
    measure: [{ name: node, label: The node of LAB_ONE, see: leader, group: LAB_ONE, at: begin }]
  - kind: do
    id: kill
    enter: []
    title: Kill the node
    text: Kill {{node}}. Then publish to `lab.three` until it is acked.
    point: node.named.kill
    until:
      {
        all:
          [{ see: node.state, node: value node, is: down }, { see: published.acked, subject: lab.three, atLeast: 1 }],
      }
    waits: Waiting for {{node}} to die, and for your publishes to lab.three
    forMe:
      - { do: node.kill, node: value node }
      - { do: wait, until: { see: leader, group: LAB_THREE, differsFrom: node } }
      - { do: wait, until: { see: leader, group: LAB_THREE, isNot: '' } }
      - { do: publish, subject: lab.three, timeout: 10s }
    figures:
      - { label: Leader of LAB_ONE, see: leader, group: LAB_ONE }
      - { label: Leader of LAB_THREE, see: leader, group: LAB_THREE }
    measure:
      - { name: killed-at, label: Killed at, see: clock, at: begin }
      - { name: three-out, label: 'LAB_THREE, 3 replicas: until the next ack', see: elapsed, since: killed-at }
  - kind: do
    id: back
    title: Publish to the other one
    text: Publish to `lab.one`. Then start {{node}} and publish again, until it is acked.
    point: node.down.start
    until:
      all:
        - { see: nodes.ready, is: 3 }
        - { see: published.acked, subject: lab.one, atLeast: 1 }
        - { see: stream.messages, stream: LAB_ONE, atLeast: 11 }
        - { see: stream.messages, stream: LAB_THREE, atLeast: 11 }
    waits: Waiting for {{node}} to be ready, and for an acked message on lab.one
    forMe:
      - { do: publish, subject: lab.one, refused: true, timeout: 2s }
      - { do: nodes.start }
      - { do: wait, until: { see: leader, group: LAB_ONE, isNot: '' } }
      - { do: publish, subject: lab.one, timeout: 10s }
    measure:
      - { name: one-out, label: 'LAB_ONE, 1 replica: until the next ack', see: elapsed, since: killed-at }
      - { name: one-kept, label: Messages in LAB_ONE, see: stream.messages, stream: LAB_ONE }
      - { name: three-kept, label: Messages in LAB_THREE, see: stream.messages, stream: LAB_THREE }
  - kind: results
    id: results
    title: The same fault, side by side
    text: |
      | | LAB_ONE | LAB_THREE |
      |---|---|---|
      | Replicas | 1 | 3 |
      | Until the next ack | {{one-out}} | {{three-out}} |
      | Ends when | its node is back | the others have a leader |
      | Messages | {{one-kept}} | {{three-kept}} |

      Both times run from the kill to your next acked publish. For `LAB_THREE` it is short if {{node}} did not lead it, and some seconds if it did.
      For `LAB_ONE` it is as long as the node is away. If the disk is lost, its messages are lost as well.
    rows:
      - { value: three-out, prediction: guess-which }
      - { value: one-out }
      - { value: one-kept }
      - { value: three-kept }
