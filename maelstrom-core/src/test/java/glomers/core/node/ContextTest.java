package glomers.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.PeerMessage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the default methods, on which a program's own implementation of a context relies. */
final class ContextTest {
  record Note(String text) implements PeerMessage {}

  private final Context context =
      (Context)
          Proxy.newProxyInstance(
              Context.class.getClassLoader(),
              new Class<?>[] {Context.class},
              InvocationHandler::invokeDefault);

  /** U+0161 differs from {@code a} only in its high byte. */
  @Test
  void only_equal_bodies_have_the_same_fingerprint() {
    assertThat(Stream.of("a", "b", "\u0161").map(Note::new).map(context::fingerprint))
        .doesNotHaveDuplicates()
        .contains(context.fingerprint(new Note("a")));
  }

  @Test
  void a_context_without_a_disk_still_has_a_journal() {
    assertThat(context.journal(Note.class, _ -> {})).isNotNull();
  }
}
