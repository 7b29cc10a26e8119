# yaml-language-server: $schema=../schemas/experiment.schema.json
name: The line to an edge goes silent
hypothesis: While the line passes no data, a client at the edge waits. When it works again, the client continues without a loss.
explanation: |
  Nobody closes the connection, so both servers believe in it until their pings stay without an answer. That takes minutes with the
  usual settings; the lab ends it after six seconds. Until then a message at the edge gets no refusal, only no answer.
seed: 48
lab: edge
stream: { name: EXP_EDGE_SILENT, subjects: [exp.edge-silent.>], num_replicas: 3 }
publishers:
  - { name: edge, subjects: [exp.edge-silent.a], rate: 50, node: { by: node, node: n4 }, stays: true, patience: 90s }
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: inject, id: silent, fault: { kind: link.black-hole, link: { site: shop } }, bound: 60s }
  - { do: wait, for: silent, within: 15s }
  - { do: wait, for: { fault: silent, is: proved }, within: 20s }
  - { do: heal, id: silent }
  - { do: wait, for: publishing, within: 60s }
  - { do: wait, for: whole, within: 30s }
