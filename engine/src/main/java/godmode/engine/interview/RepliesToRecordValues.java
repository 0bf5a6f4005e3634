package godmode.engine.interview;

import godmode.core.fact.SourceLocation;
import godmode.interview.ImpliedAnswers;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.Reply.FieldValue;
import godmode.interview.Reply.Provenance;
import godmode.interview.advice.Recommendation;
import godmode.record.DesignRecordWriter.Note;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts replies to values of the design record. */
public final class RepliesToRecordValues {
  static final Note IMPLIED = new Note(Provenance.IMPLIED.word(), "", "", "");
  private static final int PLACES_NOTED = 3;

  private RepliesToRecordValues() {}

  /** The safe values of what a screen asks; open risks. */
  static Map<String, FieldValue> safe(Question question) {
    Map<String, FieldValue> given = new LinkedHashMap<>();
    Map<String, String> texts = new LinkedHashMap<>();
    for (QuestionField field : question.fields()) {
      if (!field.safe().isEmpty() && question.applies(field, texts)) {
        given.put(field.path(), new FieldValue(field.safe(), Provenance.ASSUMED, ""));
        texts.put(field.path(), field.safe());
      }
    }
    return given;
  }

  /**
   * Adds what a value puts into the record, and how it came about. Taking what is recommended
   * writes nothing.
   */
  static void expand(
      Question question,
      String path,
      FieldValue value,
      Map<String, String> given,
      Map<String, Note> notes) {
    QuestionField field = question.field(path).orElseThrow();
    Optional<Recommendation> advice = question.advice(field);
    boolean agreed =
        advice.isPresent()
            && value.text().equals(advice.get().choice())
            && value.because().isEmpty();
    if (agreed) {
      return;
    }
    String instead =
        advice
            .map(Recommendation::choice)
            .or(() -> field.proposal().map(Question.Proposal::value).filter(v -> isOther(v, value)))
            .orElse("");
    for (String place : field.paths()) {
      given.put(place, value.text());
      if (!place.endsWith(".because") || place.startsWith("consensus.")) {
        notes.put(
            place, new Note(value.how().word(), evidence(question), instead, value.because()));
      }
      ImpliedAnswers.of(place, value.text())
          .forEach(
              (implied, text) -> {
                given.put(implied, text);
                notes.put(implied, IMPLIED);
              });
    }
    if (advice.isPresent() && !value.because().isEmpty()) {
      given.put(path.replaceFirst("chosen$", "because"), value.because());
    }
  }

  private static boolean isOther(String proposed, FieldValue value) {
    return !proposed.equals(value.text()) && value.how() == Provenance.ANSWERED;
  }

  private static String evidence(Question question) {
    return question.detected().stream()
        .map(fact -> fact.origin())
        .flatMap(origin -> origin.place().stream())
        .map(SourceLocation::toString)
        .distinct()
        .limit(PLACES_NOTED)
        .collect(Collectors.joining(", "));
  }

  /** What is proposed; where nothing is, the safe value, or any. */
  public static Map<String, FieldValue> likely(Question question) {
    Map<String, FieldValue> given = new LinkedHashMap<>();
    for (QuestionField field : question.fields()) {
      String example = field.isNeeded() ? field.example() : "";
      String any = field.choices().isEmpty() ? example : field.choices().get(0).value();
      String safe = field.safe().isEmpty() ? any : field.safe();
      String text = field.proposal().map(Question.Proposal::value).orElse(safe);
      if (!text.isEmpty()) {
        given.put(field.path(), new FieldValue(text, Provenance.CONFIRMED, ""));
      }
    }
    return given;
  }
}
