package godmode.core.failure;

import godmode.core.vocabulary.ReplicationFamily;

/**
 * The effective replication of one store: what is written, else the defaults of its product.
 *
 * @param members how many members hold data
 * @param voters how many vote on leaders or commits: members, controllers or Sentinels; 0 if none
 * @param dedicatedVoters whether the voters are processes of their own
 * @param votesNeeded how many of the voters must be available
 * @param copies on how many members each item is kept
 * @param copiesNeeded how many of the copies must be available for a write
 * @param acknowledgments how many copies are guaranteed to have a write when it is acknowledged
 * @param synchronous whether a second copy has a write before it is acknowledged
 * @param automaticFailover whether another copy takes over without a person
 * @param fenced whether a leader that is cut off stops accepting writes
 * @param clientsFollow whether all clients reach the new leader after a failover
 */
public record Replication(
    DerivedValue<ReplicationFamily> family,
    DerivedValue<Integer> members,
    DerivedValue<Integer> voters,
    boolean dedicatedVoters,
    DerivedValue<Integer> votesNeeded,
    DerivedValue<Integer> copies,
    DerivedValue<Integer> copiesNeeded,
    DerivedValue<Integer> acknowledgments,
    DerivedValue<Boolean> synchronous,
    DerivedValue<Boolean> automaticFailover,
    DerivedValue<Boolean> fenced,
    DerivedValue<Boolean> clientsFollow) {

  /** How many voters may fail; unknown if there are none. */
  public DerivedValue<Integer> spareVoters() {
    return voters.is(0)
        ? DerivedValue.unknown()
        : voters.with(votesNeeded, (n, needed) -> n - needed);
  }

  /** How many copies of an item may fail; negative if a write needs more copies than exist. */
  public DerivedValue<Integer> spareCopies() {
    return copiesNeeded.with(copies, (needed, n) -> n - needed);
  }
}
