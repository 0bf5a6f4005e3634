package godmode.core.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestPatternTest {
  private static RequestPattern of(String text) {
    return RequestPattern.parse(text).orElseThrow();
  }

  @Test
  void aRequestFitsARouteBehindAPrefixOnlyByItsNames() {
    RequestPattern request = of("GET /catalog/books/{}");

    assertThat(request.fit(of("GET /books/{id}")).orElseThrow())
        .isGreaterThan(request.fit(of("GET /books/new")).orElseThrow());
    assertThat(request.fit(of("GET /{id}"))).isEmpty();
    assertThat(request.fit(of("PUT /books/{id}"))).isEmpty();
  }

  @Test
  void aRouteWithAVariableOverlapsARuleThatDoesNotCoverIt() {
    RequestPattern route = of("GET /books/{id}");

    assertThat(route.isWithin(of("/books/**"))).isTrue();
    assertThat(route.isWithin(of("/books/demo"))).isFalse();
    assertThat(route.overlaps(of("/books/demo"))).isTrue();
    assertThat(route.overlaps(of("POST /books/**"))).isFalse();
  }
}
