package godmode.formats.helm;

/** The input of a chart's regular expression. It stops a match that backtracks too much. */
final class BudgetedRegexInput implements CharSequence {
  private static final int READS_MAX = 1_000_000;

  private final String text;
  private int reads;

  BudgetedRegexInput(String text) {
    this.text = text;
  }

  @Override
  public char charAt(int index) {
    if (++reads > READS_MAX) {
      throw new InvalidTemplateException("a regular expression takes too long", /* line= */ 1);
    }
    return text.charAt(index);
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.substring(start, end);
  }

  @Override
  public String toString() {
    return text;
  }
}
