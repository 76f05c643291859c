package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MessageTextTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"appended":[{"key":"k","message":7}],"consumed":{}}       | {appended=[{key=k message=7}] …}
          {"appended":[{"key":"k","message":7}],"consumed":{"k":[]}} | {appended=[{key=k message=7}] …}
          {"appended":[{"key":"k","message":7}],"consumed":{"k":0}}  | {… consumed={k=0}}
          [[1000001,1000002],[1000003,1000004],[],[],[]]             | [… [1000003 1000004] …]
          {"appended":[],"acknowledged":[],"consumed":{}}            | {… consumed={}}
          """)
  void a_long_collection_is_abbreviated_to_its_last_part_with_a_value(String json, String text) {
    assertThat(MessageText.of(Json.parse("{\"type\":\"forward\",\"batch\":" + json + "}")))
        .isEqualTo("forward " + text);
  }
}
