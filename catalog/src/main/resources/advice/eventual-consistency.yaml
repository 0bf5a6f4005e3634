concept: eventual-consistency
simulate: quorum
algorithms:
  last-writer-wins: {generate: lww-register, simulate: quorum}
  version-vectors: {generate: version-vector, simulate: quorum}
  crdt: {generate: or-set, simulate: crdt}
  gossip: {generate: phi-accrual-detector, simulate: gossip}
  read-repair: {generate: version-vector, simulate: quorum}
choices:
  - when: {consistency: [strong, sequential]}
    choose: do not use eventual consistency for this data; read and write through a leader or overlapping quorums
    because: Replicas converge only eventually, and until then a read can return stale data.
    instead-of:
      eventual consistency with short lag: a partition extends the lag for its whole duration
    generate: [session-token]
  - when: {consistency: session}
    choose: let replicas converge, and use session tokens to track what each session has seen
    because: Users then see their own writes and never older data, although replicas lag.
    instead-of:
      a quorum for each read: it costs a round trip that only the user's own writes need
    generate: [session-token]
  - when: {algorithm: last-writer-wins}
    choose: use last-writer-wins only where losing one of two concurrent writes is acceptable, with a hybrid logical clock
    because: The later timestamp wins and the other write is lost. Clocks that differ by seconds let older writes win.
    instead-of:
      wall clocks: a clock that is ahead wins every conflict
      last-writer-wins on whole objects: changes of different fields overwrite each other
    generate: [lww-register, hybrid-clock]
  - when: {data: [counter, up-down-counter, set, object, text]}
    choose: use a CRDT for this data, and exchange states until all replicas agree
    because: Concurrent changes merge to the same result in any order, and none is lost.
    instead-of:
      last-writer-wins: one of two concurrent changes is lost
      a custom merge: it must be commutative, associative and idempotent, which is easy to get wrong
    generate: [or-set, pn-counter]
  - choose: keep both versions with version vectors and merge them in the application, or use a CRDT where one fits
    because: >-
      A version vector shows whether two writes were concurrent. Only real conflicts have to be merged, and no write is
      silently lost.
    instead-of:
      last-writer-wins: one of two concurrent writes is silently lost
      no strategy: replicas stay different after a partition
    generate: [version-vector, or-set]
