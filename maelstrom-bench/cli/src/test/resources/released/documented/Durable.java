import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.*;
import glomers.core.node.*;
import glomers.core.runtime.Nodes;
import java.util.List;

@JsonTypeName("counted") record Counted(long count) implements PeerMessage {}

class DurableNode implements Node<Request, PeerMessage> {
  final Context context;
  final Journal<Counted> journal;
  long count;

  DurableNode(Context context) {
    this.context = context;
    journal = context.journal(Counted.class, stored -> count = stored.count());
  }

  public void onRequest(Message<Request> request) {
    count++;
    journal.append(new Counted(count));
    journal.compactIfNeeded(() -> List.of(new Counted(count)));
    context.reply(request, new GenerateOk(context.self() + "-" + count));
  }
}

void main(String[] options) {
  Nodes.run(options, Request.class, DurableNode::new);
}
