package godmode.detectors.app.clients;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.catalog.Catalog;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.FlowSeen;
import godmode.core.fact.Attributes;
import godmode.formats.MemorySnapshot;
import godmode.formats.ParsedRepository;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NonJvmHandlerDetectorTest {
  private static final TechnologyLookup KNOWN = Catalog.load();

  private static List<String> found(String file, String source) {
    List<String> found = new ArrayList<>();
    MemorySnapshot files =
        new MemorySnapshot()
            .with("a/Dockerfile", "FROM scratch\n")
            .with("a/requirements.txt", "x\n")
            .with("a/" + file, source);
    new NonJvmHandlerDetector()
        .detect(
            ParsedRepository.of(files),
            KNOWN,
            evidence -> {
              FlowSeen flow = (FlowSeen) evidence.claim();
              assertThat(flow.properties().get(0).attribute()).isEqualTo(Attributes.TRIGGER);
              found.add(flow.flow() + ": " + flow.properties().get(0).value());
            });
    return found;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "a.js | require('express');app.post('/orders/:id/refunds', (q, r) => 1) | post-refunds:"
            + " POST /orders/:id/refunds",
        "a.ts | import '@nestjs/common';@Post('pay');async pay(body) { | pay: POST pay",
        "a.py | from fastapi import X;@router.post('/orders');async def create_order(o): |"
            + " create_order: POST /orders",
        "a.py | import flask;@app.route('/pay', methods=['POST']);def pay(): | pay: POST /pay",
        "a.py | from celery import shared_task;@shared_task;def send_mail(): | send_mail: a"
            + " message",
        "a.go | import \"github.com/gin-gonic/gin\";r.POST(\"/orders\", h.CreateOrder) |"
            + " CreateOrder: POST /orders",
        "a.go | import \"net/http\";m.HandleFunc(\"POST /orders\", create) | create: POST /orders",
        "a.cs | using Microsoft.AspNetCore.Mvc;[HttpPost(\"orders\")];public async Task<X> Place(Y"
            + " y) | Place: POST orders",
        "a.php | use Route;Route::delete('/carts', X) | delete-carts: DELETE /carts",
      })
  void an_operation_begins_where_a_framework_is_told_of_it(
      String file, String lines, String expected) {
    assertThat(found(file, lines.replace(';', '\n') + "\n")).containsExactly(expected);
  }

  @Test
  void reads_and_the_calls_of_clients_are_no_operations() {
    assertThat(found("a.js", "const axios = require('axios')\napi.post('/orders', order)\n"))
        .isEmpty();
    assertThat(found("b.js", "require('express')\napp.get('/orders', list)\n")).isEmpty();
  }
}
