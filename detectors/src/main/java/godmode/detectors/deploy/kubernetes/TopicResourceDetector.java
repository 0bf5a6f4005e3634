package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.ChannelSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Topics that resources of Strimzi create, on the cluster that their label names. */
@AutoService(Detector.class)
public final class TopicResourceDetector implements Detector {
  @Override
  public String id() {
    return "kubernetes-topics";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        boolean strimzi = object.group().equals("kafka.strimzi.io");
        Optional<String> broker = Optional.ofNullable(object.labels().get("strimzi.io/cluster"));
        if (strimzi && object.kind().equals("KafkaTopic") && broker.isPresent()) {
          known
              .byId("kafka")
              .map(
                  kafka ->
                      OperatorStoreNames.of(
                          broker.get(), kafka, ObjectReferenceResolver.around(unit, units, known)))
              .ifPresent(name -> topic(object, name, out));
        }
        if (object.group().equals("jetstream.nats.io") && object.kind().equals("Stream")) {
          topic(object, "tech:nats", out);
        }
      }
    }
  }

  private static void topic(KubernetesObject object, String broker, EvidenceSink.Scoped out) {
    Optional<ConfigNode> spec = object.root().at("spec");
    List<ObservedValue<?>> properties = new ArrayList<>();
    number(spec, "replicas", Attributes.REPLICATION_FACTOR, properties);
    number(spec, "partitions", Attributes.PARTITIONS, properties);
    number(
        spec.flatMap(of -> of.at("config")),
        "min.insync.replicas",
        Attributes.MIN_INSYNC_REPLICAS,
        properties);
    String name =
        spec.flatMap(of -> of.text("topicName").or(() -> of.text("name"))).orElse(object.name());
    out.stated(new ChannelSeen(broker, name, properties), object.at());
  }

  private static void number(
      Optional<ConfigNode> of,
      String key,
      Attribute<Integer> attribute,
      List<ObservedValue<?>> into) {
    Optional<ConfigNode> written = of.flatMap(value -> value.at(key));
    written
        .map(ConfigNode::written)
        .filter(text -> text.matches("\\d{1,6}"))
        .ifPresent(
            text ->
                into.add(
                    ObservedValue.stated(attribute, Integer.valueOf(text), written.get().place())));
  }
}
