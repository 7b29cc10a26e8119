# yaml-language-server: $schema=../schemas/lecture.schema.json
jetlab: lecture
version: 1
id: gone-in-ten
title: A server never comes back, in ten minutes
summary: 'A spare that nobody uses, a dead server replaced, and a living one evacuated: what moves, and what is lost'
order: 12
changes:
  streams: [LAB_ORDERS, LAB_SINGLE]
  cluster: nodes are killed, added, evacuated and replaced; your replicas move too
nodes: 3
lab:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders], replicas: 3 }
  - { do: stream.create, stream: LAB_SINGLE, subjects: [lab.single], replicas: 1 }
  - { do: replica.setApart, stream: LAB_SINGLE }
  - { do: publish, subject: lab.single, count: 50 }
  - { do: wait, until: { see: stream.messages, stream: LAB_SINGLE, is: 50 } }
load: { stream: LAB_ORDERS, subjects: [lab.orders], rate: 100 }

scenes:
  - id: spare
    title: A new machine arrives
    minutes: 3
    shows: { group: LAB_ORDERS }
    text: |
      One of three servers dies, and its disk with it. A new, empty server joins.
    question:
      ask: How many complete replicas does the stream have then?
      choices:
        - { id: two, text: Two, right: true }
        - { id: three, text: Three }
    act:
      do:
        - { do: node.kill, node: value dead }
        - { do: wait, within: 40s, until: { see: leader, group: meta, isNot: '', differsFrom: dead } }
        - { do: node.add }
        - { do: pause, for: 5s }
      until: { all: [{ see: members, group: meta, is: 4 }, { see: replicas.whole, stream: LAB_ORDERS, atLeast: 2 }] }
    measure:
      - { name: dead, label: Killed, see: node, node: follower of LAB_ORDERS, at: begin }
      - { name: waiting, label: Complete, see: replicas.whole, stream: LAB_ORDERS }
      - { name: on-spare, label: On the new server, see: node.replicas, node: newest node }
    answer:
      text: The dead server keeps its place until somebody **removes** it.
      values: [waiting, on-spare]
    notes: |
      Say that these are real servers, and that 100 messages arrive each second. The filled one leads.

      The servers cannot tell a dead machine from one that restarts. And with four members the meta group needs three, so the new
      server has made nothing safer.

  - id: replace
    title: Replace the dead server
    minutes: 3.5
    shows: { group: LAB_ORDERS }
    text: |
      A server dies, and is replaced. It also had the only replica of a second stream, with 50 messages.
    question:
      ask: What becomes of that second stream?
      choices:
        - { id: empty, text: It comes back empty, right: true }
        - { id: deleted, text: It is deleted }
        - { id: whole, text: It comes back whole }
    act:
      do:
        - { do: node.kill, node: value lost }
        - { do: wait, within: 40s, until: { see: leader, group: meta, isNot: '', differsFrom: lost } }
        - { do: node.replace, node: value lost }
        - { do: load.stop }
      until:
        all:
          - { see: replicas.whole, stream: LAB_ORDERS, is: 3 }
          - { see: load.missing, stream: LAB_ORDERS, is: 0 }
          - { see: leader, group: LAB_SINGLE, isNot: '', differsFrom: lost }
          - { see: stream.messages, stream: LAB_SINGLE, is: 0 }
    measure:
      - { name: lost, label: Killed, see: leader, group: LAB_SINGLE, at: begin }
      - { name: missing, label: Lost with three replicas, see: load.missing, stream: LAB_ORDERS }
      - { name: emptied, label: Left with one replica, see: stream.messages, stream: LAB_SINGLE }
    answer:
      text: The leader fills the new replica. What had **one replica** comes back empty, without an error.
      values: [missing, emptied]
    notes: |
      To replace is two steps: add a server under a new name, then remove the old one with nats server cluster peer-remove.

      The empty stream begins again at sequence 1. Publishers notice nothing.

  - id: evacuate
    title: Leave in good time
    minutes: 2.5
    shows: { group: LAB_ORDERS }
    text: |
      This time the server still runs. A spare joins, and the server is **evacuated** under load.
    question:
      ask: How many of the 50 messages does the second stream keep?
      number: { unit: messages, min: 0, max: 50, near: kept, within: 0 }
    act:
      do:
        - { do: node.add }
        - { do: node.evacuate, node: value old }
      until:
        all:
          - { see: node.replicas, node: value old, is: 0 }
          - { see: replicas.whole, stream: LAB_ORDERS, is: 3 }
          - { see: stream.messages, stream: LAB_SINGLE, is: 50 }
          - { see: load.gapNow, atMost: 0 }
    measure:
      - { name: old, label: Evacuated, see: leader, group: LAB_SINGLE, at: begin }
      - { name: kept, label: Left with one replica, see: stream.messages, stream: LAB_SINGLE }
      - { name: gap, label: Without an ack, see: load.gap }
    answer:
      text: Each replica is copied before the old one leaves. Pauses under 250 ms count as 0.
      values: [kept, gap]
    notes: The spare comes first. Without one, the server still answers "success", and leaves the stream with two replicas.

  - id: remember
    title: What to remember
    minutes: 1
    text: |
      | The server was | Left of 50 |
      |---|---|
      | Dead, replaced | {{emptied}} |
      | Evacuated | {{kept}} |

      With three replicas, lost: {{missing}}.

      **Add first. Then remove.**
    notes: All of it was measured in this room. After each step, read the members that the servers report.
