concept: saga-or-two-phase-commit
simulate: saga
algorithms:
  2pc: {generate: two-phase-commit, simulate: 2pc}
  saga: {generate: saga, simulate: saga}
  outbox: {generate: transactional-outbox, simulate: saga}
choices:
  - when: {services: one}
    choose: one transaction in the database, and a transactional outbox for messages about the change
    because: A single database already commits atomically. The outbox commits the message together with the change.
    instead-of:
      two-phase commit: one database does not need it
      publishing after the commit: a crash in between loses the message
    generate: [transactional-outbox, idempotent-consumer]
  - when: {algorithm: outbox}
    choose: store the message in the transaction of the change; a relay publishes it, and consumers deduplicate
    because: The change and its message are committed together, and the relay resends unacknowledged messages.
    instead-of:
      a dual write to database and broker: a crash between the two leaves only one of them
      two-phase commit with the broker: most brokers do not support it
    generate: [transactional-outbox, idempotent-consumer]
  - when: {isolation: required}
    choose: two-phase commit with a replicated coordinator, or better, move the data into one database
    because: >-
      Intermediate states must not be visible, and a saga cannot hide them. Two-phase commit hides them, and blocks its
      participants while the coordinator is down.
    instead-of:
      a saga: others see each step before the last one has succeeded
    generate: [two-phase-commit]
  - when: {algorithm: 2pc}
    choose: use a saga instead, unless intermediate states must stay hidden and all participants can prepare
    because: >-
      Participants of two-phase commit keep their locks while the coordinator is down, so one failure stops all of them.
      A saga commits each step separately, and compensates on failure.
    instead-of:
      two-phase commit: it blocks when its coordinator fails, and needs all participants at once
    generate: [two-phase-commit]
  - choose: "a saga: compensable steps, a pivot step, then steps that are retried until they succeed"
    because: >-
      No transaction spans several services. Each step commits separately, and compensations undo earlier steps if a
      later one is rejected.
    instead-of:
      two-phase commit: it holds locks in all services while the coordinator is down
      independent writes: a crash between them leaves only some of them
    generate: [saga, transactional-outbox, idempotent-consumer]
