# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: two-holders
title: Two holders of one lock
summary: A lease ends while its holder is paused. The holder does not know, and writes
chapter: { number: 5, title: State }
order: 20
goal: |
  Two programs share a lock in a bucket. One of them pauses for longer than its lease, and then finishes its job. You see that the
  lock does not stop this late write, and that a revision does.
minutes: 8
nodes: 3
requires: [two-writers]
sees:
  - { icon: clock, text: a lease that expires }
  - { icon: loss, text: an old price that replaces a new one }
  - { icon: key, text: the same write refused by its revision }
changes:
  buckets: [LAB_locks, LAB_prices]
setUp:
  - { do: bucket.create, bucket: LAB_locks, history: 1, ttl: 5s }
  - { do: bucket.create, bucket: LAB_prices, history: 10 }
  - { do: listen, subject: lab.refused.10071 }
  - { do: program.start, program: holder-a }
  - { do: wait, until: { see: key.value, bucket: LAB_locks, key: lock, is: holder-a } }
  - { do: program.start, program: holder-b }
steps:
  - kind: observe
    id: lease
    title: A lock that expires
    text: |
      Two programs run, and only one may set prices. Each tries to **create** the key `lock`, which succeeds only if the key does not
      exist. `holder-a` was first.

      The bucket keeps a value for 5 s, so a holder that dies does not keep the lock. This is a **lease**. The holder renews it each
      second: watch the revision grow.
    point: kv.keys
    until: { see: key.value, bucket: LAB_locks, key: lock, is: holder-a }
    figures:
      - { label: Holder, see: key.value, bucket: LAB_locks, key: lock }
      - { label: Revision, see: key.revision, bucket: LAB_locks, key: lock }
  - kind: do
    id: first-price
    title: Set a price
    text: |
      Publish **10** to `lab.price.set`, with Core NATS. Both programs get it. The holder checks its lease, and writes two keys of
      `LAB_prices`:

      - `plain` without a condition.
      - `fenced` with its **token**, the revision with which it created the lock. It reads the key first, gives up if the token there is
        higher, and writes only if the key still has the revision that it read.
    point: publish
    until:
      all:
        - { see: key.value, bucket: LAB_prices, key: plain, is: '10' }
        - { see: key.revisions, bucket: LAB_prices, key: fenced, atLeast: 1 }
    forMe: [{ do: publish, subject: lab.price.set, body: '10', how: core }]
    figures:
      - { label: plain, see: key.value, bucket: LAB_prices, key: plain }
      - { label: fenced, see: key.value, bucket: LAB_prices, key: fenced }
  - kind: predict
    id: guess-lock
    title: The holder pauses
    question: holder-a checks its lease for the next price, and then its process freezes. Its connection stays open. Who has the lock after 10 s?
    choices:
      - id: b
        text: holder-b
        right: true
        because: The key is not renewed, so it expires. The next create of holder-b succeeds.
      - id: nobody
        text: Nobody, until holder-a continues
        because: A key that has expired does not exist, so anybody can create it.
      - id: a
        text: 'holder-a: it is still connected'
        because: A key does not belong to a connection. Only its age counts.
    notes: Ask what freezes a process. A garbage collection, a suspended virtual machine, swapping, a breakpoint.
  - kind: do
    id: freeze
    title: Freeze it in the middle of a job
    text: |
      Publish **20** to `lab.price.slow`, with Core NATS. `holder-a` makes all its checks for this price, and freezes just before it
      writes. Wait until its lease has expired.
    point: publish
    enter:
      - { do: publish, subject: lab.price.set, body: '10', how: core }
      - { do: wait, until: { see: key.revisions, bucket: LAB_prices, key: fenced, atLeast: 1 } }
    until:
      all:
        - { see: key.value, bucket: LAB_locks, key: lock, is: holder-b }
        - { see: key.revisions, bucket: LAB_prices, key: plain, atLeast: 1 }
    forMe: [{ do: publish, subject: lab.price.slow, body: '20', how: core }]
    figures:
      - { label: Holder, see: key.value, bucket: LAB_locks, key: lock }
      - { label: plain, see: key.value, bucket: LAB_prices, key: plain }
    measure:
      - { name: next-holder, label: Holder during the pause, see: key.value, bucket: LAB_locks, key: lock }
      - { name: during, label: Price while holder-a is frozen, see: key.value, bucket: LAB_prices, key: plain }
      - { name: old-fenced, label: Key fenced before holder-b wrote, see: key.value, bucket: LAB_prices, key: fenced }
  - kind: do
    id: new-price
    title: The new holder works
    text: |
      Now both programs believe that they hold the lock. Publish **30** to `lab.price.set`. This is the newest price, and {{next-holder}}
      writes it with its higher token.
    point: publish
    until:
      all:
        - { see: key.value, bucket: LAB_prices, key: plain, is: '30' }
        - { see: key.value, bucket: LAB_prices, key: fenced, differsFrom: old-fenced }
    forMe: [{ do: publish, subject: lab.price.set, body: '30', how: core }]
    figures:
      - { label: plain, see: key.value, bucket: LAB_prices, key: plain }
      - { label: fenced, see: key.value, bucket: LAB_prices, key: fenced }
    measure:
      - { name: new-fenced, label: Key fenced after holder-b wrote, see: key.value, bucket: LAB_prices, key: fenced }
  - kind: predict
    id: guess-plain
    title: The old holder continues
    question: holder-a continues where it stopped, with the price 20 and without the lock. What is in the key plain afterwards?
    choices:
      - id: old
        text: '20: the old price replaces the new one'
        right: true
        because: holder-a checked its lease before the pause. The server does not know that this key has anything to do with the lock.
      - id: notices
        text: '30: holder-a notices that its lease is over'
        because: It notices at its next renewal, after the write. One more check would not help, since a pause can follow any check.
      - id: refused
        text: '30: the server refuses a write without the lock'
        because: For the server the lock is a key like any other. It protects nothing.
  - kind: predict
    id: guess-fenced
    title: And the other key
    question: holder-a also writes 20 to the key fenced, with the revision that it read before the pause. What happens?
    choices:
      - id: refused
        text: The server refuses the write
        right: true
        because: 'The key has a newer revision: 10071, wrong last sequence. The server checks and writes in one step, so no pause fits in between.'
      - id: stored
        text: It is stored, like the other one
        because: This write names a revision, and holder-b has written the key since then.
  - kind: do
    id: resume
    title: Let it continue
    text: Let Jetlab do this step. It ends the pause of `holder-a`. Then look at the history of both keys.
    point: kv.keys
    until:
      all:
        - { see: key.value, bucket: LAB_prices, key: plain, isNot: '30' }
        - { see: heard, subject: lab.refused.10071, atLeast: 1 }
        - { see: key.value, bucket: LAB_prices, key: fenced, sameAs: new-fenced }
    forMe: [{ do: program.resume, program: holder-a }]
    figures:
      - { label: plain, see: key.value, bucket: LAB_prices, key: plain }
      - { label: fenced, see: key.value, bucket: LAB_prices, key: fenced }
    measure:
      - { name: plain, label: Key plain in the end, see: key.value, bucket: LAB_prices, key: plain }
      - { name: fenced, label: Key fenced in the end, see: key.value, bucket: LAB_prices, key: fenced }
      - { name: plain-writes, label: Stored for plain, see: key.revisions, bucket: LAB_prices, key: plain }
      - { name: fenced-writes, label: Stored for fenced, see: key.revisions, bucket: LAB_prices, key: fenced }
      - { name: refused, label: Reports of holder-a about a refusal with 10071, see: heard, subject: lab.refused.10071 }
      - { name: last-holder, label: Holder in the end, see: key.value, bucket: LAB_locks, key: lock }
  - kind: results
    id: results
    title: What was measured
    text: |
      The lock worked as designed: {{last-holder}} has it. Still `plain` is {{plain}}, although 30 is the newest price. The key `fenced`
      kept {{fenced}}.

      A lease cannot stop a holder that does not know that it has ended. The place that stores the data must refuse the late write.
      The **revision** does that if the holder has read the key before the pause, and the **token** if it reads it afterwards. With a
      database, store the token in the row, and update only where it is not higher than yours.
    rows:
      - { value: next-holder, prediction: guess-lock }
      - { value: plain, prediction: guess-plain }
      - { value: fenced, prediction: guess-fenced }
      - { value: refused }
