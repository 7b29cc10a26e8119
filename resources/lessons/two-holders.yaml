# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: two-holders
title: Two holders of one lock
summary: The holder of a lock freezes in the middle of a job. What does the lock still protect
chapter: { number: 5, title: State }
order: 20
goal: |
  Two programs share a lock in a bucket. One of them freezes in the middle of a job, and later finishes it. Who has the lock meanwhile,
  and which price is stored in the end?
minutes: 8
nodes: 3
requires: [two-writers]
sees:
  - { icon: clock, text: both programs and the lease on a time axis }
  - { icon: loss, text: what becomes of a late write }
  - { icon: key, text: a write with a condition beside one without }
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
      second: watch its bar grow.
    point: lease.plain
    until: { see: key.value, bucket: LAB_locks, key: lock, is: holder-a }
    waits: Waiting for holder-a to take the lock
    figures:
      - { label: Holder, see: key.value, bucket: LAB_locks, key: lock }
      - { label: Revision, see: key.revision, bucket: LAB_locks, key: lock }
  - kind: do
    id: first-price
    title: Set a price
    text: |
      Publish **10** to `lab.price.set`, with Core NATS. Both programs get it. The holder checks its lease, and writes the price to the key
      `plain` of `LAB_prices`.
    point: publish
    screen: lease.plain
    until:
      all:
        - { see: key.value, bucket: LAB_prices, key: plain, is: '10' }
        - { see: key.revisions, bucket: LAB_prices, key: fenced, atLeast: 1 }
    waits: Waiting for the price 10
    forMe: [{ do: publish, subject: lab.price.set, body: '10', how: core }]
    figures:
      - { label: Price, see: key.value, bucket: LAB_prices, key: plain }
  - kind: predict
    id: guess-lock
    title: The holder pauses
    question: holder-a checks its lease for the next price, and then its process freezes. Its connection stays open. Who has the lock after 10 s?
    choices:
      - id: nobody
        text: Nobody, until holder-a continues
        because: A key that has expired does not exist, so anybody can create it.
      - id: a
        text: 'holder-a: it is still connected'
        because: A key does not belong to a connection. Only its age counts.
      - id: b
        text: holder-b
        right: true
        because: The key is not renewed, so it expires. The next create of holder-b succeeds.
    notes: Ask what freezes a process. A garbage collection, a suspended virtual machine, swapping, a breakpoint.
  - kind: do
    id: freeze
    title: Freeze it in the middle of a job
    text: |
      Publish **20** to `lab.price.slow`, with Core NATS. `holder-a` makes all its checks for this price, and freezes just before it
      writes. Wait until its lease has expired.
    point: publish
    screen: lease.plain
    enter:
      - { do: publish, subject: lab.price.set, body: '10', how: core }
      - { do: wait, until: { see: key.revisions, bucket: LAB_prices, key: fenced, atLeast: 1 } }
    until:
      all:
        - { see: key.value, bucket: LAB_locks, key: lock, is: holder-b }
        - { see: key.revisions, bucket: LAB_prices, key: plain, atLeast: 1 }
    waits: Waiting for the freeze, and for the lease to expire
    forMe: [{ do: publish, subject: lab.price.slow, body: '20', how: core }]
    figures:
      - { label: Holder, see: key.value, bucket: LAB_locks, key: lock }
      - { label: Price, see: key.value, bucket: LAB_prices, key: plain }
    measure:
      - { name: next-holder, label: Holder during the pause, see: key.value, bucket: LAB_locks, key: lock }
      - { name: during, label: Price while holder-a is frozen, see: key.value, bucket: LAB_prices, key: plain }
      - { name: old-fenced, label: Key fenced before holder-b wrote, see: key.value, bucket: LAB_prices, key: fenced }
  - kind: do
    id: new-price
    title: The new holder works
    text: |
      Now both programs believe that they hold the lock. Publish **30** to `lab.price.set`. This is the newest price, and {{next-holder}}
      writes it.
    point: publish
    screen: lease.plain
    until:
      all:
        - { see: key.value, bucket: LAB_prices, key: plain, is: '30' }
        - { see: key.value, bucket: LAB_prices, key: fenced, differsFrom: old-fenced }
    waits: Waiting for the price 30
    forMe: [{ do: publish, subject: lab.price.set, body: '30', how: core }]
    figures:
      - { label: Price, see: key.value, bucket: LAB_prices, key: plain }
    measure:
      - { name: new-fenced, label: Key fenced after holder-b wrote, see: key.value, bucket: LAB_prices, key: fenced }
  - kind: predict
    id: guess-plain
    title: The old holder continues
    question: holder-a continues where it stopped, with the price 20 and without the lock. What is in the key plain afterwards?
    choices:
      - id: notices
        text: '30: holder-a notices that its lease is over'
        because: It notices at its next renewal, after the write. One more check would not help, since a pause can follow any check.
      - id: old
        text: '20: the old price replaces the new one'
        right: true
        because: holder-a checked its lease before the pause. The server does not know that this key has anything to do with the lock.
      - id: refused
        text: '30: the server refuses a write without the lock'
        because: For the server the lock is a key like any other. It protects nothing.
  - kind: do
    id: resume
    title: Let it continue
    text: Let Jetlab do this step. It ends the pause of `holder-a`. Watch the price.
    point: lease.plain
    until:
      all:
        - { see: key.value, bucket: LAB_prices, key: plain, isNot: '30' }
        - { see: heard, subject: lab.refused.10071, atLeast: 1 }
        - { see: key.value, bucket: LAB_prices, key: fenced, sameAs: new-fenced }
    waits: Waiting for holder-a to continue
    forMe: [{ do: program.resume, program: holder-a }]
    figures:
      - { label: Price, see: key.value, bucket: LAB_prices, key: plain }
    measure:
      - { name: plain, label: Key plain in the end, see: key.value, bucket: LAB_prices, key: plain }
      - { name: plain-writes, label: Stored for plain, see: key.revisions, bucket: LAB_prices, key: plain }
      - { name: refused, label: Writes that the server refused, see: heard, subject: lab.refused.10071 }
      - { name: last-holder, label: Holder in the end, see: key.value, bucket: LAB_locks, key: lock }
  - kind: explain
    id: harm
    title: The lock did not help
    text: |
      The price is {{plain}} again, although 30 is the newest one. Nothing failed: the lease expired as it should, and `holder-a` made
      every check. It only made them before its pause.
    point: lease.plain
  - kind: predict
    id: guess-fenced
    title: A write with a condition
    text: |
      Both programs also wrote each price to a second key, `fenced`. For it they read the key first, and name the **revision** that they
      read when they write.
    question: holder-a read the key fenced before its pause, and wrote 20 afterwards. What happened?
    choices:
      - id: refused
        text: The server refused the write
        right: true
        because: 'The key has a newer revision, so the answer is error 10071, wrong last sequence. The server checks and writes in one step, so no pause fits in between.'
      - id: stored
        text: It was stored, like the other one
        because: This write names a revision, and holder-b has written the key since then.
  - kind: observe
    id: cure
    title: The server refuses the late write
    text: |
      Compare the two keys. `holder-b` had written `fenced` in the meantime, so the revision that `holder-a` named was old.

      A holder that reads the key only after its pause gets the newest revision. So the programs also store a **fencing token** with the
      price: the revision with which they created the lock. A holder that finds a higher token gives up.
    point: lease.fenced
    measure:
      - { name: fenced-writes, label: Prices stored in fenced, see: key.revisions, bucket: LAB_prices, key: fenced }
  - kind: results
    id: results
    title: What was measured
    text: |
      The lock worked as designed: {{last-holder}} has it. Still `plain` is {{plain}}, although 30 is the newest price. The key `fenced`
      kept the newest price.

      A lease cannot stop a holder that does not know that it has ended. The place that stores the data must refuse the late write.
      The **revision** does that if the holder has read the key before the pause, and the **token** if it reads it afterwards. With a
      database, store the token in the row, and update only where it is not higher than yours.
    rows:
      - { value: next-holder, prediction: guess-lock }
      - { value: plain, prediction: guess-plain }
      - { value: refused, prediction: guess-fenced }
      - { value: fenced-writes }
