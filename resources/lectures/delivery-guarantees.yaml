# yaml-language-server: $schema=../schemas/lecture.schema.json
jetlab: lecture
version: 1
id: delivery-guarantees
title: Delivery guarantees by breaking them
summary: 'At most once, at least once, exactly once: each promise is tested where it breaks'
order: 20
changes:
  streams: [LAB_PAY, LAB_JOBS]
  buckets: [LAB_LEDGER]
  cluster: the leader of LAB_PAY is killed, and once two of three nodes
nodes: 3
lab:
  - { do: stream.create, stream: LAB_PAY, subjects: [lab.pay], replicas: 3, duplicate_window: 2s }

scenes:
  - id: at-most-once
    title: Nobody was listening
    minutes: 4
    lab: []
    text: |
      Core NATS delivers to everybody who listens **now**. Nothing is stored.

      Five messages are published to `lab.news`. Then a listener begins.
    question:
      ask: How many of the five messages does the listener get?
      number: { unit: messages, min: 0, max: 5, near: heard, within: 0 }
    act:
      do: [{ do: publish, subject: lab.news, count: 5, how: core }, { do: listen, subject: lab.news }]
    measure: [{ name: heard, label: Received by the late listener, see: heard, subject: lab.news }]
    answer:
      text: |
        {{heard}}. This is **at most once**: each message arrives once or never, and the publisher does not learn which.

        For a temperature each second this is right. For a payment it is not.
      values: [heard]
    notes: |
      Do not present this as a weakness. Ask which of their messages are worthless after a second.

  - id: ack
    title: What an ack promises
    minutes: 5
    text: |
      A stream on three brokers. 20 payments are published, and each is acked. Right after the last ack the leader is killed.
    figures:
      - { label: Messages, see: stream.messages, stream: LAB_PAY }
      - { label: Leader, see: leader, group: LAB_PAY }
    question:
      ask: How many of the 20 payments are still there?
      number: { unit: messages, min: 0, max: 20, near: kept, within: 0 }
    act:
      do:
        - { do: publish, subject: lab.pay, count: 20 }
        - { do: node.kill, node: value leader }
      until:
        all:
          - { see: leader, group: LAB_PAY, isNot: '' }
          - { see: leader, group: LAB_PAY, differsFrom: leader }
          - { see: stream.messages, stream: LAB_PAY, atLeast: 20 }
    measure:
      - { name: leader, label: Killed, see: leader, group: LAB_PAY, at: begin }
      - { name: kept, label: Payments in the stream, see: stream.messages, stream: LAB_PAY }
    answer:
      text: |
        {{kept}}. An ack says that two of three brokers have the message, not that one of them has received it.
      values: [kept]
    notes: If somebody asks about disks, the message is in the log of two brokers. How soon each log is forced to the disk is a setting.

  - id: no-ack
    title: And without an ack?
    minutes: 6
    text: |
      Two of three brokers are killed. One payment is published: no ack comes. Then the brokers are started.
    figures:
      - { label: Nodes ready, see: nodes.ready }
      - { label: Messages, see: stream.messages, stream: LAB_PAY }
    question:
      ask: Is the payment in the stream?
      choices:
        - { id: 'no', text: 'No: it was not acked' }
        - { id: 'yes', text: 'Yes: the leader had it' }
        - { id: either, text: 'Nobody can know in advance', right: true }
    act:
      do:
        - { do: node.kill, node: value first }
        - { do: node.kill, node: value second }
        - { do: publish, subject: lab.pay, refused: true, timeout: 2s }
        - { do: nodes.start }
      until: { all: [{ see: nodes.ready, is: 3 }, { see: replicas.whole, stream: LAB_PAY, is: 3 }] }
    measure:
      - { name: first, label: Killed, see: node, node: follower of LAB_PAY, at: begin }
      - { name: second, label: Killed too, see: node, node: other follower of LAB_PAY, at: begin }
      - { name: unsure, label: Payments in the stream, see: stream.messages, stream: LAB_PAY }
    answer:
      text: |
        This time the stream holds {{unsure}}. Another time it may be the other way.

        No ack is not a "no". It is "I do not know". A publisher that must not lose anything sends the message **again**.
      values: [unsure]
    notes: |
      Play the scene twice if there is time: press back. Sometimes the result differs, and this is the best proof.

  - id: retry
    title: Then send it again
    minutes: 4
    text: |
      The publisher got no answer and sends the payment a second time. In truth the first one had arrived.
    figures: [{ label: Messages, see: stream.messages, stream: LAB_PAY }]
    question:
      ask: How many payments does the stream hold?
      number: { unit: messages, min: 0, max: 5, near: twice, within: 0 }
    act:
      do: [{ do: publish, subject: lab.pay, body: 10 euro, count: 2 }]
      until: { see: stream.messages, stream: LAB_PAY, atLeast: 2 }
    measure: [{ name: twice, label: Payments in the stream, see: stream.messages, stream: LAB_PAY }]
    answer:
      text: |
        {{twice}}. This is **at least once**: nothing is lost, and some things come twice.
      values: [twice]
    notes: Ask who has been charged twice by a web shop. Somebody always has.

  - id: message-id
    title: Give it a name
    minutes: 4
    text: |
      The same again, but both messages have the header `Nats-Msg-Id: pay-1`.
    figures: [{ label: Messages, see: stream.messages, stream: LAB_PAY }]
    question:
      ask: What does the second publish get?
      choices:
        - { id: error, text: An error }
        - { id: ack, text: 'An ack, and nothing is stored', right: true }
        - { id: stored, text: 'An ack, and it is stored again' }
    act:
      do: [{ do: publish, subject: lab.pay, id: pay-1 }, { do: publish, subject: lab.pay, id: pay-1 }]
      until:
        {
          all:
            [{ see: published.acked, subject: lab.pay, is: 2 }, { see: stream.messages, stream: LAB_PAY, atLeast: 1 }],
        }
    measure:
      - { name: acks, label: Acks, see: published.acked, subject: lab.pay }
      - { name: duplicates, label: Of them for a duplicate, see: published.duplicates, subject: lab.pay }
      - { name: once, label: Payments in the stream, see: stream.messages, stream: LAB_PAY }
    answer:
      text: |
        {{acks}} acked, {{once}} stored. For the publisher a duplicate is a success: the payment is there.
      values: [acks, duplicates, once]
    notes: The id must come from the payment, not from the attempt. A new random id for each attempt is the usual mistake.

  - id: window
    title: How long does it remember?
    minutes: 4
    text: |
      The stream remembers the ids of its **duplicate window**: two minutes by default, two seconds here. The publisher was away for three seconds,
      and sends `pay-2` again.
    figures: [{ label: Messages, see: stream.messages, stream: LAB_PAY }]
    question:
      ask: How many payments does the stream hold now?
      number: { unit: messages, min: 0, max: 5, near: later, within: 0 }
    act:
      do:
        - { do: publish, subject: lab.pay, id: pay-2 }
        - { do: pause, for: 3s }
        - { do: publish, subject: lab.pay, id: pay-2 }
      until: { see: stream.messages, stream: LAB_PAY, atLeast: 2 }
    measure: [{ name: later, label: Payments in the stream, see: stream.messages, stream: LAB_PAY }]
    answer:
      text: |
        {{later}}. The window must be longer than the longest time for which a publisher tries again. That can be a weekend.
      values: [later]
    notes: A longer window costs memory for each id. This is a calculation, not a matter of taste.

  - id: worker-dies
    title: The worker dies before its ack
    minutes: 5
    lab:
      - { do: stream.create, stream: LAB_JOBS, subjects: [lab.jobs], replicas: 3 }
      - { do: consumer.create, stream: LAB_JOBS, consumer: worker, ack_wait: 2s }
      - { do: publish, subject: lab.jobs, body: send an invoice }
    shows: { screen: consumers, stream: LAB_JOBS }
    text: |
      Now the other side. A worker takes a job, sends the invoice, and dies before it can ack.
    figures:
      - { label: In the stream, see: stream.messages, stream: LAB_JOBS }
      - { label: Given to workers, see: consumer.deliveries, stream: LAB_JOBS, consumer: worker }
    question:
      ask: What happens to the job?
      choices:
        - { id: gone, text: 'It is done: the worker had it' }
        - { id: again, text: Another worker gets it too, right: true }
        - { id: stuck, text: It waits until somebody looks }
    act:
      do:
        - { do: pull, stream: LAB_JOBS, consumer: worker, answer: none }
        - { do: pull, stream: LAB_JOBS, consumer: worker, answer: ack }
    measure:
      - { name: attempt, label: Delivery number, see: delivery.attempt, stream: LAB_JOBS, consumer: worker }
      - { name: again, label: Time between the two, see: delivery.again, stream: LAB_JOBS, consumer: worker }
    answer:
      text: |
        It came again after {{again}}: the ack wait of the consumer is 2 s. The customer has **two** invoices.

        The server cannot know whether the invoice was sent. It knows only that no ack came.
      values: [attempt, again]
    notes: |
      Ask what would happen if the worker acked first and worked then. Exactly: at most once, on this side.

      There is no third order of the two.

  - id: order
    title: Does the order survive?
    minutes: 4
    lab:
      - { do: stream.create, stream: LAB_JOBS, subjects: [lab.jobs], replicas: 3 }
      - { do: consumer.create, stream: LAB_JOBS, consumer: worker, ack_wait: 2s }
      - { do: publish, subject: lab.jobs, count: 3 }
    shows: { screen: consumers, stream: LAB_JOBS }
    text: |
      Jobs 1, 2 and 3 wait. The worker fails with job 1 and goes on with the others.
    figures:
      - { label: Waiting, see: consumer.pending, stream: LAB_JOBS, consumer: worker }
      - { label: Without an ack, see: consumer.inFlight, stream: LAB_JOBS, consumer: worker }
    question:
      ask: In which order are the jobs done?
      choices:
        - { id: kept, text: '1, 2, 3: a stream has an order' }
        - { id: later, text: '2, 3, 1', right: true }
        - { id: stops, text: 'Only 1: the others wait for it' }
    act:
      do:
        - { do: pull, stream: LAB_JOBS, consumer: worker, answer: none }
        - { do: pull, stream: LAB_JOBS, consumer: worker, count: 2, answer: ack }
        - { do: pull, stream: LAB_JOBS, consumer: worker, answer: ack }
    measure:
      - { name: last-job, label: The last job, see: delivery.sequence, stream: LAB_JOBS, consumer: worker }
    answer:
      text: |
        Job {{last-job}} was the last one. The stream keeps its order. **Redelivery** does not.

        With `max_ack_pending: 1` the consumer waits for each ack. Then the order holds, and one job that fails stops all others.
      values: [last-job]
    notes: Ask for a pair of their messages where this matters. "Created" and "deleted" is the classic one.

  - id: effect
    title: Exactly once is an effect
    minutes: 5
    lab: [{ do: bucket.create, bucket: LAB_LEDGER }]
    shows: { screen: keys, bucket: LAB_LEDGER }
    text: |
      The invoice service gets the same job twice. Before it sends, it writes `invoice-7` to a table, **only if the key does not exist**.
    figures: [{ label: Revisions of invoice-7, see: key.revisions, bucket: LAB_LEDGER, key: invoice-7 }]
    question:
      ask: How many invoices are sent?
      number: { unit: times, min: 0, max: 5, near: sent, within: 0 }
    act:
      do:
        - { do: key.put, bucket: LAB_LEDGER, key: invoice-7, value: sent, only: absent }
        - { do: key.put, bucket: LAB_LEDGER, key: invoice-7, value: sent, only: absent, refused: true }
      until: { see: key.revisions, bucket: LAB_LEDGER, key: invoice-7, atLeast: 1 }
    measure:
      - { name: sent, label: Written, see: key.revisions, bucket: LAB_LEDGER, key: invoice-7 }
      - { name: conflicts, label: Refused, see: bucket.conflicts, bucket: LAB_LEDGER }
    answer:
      text: |
        Written: {{sent}}. Refused: {{conflicts}}. The message came twice, and its effect happened once.

        No broker can promise this alone, because the invoice leaves through another system. If the service dies between the write and the sending,
        somebody must look.
      values: [sent, conflicts]
    notes: |
      "Exactly once delivery" in a brochure means: deduplication when publishing, confirmed acks when consuming, within one system. Say this
      sentence slowly.

  - id: remember
    title: What to remember
    minutes: 4
    lab: []
    text: |
      | Promise | Where it breaks | Measured |
      |---|---|---|
      | At most once | nobody listens | {{heard}} of 5 |
      | At least once | the retry | {{twice}} for one payment |
      | A message id | after its window | {{later}} for one payment |
      | An ack after the work | the worker dies | delivery {{attempt}} |
      | Exactly once | as an effect, where you write | written {{sent}} |
    notes: |
      Let each person choose one flow of their own system and say which promise it has today. Then: which one it needs.
