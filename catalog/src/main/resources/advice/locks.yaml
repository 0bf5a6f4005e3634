concept: which-lock
simulate: lock
algorithms:
  redlock: {generate: redlock, simulate: lock}
  redis: {generate: redis-lock, simulate: lock}
  etcd: {generate: etcd-lock, simulate: lock}
  zookeeper: {generate: zookeeper-lock, simulate: lock}
  postgresql: {generate: postgres-lock, simulate: lock}
choices:
  - when: {purpose: correctness, algorithm: [redlock, redis]}
    choose: use etcd, ZooKeeper or Consul, and let the protected store reject stale fencing tokens
    because: >-
      Redis locks have no fencing token. A holder that is paused beyond its lease continues to write while the next one
      holds the lock, and the store cannot distinguish them.
    instead-of:
      Redlock: a pause or a clock jump gives the lock to two holders
      a longer lease: two holders become rarer, but a crashed holder blocks others for longer
    generate: [etcd-lock, fenced-write]
  - when: {purpose: correctness, fencing: "no"}
    choose: use etcd, ZooKeeper or Consul, and let the protected store reject stale fencing tokens
    because: >-
      {db} provides no fencing token. A holder that is paused beyond its lease continues to write while the next one
      holds the lock.
    instead-of:
      a lock in {db}: the store cannot distinguish a stale holder from the current one
    generate: [etcd-lock, fenced-write]
  - when: {purpose: correctness}
    choose: use a lock with a fencing token, and let the protected store reject stale tokens
    because: >-
      Every lock with a time limit can have two holders, because a paused one does not notice that its lease has
      expired. Only the store can stop its writes.
    instead-of:
      a lock without a token: two holders corrupt the data
      a lock without a time limit: a crashed holder blocks all others
    generate: [etcd-lock, fenced-write]
  - when: {algorithm: redlock}
    choose: one Redis with a unique value and compare-and-delete; Redlock adds little for efficiency, and cannot protect data
    because: >-
      Redlock tolerates the loss of a minority of its nodes. A paused holder or a clock jump can still cause two
      holders, so it only avoids duplicate work.
    instead-of:
      Redlock for correctness: it has no fencing token
      five nodes to avoid duplicate work: they cost more than the rare duplicate
    generate: [redlock]
  - when: {purpose: efficiency}
    choose: one Redis, with a unique value and compare-and-delete, and idempotent work
    because: Two holders only duplicate work, so a best-effort lock is enough.
    instead-of:
      a quorum of lock servers: it costs more than the rare duplicate
      a plain DEL to release: it removes the lock of the next holder
    generate: [redis-lock]
  - choose: decide first what two simultaneous holders would do; if they corrupt data, use a lock with a fencing token
    because: >-
      Every lock with a time limit can have two holders. If this only wastes work, a simple lock in Redis is enough. If
      it corrupts data, the store has to reject stale tokens.
    instead-of:
      Redlock for correctness: it has no fencing token
      a lock where one database holds all the data: a transaction already protects the data
    generate: [etcd-lock, fenced-write]
