package godmode.patterns.consistency;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class SessionTokenRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CONSISTENCY,
            "session-token",
            "lets clients read their own writes from lagging replicas")
        .withFiles(Flavour.JAVA, "SessionToken.java", "SessionTokenTest.java")
        .withFiles(Flavour.PYTHON, "session_token.py", "test_session_token.py")
        .withFiles(
            Flavour.SPRING,
            "SessionToken.java",
            "SessionTokenFilter.java",
            "SessionTokenTest.java",
            "SessionTokenFilterTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-web")
        .withMechanism("pass over replicas that are behind", "a client does not see its own writes")
        .withMechanism("never forget a write", "a client reads older data than before")
        .withMechanism("give the token to the client", "a client does not see its own writes")
        .withMechanism("take the token of the client", "a client does not see its own writes")
        .selectedBy("operations.*.consistency", "session");
  }
}
