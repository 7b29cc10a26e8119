# yaml-language-server: $schema=../schemas/experiment.schema.json
name: The leader never comes back
hypothesis: When the leader of an R3 stream is gone for good, a new node takes its place and no acked message is lost.
explanation: |
  Jetlab kills the leader of the stream, and never starts it again. The two followers elect a leader after 4 to 9 s, and the stream
  works with two of its three replicas. The servers do not replace the dead one by themselves. Jetlab starts a new node and
  removes the dead one from the meta group; only then does the stream get a third replica.

  Expect the gap of the election, no second one, and three complete replicas at the end. Afterwards the lab has a node with a new
  name, at the old address.
seed: 20261228
expect: { verdict: pass }
stream: { name: EXP_REPLACE_DEAD, subjects: [exp.replace-dead.>], num_replicas: 3 }
publishers:
  - { name: windowed, subjects: [exp.replace-dead.a], rate: 500, window: 100 }
  - { name: one-at-a-time, subjects: [exp.replace-dead.b], rate: 100, window: 1 }
consumers:
  - { name: worker, ack_wait: 3s }
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: inject, id: kill, fault: { kind: node.kill, aim: { by: leader, group: stream/EXP_REPLACE_DEAD } } }
  - { do: wait, for: new-leader, within: 20s }
  - { do: wait, for: publishing, within: 15s }
  - { do: node.replace, node: { fault: kill } }
  - { do: wait, for: whole, within: 30s }
# After a split vote the election takes twice as long.
limits: { publishGap: 20s, whole: 30s }
