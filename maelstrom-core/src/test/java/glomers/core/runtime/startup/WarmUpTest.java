package glomers.core.runtime.startup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.CounterVerbs;
import glomers.core.runtime.wire.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class WarmUpTest {

  @Test
  void a_message_of_another_step_with_the_same_type_name_is_skipped() throws IOException {
    String own = "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"add\",\"delta\":1}}\n";
    String foreign = own.replace("delta", "element");
    var script = new ByteArrayInputStream((own + foreign + own).getBytes(UTF_8));

    assertThat(WarmUp.readableLines(script, MessageCodec.of(CounterVerbs.Request.class)))
        .asString(UTF_8)
        .isEqualTo(own + own);
  }
}
