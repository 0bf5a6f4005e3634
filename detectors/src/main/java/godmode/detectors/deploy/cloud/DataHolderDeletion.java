package godmode.detectors.deploy.cloud;

import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.resource.Deletion;
import godmode.core.facts.resource.Deletion.Fate;
import godmode.core.facts.resource.Deletion.Outcome;
import godmode.core.facts.resource.ResourceId;
import godmode.formats.hcl.Body;
import godmode.formats.hcl.Value;
import godmode.formats.terraform.Resource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What becomes of the data in a holder that Terraform or CloudFormation no longer needs. A fate is
 * such an outcome with its cause.
 *
 * @param holder a resource that can hold data, with its description in the catalog
 */
record DataHolderDeletion(DataHolder holder) {

  /** The blocks of a description that each say, under a condition, what a deletion does. */
  private static final Set<String> OUTCOME_BLOCKS = Set.of("refused", "kept", "deleted");

  private static final List<String> TERRAFORM_STEPS =
      List.of(
          "If it only has another address now, add a moved block from the old address to the new one.",
          "To keep it without managing it, add a removed block with destroy = false in its lifecycle.",
          "To delete it on purpose, first save its data and switch its clients to another store.");

  private static final List<String> TEMPLATE_STEPS =
      List.of(
          "If it only has another logical id now, keep the old one.",
          "To keep it without managing it, deploy it with DeletionPolicy: Retain, and remove it in a later change.",
          "To delete it on purpose, first save its data and switch its clients to another store.");

  /**
   * Returns what a removal and a replacement do to the data.
   *
   * @param applier the root module or template, without which nothing is deleted
   */
  Deletion of(Optional<ResourceId> applier) {
    if (!holder.isInTemplate()) {
      boolean isForgotten = !lifecycle("destroy").flag().orElse(true);
      Fate fate =
          isForgotten
              ? fate(Outcome.KEPT, "its lifecycle has destroy = false", /* isCertain= */ true)
              : byService();
      // Terraform treats a removal and a replacement alike. A veto is what this revision imposes on
      // the old object.
      return new Deletion(fate, fate, applier).withVeto(preventedDestruction(holder.resource));
    }
    String defaultPolicy = holder.text(holder.description, "deletion_policy");
    return new Deletion(
            byPolicy("DeletionPolicy", lifecycle("deletion_policy"), defaultPolicy),
            byPolicy(
                "UpdateReplacePolicy", lifecycle("update_replace_policy"), /* defaultPolicy= */ ""),
            applier)
        .withVeto(retention());
  }

  /** Terraform reads {@code prevent_destroy} from the new revision. */
  static Optional<Fate> preventedDestruction(Resource resource) {
    String because = "its lifecycle has prevent_destroy";
    return Optional.ofNullable(resource.lifecycle().get("prevent_destroy"))
        .filter(it -> it.flag().orElse(false))
        .map(
            it ->
                new Fate(
                    Outcome.REFUSED, because, /* isCertain= */ true, TERRAFORM_STEPS, List.of()));
  }

  /** CloudFormation reads {@code UpdateReplacePolicy} from the new template. */
  private Optional<Fate> retention() {
    return Optional.of(
            byPolicy(
                "UpdateReplacePolicy", lifecycle("update_replace_policy"), /* defaultPolicy= */ ""))
        .filter(it -> it.outcome() == Outcome.KEPT);
  }

  /** How to keep the data of a holder that gets another address. */
  List<String> keepsIdentity() {
    return holder.isInTemplate()
        ? List.of("Keep the old logical id; CloudFormation creates a new resource for a new one.")
        : List.of(
            "Add a moved block from " + holder.resource.address() + " to the new address.",
            "Check that the plan deletes nothing before you apply it.");
  }

  private Value lifecycle(String setting) {
    return holder.resource.lifecycle().getOrDefault(setting, holder.nothing());
  }

  private Fate byPolicy(String policyName, Value written, String defaultPolicy) {
    String policy = written.text().orElse(defaultPolicy);
    if (!written.isKnown()) {
      return fate(
          Outcome.UNKNOWN, "its " + policyName + " is unknown", /* isCertain= */ false, written);
    } else if (policy.startsWith("Retain")) {
      // The prefix covers both Retain and RetainExceptOnCreate.
      return fate(
          Outcome.KEPT,
          "its " + policyName + " retains the old one",
          /* isCertain= */ true,
          written);
    }
    Fate serviceFate = byService();
    // A protection of the service itself applies whatever the policy is.
    if (serviceFate.outcome() != Outcome.DELETED) {
      return serviceFate;
    }
    // The policy Snapshot applies only to the types that the catalog marks as having snapshots.
    boolean takesSnapshot =
        policy.equals("Snapshot")
            && holder.read(holder.description, "has_snapshots").flag().orElse(false);
    String because =
        takesSnapshot ? "only a final snapshot remains" : "no " + policyName + " retains it";
    Fate deleted = fate(Outcome.DELETED, because, serviceFate.isCertain(), written);
    return takesSnapshot ? deleted.withSnapshot() : deleted;
  }

  /** The first outcome in the description whose condition holds. */
  private Fate byService() {
    if (holder.read(holder.description, "is_guess").flag().orElse(false)) {
      return fate(Outcome.UNKNOWN, "its name suggests that it holds data", /* isCertain= */ false);
    }
    boolean isCertain = true;
    for (Body.Block block : holder.description.blocks()) {
      if (OUTCOME_BLOCKS.contains(block.type()) && !predates(block.body())) {
        Value condition = holder.read(block.body(), "when");
        Optional<Boolean> conditionHolds =
            condition.isNull() ? Optional.of(false) : condition.flag();
        if (conditionHolds.orElse(false)) {
          Fate described =
              fate(
                  Outcome.valueOf(block.type().toUpperCase(Locale.ROOT)),
                  holder.text(block.body(), "because"),
                  isCertain && holder.read(block.body(), "certain").flag().orElse(true),
                  condition);
          return holder.read(block.body(), "snapshot").flag().orElse(false)
              ? described.withSnapshot()
              : described;
        } else if (conditionHolds.isEmpty() && block.type().equals("kept")) {
          // If it is unknown whether the data is kept, no loss can be claimed.
          return fate(Outcome.UNKNOWN, condition.reason(), /* isCertain= */ false);
        }
        // A protection that may be on leaves a deletion or a refusal, and both are findings.
        isCertain &= conditionHolds.isPresent() || block.type().equals("deleted");
      }
    }
    return fate(Outcome.DELETED, /* because= */ "", isCertain);
  }

  /** Whether the provider is too old to have the argument that a block is about. */
  private boolean predates(Body block) {
    return holder.read(block, "exists").flag().equals(Optional.of(false));
  }

  /**
   * A fate, which is certain only if the resource is also known to exist.
   *
   * @param causes the values that decide it; those that the repository writes become its evidence
   */
  private Fate fate(Outcome outcome, String because, boolean isCertain, Value... causes) {
    List<SourceLocation> evidence =
        List.of(causes).stream()
            .filter(it -> !it.isNull())
            .map(it -> it.span().start())
            .filter(location -> !ManagedServiceCatalog.contains(location))
            .toList();
    return new Fate(
        outcome,
        because,
        isCertain && holder.resource.isCertain() && holder.isCreated().isPresent(),
        holder.isInTemplate() ? TEMPLATE_STEPS : TERRAFORM_STEPS,
        evidence);
  }
}
