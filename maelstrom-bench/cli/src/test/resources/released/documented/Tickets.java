import glomers.core.message.*;
import glomers.core.message.TimestampVerbs.*;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.node.*;
import glomers.core.runtime.Nodes;
import java.time.Duration;

RetryPolicy RETRY = RetryPolicy.forever(Duration.ofMillis(100), Duration.ofSeconds(1));

void main(String[] options) {
  Nodes.run(options, UniqueIdsVerbs.Request.class, context -> request ->
      context.call("lin-tso", new GetTimestamp(), GetTimestampOk.class, RETRY, result -> {
        switch (result) {
          case CallResult.Answered(GetTimestampOk ok) ->
              context.reply(request, new GenerateOk("" + ok.ts()));
          case CallResult.Failed(ErrorReply error) -> context.reply(request, error);
        }
      }));
}
