package godmode.engine.operation;

import com.fasterxml.jackson.annotation.JsonProperty;
import godmode.templates.code.Flavour;

/** The language and framework of generated code. */
public enum Language {
  /** Plain Java 17. */
  @JsonProperty("java")
  JAVA(Flavour.JAVA),
  /** Java for Spring Boot. */
  @JsonProperty("spring")
  SPRING(Flavour.SPRING),
  /** Python without packages. */
  @JsonProperty("python")
  PYTHON(Flavour.PYTHON),
  /** Go without modules. */
  @JsonProperty("go")
  GO(Flavour.GO);

  private final Flavour flavour;

  Language(Flavour flavour) {
    this.flavour = flavour;
  }

  Flavour flavour() {
    return flavour;
  }
}
