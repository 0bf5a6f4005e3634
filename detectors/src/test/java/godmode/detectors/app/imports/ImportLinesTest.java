package godmode.detectors.app.imports;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImportLinesTest {
  private static List<String> imports(String name, String code) {
    return ImportLines.of(new MemorySnapshot().with(name, code).files().get(0)).stream()
        .map(it -> it.line() + " " + it.module())
        .toList();
  }

  @Test
  void python_imports_may_continue_on_further_lines() {
    assertThat(
            imports(
                "a.py",
                """
                import os, redis as r  # json, too
                from .db import (
                    session,  # (shared)
                    engine)
                def load():
                    import pika
                """))
        .containsExactly("1 os", "1 redis", "2 .db", "3 .db.session", "4 .db.engine", "6 pika");
  }

  @Test
  void javascript_imports_count_in_every_form_but_not_in_comments() {
    assertThat(
            imports(
                "a.ts",
                """
                import * as amqp from 'amqplib';
                const { Pool } = require ("pg"); // was require('mysql')
                /* import 'nats' */
                const queue = await import(`@nestjs/bull`);
                log('from', 'here');
                """))
        .containsExactly("1 amqplib", "2 pg", "4 @nestjs/bull");
  }

  @Test
  void go_imports_end_before_the_first_function() {
    assertThat(
            imports(
                "a.go",
                "import (\r\n\t_ \"github.com/lib/pq\" // \"driver\"\r\n\t// \"os\"\r\n)\r\n"
                    + "func f() {}\r\nimport \"fmt\""))
        .containsExactly("2 github.com/lib/pq");
  }

  @Test
  void other_languages_have_one_import_in_a_line() {
    assertThat(imports("A.cs", "global using Npgsql;\nusing var scope = Make();"))
        .containsExactly("1 Npgsql");
    assertThat(imports("A.kt", "\nimport redis.clients.Jedis"))
        .containsExactly("2 redis.clients.Jedis");
    assertThat(imports("a.rb", "require 'bunny'")).containsExactly("1 bunny");
    assertThat(imports("a.rs", "pub use lapin::Channel;")).containsExactly("1 lapin");
    assertThat(imports("a.txt", "import redis")).isEmpty();
  }
}
