// A resource stays open for as long as the node runs.

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.runtime.Nodes;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

void main(String[] options) throws IOException {
  try (var log = new BufferedWriter(new StringWriter())) {
    Nodes.run(
        options,
        Request.class,
        context ->
            request -> {
              try {
                log.write(request.src());
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
              context.reply(request, new EchoOk(((Echo) request.body()).echo()));
            });
  }
}
