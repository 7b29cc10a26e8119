# yaml-language-server: $schema=../schemas/experiment.schema.json
name: Kill a leader, seen from the other region
hypothesis: The region of the stream elects a new leader by itself. A client in the other region continues without a loss.
explanation: |
  All replicas vote inside their region, so the distance to the other region does not make the election longer. The client finds
  the new leader through the gateway.

  The client needs no list of the new leader. It publishes to a subject, and the servers know where its stream is.

  If the gateway of the client's server led to the killed node, the gap also includes its reconnect. In the lab that takes
  about 5 s and now and then 30 s, because the server tries one proxy a second, at random.
seed: 45
lab: regions
stream: { name: EXP_REGION_LEADER, subjects: [exp.region-leader.>], num_replicas: 3, region: east }
publishers:
  - { name: far, subjects: [exp.region-leader.a], rate: 100, node: { by: node, node: n4 }, stays: true, patience: 90s }
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: inject, id: kill, fault: { kind: node.kill, aim: { by: leader, group: stream/EXP_REGION_LEADER } } }
  - { do: wait, for: new-leader, within: 30s }
  - { do: wait, for: publishing, within: 60s }
  - { do: heal, id: kill }
  - { do: wait, for: whole, within: 60s }
limits: { publishGap: 60s }
