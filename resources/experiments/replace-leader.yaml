# yaml-language-server: $schema=../schemas/experiment.schema.json
name: Replace the running leader
hypothesis: Replacing the node that leads an R3 stream loses no acked message and stops publishing for less than 3 s.
explanation: |
  Jetlab starts a new node, asks the servers to move every replica off the leader's node, waits until the new replicas have
  caught up, and then removes the old node. The leader hands over before it leaves, so nobody waits for an election timeout.

  Expect no gap or one of about a second, and no lost acked message. Afterwards the lab has a node with a new name, at the old
  address.
seed: 20261227
expect: { verdict: pass }
stream: { name: EXP_REPLACE_LEADER, subjects: [exp.replace-leader.>], num_replicas: 3 }
publishers:
  - { name: windowed, subjects: [exp.replace-leader.a], rate: 500, window: 100 }
  - { name: one-at-a-time, subjects: [exp.replace-leader.b], rate: 100, window: 1 }
consumers:
  - { name: worker, ack_wait: 3s }
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: node.replace, node: { by: leader, group: stream/EXP_REPLACE_LEADER } }
  - { do: wait, for: publishing, within: 15s }
  - { do: wait, for: whole, within: 30s }
limits: { publishGap: 3s, whole: 30s }
